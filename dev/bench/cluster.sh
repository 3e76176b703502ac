#!/usr/bin/env bash
# What a call costs whose caller and callee are on two nodes: beside the same call on one node, and beside a NATS cluster of two
# servers, alternating. Prints the processor time of all routers per routed message, medians, and the ratios.
#
#   dev/bench/cluster.sh RESULTS.jsonl
#
# REPETITIONS   runs of each case and peer after the warm-up (5)
# DURATION      seconds of each run (4), and WARMUP before it (2)
#
# Everything listens on loopback and is stopped at the end.
set -euo pipefail

results=$(realpath -m "${1:?usage: dev/bench/cluster.sh RESULTS.jsonl}")
source "$(dirname "$0")/node.sh"
repetitions=${REPETITIONS:-5}
duration=${DURATION:-4}
warmup=${WARMUP:-2}

free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }

secret=$(python3 -c 'import secrets; print(secrets.token_hex(16))')
cluster=(--set cluster.name=bench --set "cluster.secret=$secret" --set listeners.cluster.bind=127.0.0.1:0)
start_node "${cluster[@]}" --set node.name=one
pid_one=$starling_pid
rs_one=$rs
join=$(address_of cluster)
start_node "${cluster[@]}" --set node.name=two --set "cluster.join=[\"$join\"]"
pid_two=$starling_pid
rs_two=$rs

nats_one='' nats_two=''
if has_nats; then
  ports=("$(free_port)" "$(free_port)" "$(free_port)" "$(free_port)")
  "$nats_server" -a 127.0.0.1 -p "${ports[0]}" --cluster_name bench --cluster "nats://127.0.0.1:${ports[1]}" > "$work/nats1.log" 2>&1 &
  pids+=($!)
  nats_one=$!
  await listens "${ports[1]}"
  "$nats_server" -a 127.0.0.1 -p "${ports[2]}" --cluster_name bench --cluster "nats://127.0.0.1:${ports[3]}" \
    --routes "nats://127.0.0.1:${ports[1]}" > "$work/nats2.log" 2>&1 &
  pids+=($!)
  nats_two=$!
  await listens "${ports[2]}"
  await grep -q "Route connection created" "$work/nats1.log"
fi

run() { # run LABEL PIDS ARGUMENTS
  local label=$1 servers=$2
  shift 2
  load rpc --payload 256 --duration "$duration" --warmup "$warmup" "$@" --label "$label" --pid "$servers" --out "$results" > /dev/null ||
    echo "failed: $label" >&2
}

: > "$results"
run warm "$pid_one" --window 64 --url "$rs_one" --ser msgpack --warmup 8
run warm "$pid_one,$pid_two" --window 64 --url "$rs_one" --url2 "$rs_two" --ser msgpack --warmup 8
for ((i = 1; i <= repetitions; i++)); do
  for window in 64 1024; do
    run "rpc-w$window|one-node|" "$pid_one" --window "$window" --url "$rs_one" --ser msgpack
    run "rpc-w$window|two-nodes|" "$pid_one,$pid_two" --window "$window" --url "$rs_one" --url2 "$rs_two" --ser msgpack
    [ -z "$nats_one" ] ||
      run "rpc-w$window|nats-cluster|" "$nats_one,$nats_two" --window "$window" --url "nats://127.0.0.1:${ports[0]}" \
        --url2 "nats://127.0.0.1:${ports[2]}" --ser json
  done
done
python3 "$here/dev/bench/cluster_table.py" "$results"
