name: Nightly search

on:
  schedule:
    - cron: '43 0 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly-${{ github.ref }}

jobs:
  combined-trial:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12
      options: --init --ulimit nofile=65536
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git procps python3 unzip xz-utils
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - run: dev/e2e/setup.sh programs
      - run: ./mvnw -B package -DskipTests
      - run: dev/run combined-trial --fresh 100
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: combined-trial
          path: target/combined-trial
