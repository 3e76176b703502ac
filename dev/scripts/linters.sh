# shellcheck shell=bash
# Sourced by the lint scripts, in the repository's root. They exit with $status.
status=0
PATH=$PWD/dev/e2e/target/linters/bin:$PATH

# installed PROGRAM: succeeds if the program is on the path. A missing program is reported, and is a failure in CI.
installed() {
  command -v "$1" >/dev/null && return
  if [[ ${CI:-} == true ]]; then
    echo "FAILED: $1 is not installed (dev/e2e/setup.sh installs it)" >&2
    # shellcheck disable=SC2034 # read by the scripts that source this file
    status=1
  else
    echo "SKIPPED: $1 is not installed (dev/e2e/setup.sh installs it)" >&2
  fi
  return 1
}
