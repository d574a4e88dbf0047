# Every night: each part of ./verify --long on a runner of its own, with a new seed.
name: long

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "names=$(node .ci/test-run.mjs --list-parts)" >>"$GITHUB_OUTPUT"

  long:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    # The parts install Debian 12 packages and Go programs, and need root with loop devices and namespaces.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --volume /dev:/dev
    timeout-minutes: 90
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        # The upgrade tests build earlier releases.
        with: { fetch-depth: 0 }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-node@v5
        with: { node-version: '26' }
      # Several parts take their tools from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$PWD"
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends unzip
          micromamba create -q -y -p /opt/python -c conda-forge "python=$(cat .python-version)" pip
          echo /opt/python/bin >>"$GITHUB_PATH"
          ./mvnw -B -version | sed -n 's,^Maven home: \(.*\),\1/bin,p' >>"$GITHUB_PATH"
      - name: Test
        run: ./verify --part ${{ matrix.part }} --seed "$GITHUB_RUN_ID"
      - name: Upload logs on failure
        if: failure()
        uses: actions/upload-artifact@v7
        with: { name: 'logs-${{ matrix.part }}', path: target/verify-long/ }
