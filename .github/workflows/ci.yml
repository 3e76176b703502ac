name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    # .ci/run needs root on Debian 12. Its suites create network namespaces and containers.
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/containers
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git procps python3 systemd unzip xz-utils
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/tools
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            dev/e2e/target/results

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    # We have not been able to run this job, so it does not block a release.
    continue-on-error: true
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: ./mvnw -B package -DskipTests
      - name: Quick start
        run: |
          export PATH=$PWD/distribution/target/starling/bin:$PATH
          starling start &
          curl --fail --silent --retry 60 --retry-delay 1 --retry-all-errors http://127.0.0.1:18081/ready
          starling register com.example.echo --echo >callee.txt 2>&1 &
          until grep -q '"registered"' callee.txt; do kill -0 $!; sleep 1; done
          test "$(starling call com.example.echo 2 hello)" = '{"args":[2,"hello"],"kwargs":{}}'
      - run: ./mvnw -B -pl features/events -am test -Dtest=HistoryFoldersTest
