# Each push and pull request: the unit tests and simulations on all three systems, and every usual test on Linux.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  unit:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - run: ./mvnw -B -ntp --fail-at-end test

  verify:
    runs-on: ubuntu-24.04
    # ./verify installs Debian 12 packages, and some tests need root with loop devices and namespaces.
    container:
      image: golang:1.27-bookworm
      options: --privileged --init --volume /dev:/dev
    timeout-minutes: 60
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-node@v5
        with: { node-version: '26' }
      - uses: mamba-org/setup-micromamba@v3
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$PWD"
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends unzip
          micromamba create -q -y -p /opt/python -c conda-forge "python=$(cat .python-version)" pip
          echo /opt/python/bin >>"$GITHUB_PATH"
          ./mvnw -B -version | sed -n 's,^Maven home: \(.*\),\1/bin,p' >>"$GITHUB_PATH"
      - run: ./verify
      - name: Upload logs on failure
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs
          path: |
            target/verify/
            target/clusters/**/*.log
