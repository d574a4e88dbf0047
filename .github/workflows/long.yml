# Every night: the tests with many repetitions and a new seed, the clients' own test suites, benchmarks and packages.
name: long

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: '25', cache: maven }
      - uses: actions/setup-node@v5
        with: { node-version: '22' }
      - name: Install tools
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends rpm zstd zip binutils icu-devtools nats-server libnats-dev \
            pgbouncer libpangoft2-1.0-0 libfreetype6 fontconfig fonts-dejavu-core
      - name: Test
        run: ./verify --long --seed "$GITHUB_RUN_ID"
      - name: Upload logs on failure
        if: failure()
        uses: actions/upload-artifact@v7
        with: { name: logs, path: target/verify/ }
