name: Long tests

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: long-${{ github.ref }}

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          names=$(dev/run long --list-parts | jq --raw-input --null-input --compact-output '[inputs]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.part }}
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    # This covers the installation, the build, the part, and one step that runs until its timeout.
    timeout-minutes: 80
    # The steps need root on Debian 12. They create network namespaces and containers.
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/containers
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git procps python3 systemd unzip xz-utils
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The compatibility steps clone and build the last release.
          persist-credentials: false
      - run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
      - uses: ./.github/actions/tools
      - run: dev/e2e/setup.sh long
      - run: ./mvnw -B package -DskipTests -P-minimal
      - run: dev/run long "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          path: |
            target/long/*.txt
            target/long/suite-*
            target/compatibility/*-reports
            target/combined-trial
            target/fresh-machine
            **/target/surefire-reports
            **/target/failsafe-reports
