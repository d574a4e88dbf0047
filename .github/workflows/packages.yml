# Each system builds, installs and tries its own package. A tag v1.2.3 makes a draft release of them.
# docs/development/publishing.md lists the secrets and variables.
name: packages

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: packages-${{ github.ref }}
  cancel-in-progress: ${{ !startsWith(github.ref, 'refs/tags/') }}

defaults:
  run:
    shell: bash

jobs:
  package:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The runner's glibc does not affect the packages: the build compiles no native code, and the JDK, JavaFX and
        # PostgreSQL are their publishers' binaries.
        include:
          - { system: linux-x64, runner: ubuntu-24.04 }
          - { system: linux-arm64, runner: ubuntu-24.04-arm }
          - { system: macos-arm64, runner: macos-15 }
          - { system: macos-x64, runner: macos-15-intel }
          - { system: windows-x64, runner: windows-2022 }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-node@v5
        with: { node-version: '26' }

      - name: Check that the tag matches the version
        if: startsWith(github.ref, 'refs/tags/v')
        run: grep -m 1 '<version>' pom.xml | grep -F "<version>${GITHUB_REF_NAME#v}</version>"

      - name: Install Linux build tools
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends rpm lintian zstd zip binutils icu-devtools \
            libpangoft2-1.0-0 libfreetype6 fontconfig fonts-dejavu-core

      # Without its secrets a step says so and the packages stay unsigned; pull requests from forks never have them.
      - name: Import the macOS signing certificate
        if: runner.os == 'macOS'
        env:
          CERTIFICATE: ${{ secrets.MACOS_CERTIFICATE_P12_BASE64 }}
          PASSWORD: ${{ secrets.MACOS_CERTIFICATE_PASSWORD }}
        run: |
          if [ -z "$CERTIFICATE" ]; then echo "::notice::MACOS_CERTIFICATE_P12_BASE64 is not set: the package will not be signed"; exit 0; fi
          keychain=$RUNNER_TEMP/signing.keychain-db
          secret=$(uuidgen)
          printf %s "$CERTIFICATE" | base64 --decode >"$RUNNER_TEMP/certificate.p12"
          security create-keychain -p "$secret" "$keychain"
          security set-keychain-settings -lut 7200 "$keychain"
          security unlock-keychain -p "$secret" "$keychain"
          security import "$RUNNER_TEMP/certificate.p12" -P "$PASSWORD" -k "$keychain" -T /usr/bin/codesign
          security set-key-partition-list -S apple-tool:,apple: -s -k "$secret" "$keychain" >/dev/null
          security list-keychains -d user -s "$keychain" login.keychain-db
          rm "$RUNNER_TEMP/certificate.p12"
          echo "STATIONMASTER_SIGN=Developer ID Application" >>"$GITHUB_ENV"

      # The key stays in Azure Artifact Signing. The token is valid for an hour, and only the next step receives it.
      - name: Get the Windows signing token
        id: azure
        if: runner.os == 'Windows' && github.event_name != 'pull_request'
        env:
          TENANT: ${{ secrets.AZURE_TENANT_ID }}
          CLIENT: ${{ secrets.AZURE_CLIENT_ID }}
          SECRET: ${{ secrets.AZURE_CLIENT_SECRET }}
        run: |
          if [ -z "$SECRET" ]; then echo "::notice::AZURE_CLIENT_SECRET is not set: the package will not be signed"; exit 0; fi
          token=$(printf %s "$SECRET" | curl --fail --silent --show-error \
            --data grant_type=client_credentials --data "client_id=$CLIENT" --data-urlencode client_secret@- \
            --data-urlencode scope=https://codesigning.azure.net/.default \
            "https://login.microsoftonline.com/$TENANT/oauth2/v2.0/token" | jq --exit-status --join-output .access_token)
          echo "::add-mask::$token"
          echo "token=$token" >>"$GITHUB_OUTPUT"

      - name: Build the packages
        env:
          STATIONMASTER_MAINTAINER: ${{ vars.MAINTAINER }}
          APPLE_ID: ${{ runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_TEAM: ${{ runner.os == 'macOS' && secrets.APPLE_TEAM || '' }}
          APPLE_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_APP_PASSWORD || '' }}
          STATIONMASTER_AZURE_TOKEN: ${{ steps.azure.outputs.token }}
          STATIONMASTER_AZURE_ENDPOINT: ${{ vars.AZURE_SIGNING_ENDPOINT }}
          STATIONMASTER_AZURE_PROFILE: ${{ vars.AZURE_SIGNING_PROFILE }}
        run: installers/build

      # Installs as a user would, starts three nodes, sends, kills one, reads, upgrades, removes; the data stays.
      - name: Install and test the packages
        run: installers/try

      - name: Run lintian and check platform dependencies
        if: runner.os == 'Linux'
        run: |
          lintian --fail-on error target/installers/*.deb
          installers/check-systems

      - name: Build and test the container image
        if: runner.os == 'Linux'
        run: |
          docker build -t stationmaster -f installers/container/Containerfile .
          docker run --detach --name trial -e ROOT_PASSWORD="$(openssl rand -hex 16)" stationmaster
          trap 'docker logs trial' EXIT
          timeout 180 sh -c 'until docker logs trial 2>&1 | grep -q "Stationmaster is running"; do sleep 2; done'
          timeout 60 sh -c 'until docker inspect -f "{{.State.Health.Status}}" trial | grep -qx healthy; do sleep 2; done'
          docker exec trial stationmaster check --order
          docker stop -t 60 trial
          test "$(docker wait trial)" = 0
          docker save stationmaster | gzip >"target/installers/stationmaster-container-$(dpkg --print-architecture).tar.gz"

      # Tests and packages each tell what they find, also when the other fails.
      - name: Test
        if: ${{ !cancelled() && matrix.system == 'linux-x64' }}
        run: ./verify

      - name: Upload logs on failure
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.system }}
          path: |
            target/verify/
            target/installers-try/**/logs/
            target/installers-try/*/*.log
            target/image/**/training/training.log
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: package-${{ matrix.system }}
          path: target/installers/
          if-no-files-found: error

  # The tests have yet to pass on these systems, so a release does not wait for them. Once they have, add the job to its `needs`.
  test:
    name: tests on ${{ matrix.system }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: linux-arm64, runner: ubuntu-24.04-arm }
          - { system: macos-arm64, runner: macos-15 }
          - { system: macos-x64, runner: macos-15-intel }
          - { system: windows-x64, runner: windows-2022 }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-node@v5
        with: { node-version: '26' }
      - name: Install the libraries for rendering
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends libpangoft2-1.0-0 libfreetype6 fontconfig fonts-dejavu-core
      - name: Test
        if: runner.os != 'Windows'
        run: ./verify
      - name: Test on Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: .\verify.cmd
      - name: Upload logs on failure
        if: failure()
        uses: actions/upload-artifact@v7
        with: { name: 'test-logs-${{ matrix.system }}', path: target/verify/ }

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/download-artifact@v8
        with: { pattern: 'package-*', merge-multiple: true, path: release }
      - name: Add the SBOM and the JUnit extension
        run: |
          installers/build jars
          cp target/image-work/app/sbom.cdx.json "release/stationmaster-${GITHUB_REF_NAME#v}.cdx.json"
          cp app-desktop/junit/target/stationmaster-junit.jar "release/stationmaster-junit-${GITHUB_REF_NAME#v}.jar"
      - name: Generate and sign checksums
        env:
          GPG_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
        run: |
          cd release
          sha256sum -- * >SHA256SUMS
          if [ -n "$GPG_KEY" ]; then
            printf %s "$GPG_KEY" | gpg --batch --import
            gpg --batch --armor --detach-sign SHA256SUMS
          else
            echo "::notice::GPG_PRIVATE_KEY is not set: SHA256SUMS is not signed"
          fi
      - uses: actions/attest@v4
        with: { subject-path: 'release/*' }
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes release/*
