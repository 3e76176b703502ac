# Sourced by the scripts that measure a packaged node: starts one on free ports of loopback and drives it with the load generator.
# STARLING_HOME names another packaged tree, and NATS_SERVER another binary. All that was started is stopped when the script ends.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
generator=$here/dev/bench/load.sh
"$generator" help > /dev/null # Fails before a node starts if the generator is not built.
node=${STARLING_HOME:-$here/distribution/target/starling}
nats_server=${NATS_SERVER:-nats-server}
work=$(mktemp -d)
pids=()
# shellcheck source=dev/harness/node.sh
. "$here/dev/harness/node.sh"

stop_all() {
  for pid in "${pids[@]}" ${node_pid:+"$node_pid"}; do
    kill "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  done
  rm -rf "$work"
}
trap stop_all EXIT

await() { # waits until a command succeeds, 20 s at most
  local deadline=$((SECONDS + 20))
  until "$@" 2>/dev/null; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "did not start: $*" >&2; exit 1; }
    read -r -t 0.05 <> <(:) || true
  done
}

start_node() { # start_node OPTIONS...: sets starling_pid, rs and ws
  # Compiler threads that stay alive can be measured apart.
  STARLING_JAVA_OPTS="-XX:-UseDynamicNumberOfCompilerThreads ${STARLING_JAVA_OPTS:-${STARLING_E2E_NODE_OPTS:-}}" \
    launch_node "$node" "$work/node${#pids[@]}" --set limits.pending-calls=10000 "$@"
  pids+=("$node_pid")
  starling_pid=$node_pid
  rs=rs://$(address_of raw-tcp)
  ws=ws://$(address_of http)/ws
}

has_nats() { # prints its version, or that it is missing
  command -v "$nats_server" > /dev/null || { echo "$nats_server is not installed: left out" >&2; return 1; }
  "$nats_server" --version >&2
}

start_nats() { # sets nats_pid and nats, both empty when it is not installed
  nats_pid=
  nats=
  has_nats || return 0
  local port
  port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
  "$nats_server" -a 127.0.0.1 -p "$port" > "$work/nats.log" 2>&1 &
  nats_pid=$!
  pids+=("$nats_pid")
  nats=nats://127.0.0.1:$port
  await listens "$port"
}

listens() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

load() { # load SCENARIO OPTIONS...: one run of the generator; its line of JSON on standard output
  timeout 90 "$generator" "$@"
}
