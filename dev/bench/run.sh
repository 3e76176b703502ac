#!/usr/bin/env bash
# Builds this module and runs a program of it: dev/bench/run.sh MAIN-CLASS ARGUMENTS. Used by dev/bench/store.sh and dev/scripts/jcstress.
set -euo pipefail
cd "$(dirname "$0")/../.."
main=$1
shift
arguments=
for argument in "$@"; do
  case $argument in
    *\"*) echo "no double quotes, please: $argument" >&2; exit 2 ;;
  esac
  arguments+=" \"$argument\""
done
exec ./mvnw -B -q -DskipTests -P-minimal -pl dev/bench -am package "-Dbench.main=$main" "-Dbench.arguments=$arguments"
