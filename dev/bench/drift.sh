#!/usr/bin/env bash
# Compares the CPU time per message of this version with an earlier one.
#
#   dev/run drift OLD_TREE
#
# ROUNDS     measurements of each case (5)
# DURATION   seconds of each measurement (4), after a WARMUP (5)
#
# A virtual machine's speed can change by half from one second to the next, which hides small differences between runs that take turns.
# So both nodes run at the same time on the first core, and their generators on the second. Only the ratios are meaningful.
# Two processes of one version can differ by 7%, so each round starts new nodes.
#
# OLD_TREE is a packaged tree. Pass this version's own tree to see the error of the method. A round takes two to three minutes.
set -euo pipefail

old_tree=$(realpath -e "${1:?usage: dev/run drift OLD_TREE}")
source "$(dirname "$0")/node.sh"
read -r node_core generator_core < <(python3 -c 'import os; print(*sorted(os.sched_getaffinity(0))[:2])')
[ -n "$generator_core" ] || { echo "this benchmark needs two cores" >&2; exit 2; }

# title | scenario and options
cases=(
  "calls, 1,024 open|rpc --window 1024"
  "events, 100 subscribers|pubsub --subscribers 100 --window 8"
  "calls, 64 open|rpc --window 64"
)
declare -A pid_of url_of

run() { # run VERSION SCENARIO OPTIONS...
  load "${@:2}" --ser msgpack --payload 256 --without-jit --url "${url_of[$1]}" --pid "${pid_of[$1]}"
}

prepare() { # prepare VERSION TREE: starts a node, and lets its compiler finish on all cores
  local entry options
  node=$2 start_node --set transport.loops=1
  pid_of[$1]=$starling_pid
  url_of[$1]=$rs
  for entry in "${cases[@]}"; do
    read -ra options <<< "${entry#*|}"
    run "$1" "${options[@]}" --warmup 5 --duration 1 > /dev/null
  done
  taskset --all-tasks --pid --cpu-list "$node_core" "$starling_pid" > /dev/null
}

measure() { # measure CASE
  local version options generators=() generator_pid
  read -ra options <<< "${1#*|}"
  for version in old new; do
    (
      taskset --pid --cpu-list "$generator_core" "$BASHPID" > /dev/null
      run "$version" "${options[@]}" --warmup "${WARMUP:-5}" --duration "${DURATION:-4}" --label "${1%%|*}" >> "$work/$version.jsonl"
    ) &
    generators+=($!)
  done
  for generator_pid in "${generators[@]}"; do
    wait "$generator_pid"
  done
}

for ((round = 0; round < ${ROUNDS:-5}; round++)); do
  prepare old "$old_tree"
  prepare new "$node"
  for entry in "${cases[@]}"; do
    measure "$entry"
  done
  kill "${pid_of[@]}"
  wait "${pid_of[@]}" || true
done
python3 "$here/dev/bench/drift_table.py" "$work/old.jsonl" "$work/new.jsonl"
