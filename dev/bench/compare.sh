#!/usr/bin/env bash
# Measures Starling beside nats-server, alternating, and prints a table of medians and ratios.
#
#   dev/bench/compare.sh RESULTS.jsonl
#
# REPETITIONS   runs of each case and peer after the warm-up (5)
# DURATION      seconds of each run (3), and WARMUP before it (2), which lasts until the JIT compiler is quiet
# CASES         names of cases, all by default: see the list below
# TRANSPORTS    such as "rs:msgpack": only these, of those that a case has
# LOOPS         event loops of the node (the default of the node)
#
# The default limits are on, but for pending-calls: one case keeps 1024 calls open in a session.
#
# Everything listens on loopback and is stopped at the end. The figure to compare is the CPU time of the router per routed
# message, since generator and router share the machine. A peer that is not installed is left out and said so.
set -euo pipefail

results=$(realpath -m "${1:?usage: dev/bench/compare.sh RESULTS.jsonl}")
source "$(dirname "$0")/node.sh"
repetitions=${REPETITIONS:-5}
duration=${DURATION:-3}
warmup=${WARMUP:-2}

loops=()
[ -z "${LOOPS:-}" ] || loops=(--set "transport.loops=$LOOPS")
start_node "${loops[@]}"
start_nats

run() { # run LABEL PID ARGUMENTS
  local label=$1 pid=$2
  shift 2
  load "$1" --duration "$duration" --warmup "$warmup" "${@:2}" --label "$label" --pid "$pid" --without-jit --out "$results" > /dev/null || echo "failed: $label $*" >&2
}

# name | scenario and options | transports of Starling
cases=(
  "rpc-w64|rpc --window 64 --payload 256|rs:msgpack rs:json ws:msgpack ws:json"
  "rpc-w1024|rpc --window 1024 --payload 256|rs:msgpack rs:json ws:msgpack ws:json"
  "rpc-8x8|rpc --callers 8 --callees 8 --procs 8 --window 16 --payload 256|rs:msgpack rs:json ws:msgpack ws:json"
  "rpc-64x64|rpc --callers 64 --callees 64 --procs 64 --window 1 --payload 256|rs:msgpack ws:msgpack"
  "rpc-4k|rpc --window 64 --payload 4096|rs:msgpack rs:json ws:msgpack ws:json"
  "rpc-1m|rpc --window 4 --payload 1000000|rs:msgpack"
  "records-w64|rpc --window 64 --payload 256 --records|rs:msgpack rs:json"
  "records-64x64|rpc --callers 64 --callees 64 --procs 64 --window 1 --payload 256 --records|rs:msgpack rs:json"
  "records-4k|rpc --window 64 --payload 4096 --records|rs:msgpack rs:json"
  "passthru-4k|rpc --window 64 --payload 4096 --records --passthru|rs:msgpack rs:json"
  "records-1m|rpc --window 4 --payload 1000000 --records|rs:msgpack rs:json"
  "rpc-transcoded|rpc --window 64 --payload 256 --ser2 msgpack|rs:json"
  "pubsub-1-1|pubsub --publishers 1 --subscribers 1 --window 64 --payload 256|rs:msgpack rs:json"
  "pubsub-1-100|pubsub --publishers 1 --subscribers 100 --window 8 --payload 256|rs:msgpack rs:json"
  "pubsub-1-100-mixed|pubsub --publishers 1 --subscribers 100 --window 8 --payload 256 --mix json,msgpack,cbor|ws:json"
  "pubsub-100-100|pubsub --publishers 100 --topics 100 --subscribers 1 --window 4 --payload 256|rs:msgpack"
  "open-5000|latency --rate 5000 --payload 256|rs:msgpack"
)

peer() { # peer LABEL PID URL SERIALIZER OPTIONS...
  local label=$1 pid=$2 url=$3 serializer=$4
  shift 4
  run "$label" "$pid" "$@" --url "$url" --ser "$serializer"
}

url_of() { if [ "${1%%:*}" = rs ]; then echo "$rs"; else echo "$ws"; fi; }

measure() { # measure NAME OPTIONS TRANSPORTS
  local name=$1 transports=$3 transport
  local -a options
  read -ra options <<< "$2"
  for transport in $transports; do
    [[ " ${TRANSPORTS:-$transport} " == *" $transport "* ]] || continue
    peer "$name|starling|$transport" "$starling_pid" "$(url_of "$transport")" "${transport#*:}" "${options[@]}"
  done
  read -ra options <<< "$(sed -E 's/--(ser2|mix) [^ ]+//' <<< "$2")"
  [ -z "$nats_pid" ] || peer "$name|nats|" "$nats_pid" "$nats" json "${options[@]}"
}

warm() { # warm PID URL SERIALIZER
  run warm "$1" rpc --window 64 --payload 256 --url "$2" --ser "$3" --warmup 4
  run warm "$1" rpc --window 64 --payload 4096 --records --url "$2" --ser "$3" --warmup 4
  run warm "$1" pubsub --subscribers 100 --window 8 --payload 256 --url "$2" --ser "$3" --warmup 2
}

: > "$results"
for transport in ${TRANSPORTS:-rs:msgpack rs:json ws:msgpack ws:json}; do
  warm "$starling_pid" "$(url_of "$transport")" "${transport#*:}"
done
for ((i = 1; i <= repetitions; i++)); do
  for entry in "${cases[@]}"; do
    IFS='|' read -r name options transports <<< "$entry"
    case " ${CASES:-$name} " in
      *" $name "*) measure "$name" "$options" "$transports" ;;
    esac
  done
done
python3 "$here/dev/bench/table.py" "$results"
