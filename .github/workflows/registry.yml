# When a draft release is published: pushes its tested images, and a chart that uses them, to the GitHub Container Registry.
name: registry

on:
  release:
    types: [published]

permissions:
  contents: read
  packages: write

defaults:
  run:
    shell: bash

jobs:
  push:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - name: Log in
        run: |
          printf %s "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          printf %s "$GH_TOKEN" | helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
          echo "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - name: Push the images
        run: |
          image=$REGISTRY/stationmaster:$VERSION
          for processor in amd64 arm64; do
            gh release download "$GITHUB_REF_NAME" --pattern "stationmaster-container-$processor.tar.gz"
            docker load --input "stationmaster-container-$processor.tar.gz"
            docker tag stationmaster "$image-$processor"
            docker push "$image-$processor"
          done
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
      - name: Push the chart
        run: |
          chart=installers/helm/stationmaster
          sed -i "s|^  repository: stationmaster\$|  repository: $REGISTRY/stationmaster|" "$chart/values.yaml"
          helm package "$chart" --version "$VERSION" --app-version "$VERSION"
          helm template "stationmaster-$VERSION.tgz" | grep -F "image: \"$REGISTRY/stationmaster:$VERSION\""
          helm push "stationmaster-$VERSION.tgz" "oci://$REGISTRY/charts"
