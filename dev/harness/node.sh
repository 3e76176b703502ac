# shellcheck shell=sh
# Sourced by shell scripts that start a packaged node. The script must stop the node.

# launch_node TREE FOLDER [OPTION...]: starts a node on free loopback ports, sets $node_pid, and waits until the node is ready.
# FOLDER gets data, log and ready.json. If $node_cgroup is set, the node runs in that control group.
launch_node() {
  node_command=$1/bin/starling node_folder=$2
  shift 2
  [ -x "$node_command" ] || { echo "no $node_command: build it with ./mvnw -B package -DskipTests -P-minimal" >&2; return 2; }
  mkdir -p "$node_folder"
  rm -f "$node_folder/ready.json"
  (
    [ -z "${node_cgroup:-}" ] || sh -c 'echo "$PPID"' >"$node_cgroup/cgroup.procs"
    exec env "STARLING_JAVA_OPTS=${STARLING_JAVA_OPTS:-${STARLING_E2E_NODE_OPTS:-}}" \
      "$node_command" start --data-dir "$node_folder/data" --ready-file "$node_folder/ready.json" \
      --set listeners.http.bind=127.0.0.1:0 --set listeners.admin-http.bind=127.0.0.1:0 --set listeners.raw-tcp.bind=127.0.0.1:0 "$@"
  ) </dev/null >"$node_folder/log" 2>&1 &
  node_pid=$!
  for _ in $(seq 1800); do
    [ ! -s "$node_folder/ready.json" ] || return 0
    kill -0 "$node_pid" 2>/dev/null || break
    sleep 0.1
  done
  kill -KILL "$node_pid" 2>/dev/null || true
  echo "the node did not become ready:" >&2
  tail -n 40 "$node_folder/log" >&2
  return 1
}

# address_of LISTENER: prints the host and port, for the node that was launched last.
address_of() {
  sed -n 's/.*"'"$1"'":"\([^"]*\)".*/\1/p' "$node_folder/ready.json"
}
