#!/usr/bin/env bash
# What calls and fan-out cost between two nodes: beside the same load on one node, and beside NATS clusters of two servers with and
# without TLS on their route, alternating. Starling always encrypts its links. No client uses TLS. Prints the processor time of all
# routers per routed message without the JIT compiler's, medians, and the ratios.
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

declare -A nats_pids=() nats_urls=()
start_nats_cluster() { # start_nats_cluster NAME ROUTE_SETTINGS: sets that name's nats_pids and nats_urls
  local name=$1 first_route='' url_option=--url port route
  for server in 1 2; do
    port=$(free_port) route=$(free_port)
    echo "listen: 127.0.0.1:$port, cluster {name: $name, listen: 127.0.0.1:$route, routes: [$first_route], $2}" > "$work/$name$server.conf"
    "$nats_server" -c "$work/$name$server.conf" > "$work/$name$server.log" 2>&1 &
    pids+=($!)
    nats_pids[$name]+=${first_route:+,}$!
    nats_urls[$name]+=" $url_option nats://127.0.0.1:$port"
    await grep -q "Server is ready" "$work/$name$server.log"
    first_route="\"nats://127.0.0.1:$route\"" url_option=--url2
  done
  await grep -q "Route connection created" "$work/${name}1.log"
}

if has_nats; then
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$work/key.pem" -out "$work/certificate.pem" 2> /dev/null
  start_nats_cluster nats-cluster ''
  start_nats_cluster nats-cluster-tls "tls {cert_file: \"$work/certificate.pem\", key_file: \"$work/key.pem\", ca_file: \"$work/certificate.pem\"}"
fi

declare -A cases=([rpc-w64]='rpc --window 64' [rpc-w1024]='rpc --window 1024' [pubsub-1-100]='pubsub --subscribers 100 --window 8')

run() { # run CASE LABEL PIDS OPTIONS
  local arguments
  read -ra arguments <<< "${cases[$1]} $4"
  load "${arguments[@]}" --payload 256 --duration "$duration" --warmup "$warmup" --label "$2" --pid "$3" --out "$results" > /dev/null ||
    echo "failed: $2" >&2
}

one_node="--without-jit --ser msgpack --url $rs_one"
two_nodes="$one_node --url2 $rs_two"
: > "$results"
warmup=8 run rpc-w64 warm "$pid_one" "$one_node"
warmup=8 run rpc-w64 warm "$pid_one,$pid_two" "$two_nodes"
for ((i = 1; i <= repetitions; i++)); do
  for case in rpc-w64 rpc-w1024 pubsub-1-100; do
    run "$case" "$case|one-node|" "$pid_one" "$one_node"
    run "$case" "$case|two-nodes|" "$pid_one,$pid_two" "$two_nodes"
    for name in "${!nats_pids[@]}"; do
      run "$case" "$case|$name|" "${nats_pids[$name]}" "${nats_urls[$name]}"
    done
  done
done
python3 "$here/dev/bench/cluster_table.py" "$results"
