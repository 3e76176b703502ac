#!/bin/sh
# Runs Maven, and then summarizes the package or the tests: with-summary.sh MAVEN ARGUMENT...
here=$(dirname "$0")
maven=$1
shift

packages='' tests='' names='' is_quiet='' is_partial='' skips_tests='' tier=quick
for argument; do
  case $argument in
  package) packages=1 tests=1 ;;
  test | integration-test | verify | install | deploy) tests=1 ;;
  -DskipTests | -DskipTests=true | -Dmaven.test.skip | -Dmaven.test.skip=true) skips_tests=1 ;;
  -Dtest=* | -Dit.test=*) names=$names,${argument#*=} ;;
  -P*full* | -P*long* | full | long) tier=other ;;
  -q | --quiet) is_quiet=1 ;;
  -pl | --projects*) is_partial=1 ;;
  -f | --file*) exec "$maven" "$@" ;;
  esac
done
[ -z "$skips_tests" ] || tests=
[ -z "$is_quiet$is_partial" ] || packages=
[ -z "$is_quiet" ] || [ -n "$names" ] || tests=
[ -n "$packages$tests" ] || exec "$maven" "$@"

has_ended=
# shellcheck disable=SC2317,SC2329 # The traps call it.
stop() {
  [ -n "$has_ended" ] || kill $! 2>/dev/null
  wait
  exit "$1"
}

started=$(mktemp) || exit
trap 'rm -f "$started"' EXIT
trap 'stop 129' HUP
trap 'stop 130' INT
trap 'stop 143' TERM

# With -am, most modules lack a named test. So the names are checked after the build, for all modules together.
[ -z "$names" ] || set -- -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "$@"

# A shell postpones traps during a foreground command, so Maven runs in the background. There it would
# lose its input, and ignore INT and QUIT, as would every process that a test starts. Bash restores these
# signals with trap, and dash needs GNU env.
set -- "$maven" "$@"
! env --default-signal true 2>/dev/null || set -- env --default-signal=INT,QUIT "$@"
(true 3<&0) 2>/dev/null || exec </dev/null
{ (trap - INT QUIT && exec "$@" <&3 3<&-) & } 3<&0
wait $!
status=$?
has_ended=1

[ -z "$packages" ] || [ $status -ne 0 ] || sh "$here/package-summary.sh"
if [ -n "$tests" ]; then
  [ -n "$is_quiet" ] || sh "$here/test-summary.sh" print "$started"
  [ $status -ne 0 ] || sh "$here/test-summary.sh" check "$started" "$names" || status=1
  if [ $status -eq 0 ] && [ $tier = quick ] && [ -z "$names" ]; then
    echo "This was the quick tier. The full tier is 'bash .ci/run', and its Java part is './mvnw -B verify -Pfull'."
  fi
fi
exit $status
