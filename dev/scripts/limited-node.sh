# shellcheck shell=sh
# To be sourced by scripts that put load on a packaged node whose memory is limited. The limit needs a control group, which
# only root can make. Sets $work, a folder that is removed at the end, and $java, which runs the programs of these scripts.
tree=${tree:-distribution/target/starling}
# shellcheck source=dev/harness/node.sh
. dev/harness/node.sh
jdk=$(sh .mvn/find-jdk.sh)
java=${jdk:+$jdk/bin/}java

work=$(mktemp -d)
node_pid=
node_cgroup=

finish() {
  [ -z "$node_pid" ] || kill "$node_pid" 2>/dev/null || true
  wait
  [ -z "$node_cgroup" ] || rmdir "$node_cgroup" || true
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 1' INT TERM

# limit_memory MEGABYTES: of the processes that join $node_cgroup; version 2 of control groups, or 1.
limit_memory() {
  name=starling-limited-$$
  for file in /sys/fs/cgroup/$name/memory.max /sys/fs/cgroup/memory/$name/memory.limit_in_bytes; do
    node_cgroup=${file%/*}
    if mkdir "$node_cgroup" 2>/dev/null; then
      if [ -f "$file" ] && echo $(($1 << 20)) 2>/dev/null > "$file"; then
        return 0
      fi
      rmdir "$node_cgroup"
    fi
  done
  node_cgroup=
  return 1
}

# start_limited MEGABYTES: starts a node with the configuration $work/node.yaml as $node_pid; it writes $work/ready.json.
start_limited() {
  if limit_memory "$1"; then
    echo "The daemon runs in a control group of $1 MB."
  else
    # What such a machine leaves: a quarter for the heap, as bin/starling has it, and as much for buffers.
    echo "No control group can be made here: the daemon has $(($1 / 4)) MB of heap and as much for buffers instead."
    export STARLING_JAVA_OPTS="-Xmx$(($1 / 4))m -XX:MaxDirectMemorySize=$(($1 / 4))m ${STARLING_JAVA_OPTS:-}"
  fi
  launch_node "$tree" "$work" --config "$work/node.yaml"
}

# load PROGRAM ARGUMENT...: runs a Java program beside the node.
load() {
  if ! "$java" --enable-native-access=ALL-UNNAMED -cp "$tree/lib/*" "$@"; then
    tail -n 20 "$work/log" >&2
    exit 1
  fi
}
