#!/bin/sh
# Reads the test reports of all modules that are newer than the file STARTED.
#
#   test-summary.sh print STARTED          prints the most expensive classes and the totals
#   test-summary.sh check STARTED NAMES    fails if one of the names, in the syntax of -Dtest, has matched no test
cd "$(dirname "$0")/.." || exit
started=$2

# read_new PATTERN: prints the new files of that name in the modules' report folders
read_new() {
  for folder in ./*/target/*-reports ./*/*/target/*-reports ./*/target/test-costs ./*/*/target/test-costs; do
    [ ! -d "$folder" ] || find "$folder" -name "$1" -newer "$started" -exec cat {} +
  done
}

print_summary() {
  read_new '*.cost' | LC_ALL=C sort -rn | awk 'NR == 1 { print "\n  CPU s  wall s  most expensive test classes" } NR <= 30'
  read_new 'TEST-*.xml' | awk '
    /^  <testcase / { tests++ }
    /^    <(failure|error)[ >\/]/ { failed++ }
    /^    <skipped[ >\/]/ { skipped++ }
    END { if (tests) printf "\nAll modules: %d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped }'
}

# Prints each test that has run, as /io/starling/SomeTest#method.
list_tests() {
  read_new 'TEST-*.xml' | sed -n 's|^  <testcase name="\([A-Za-z0-9_]*\)[^"]*" classname="\([^"(]*\).*|/\2#\1|p' | tr . / | sort -u
}

to_regex() {
  printf '%s\n' "$1" | sed 's|\.java$||; s|\.class$||; s|\.|/|g; s|\*\*/|*|g; s|\*\**|[^#]*|g; s|?|.|g; s|\$|[$]|g'
}

check_names() {
  tests=$(list_tests)
  status=0
  set -f
  # Java's regular expressions differ from grep's, so for one of them, any test counts as a match.
  for name in $(printf '%s' "$1" | sed 's/%regex\[[^]]*\]/*/g' | tr , ' '); do
    case $name in
    none | '!'*) continue ;;
    *'#'*) methods=$(printf '%s' "${name#*#}" | tr + ' ') ;;
    *) methods='*' ;;
    esac
    class=${name%%#*}
    for method in $methods; do
      if ! printf '%s\n' "$tests" | grep -q "/$(to_regex "${class:-*}")\([$].*\)*#$(to_regex "$method")\$"; then
        echo "[ERROR] BUILD FAILURE: No test has matched '$name'. Check its name, and the modules and the phase of the build." >&2
        status=1
      fi
    done
  done
  return $status
}

case $1 in
print) print_summary ;;
check) [ -z "$3" ] || check_names "$3" ;;
esac
