#!/usr/bin/env bash
# Measures how long a node takes to stop while sessions are open, and the processor time that it takes for it.
#
#   dev/bench/stop.sh [SESSIONS] [OPTIONS OF THE NODE...]
#
# TREE   a packaged node; distribution/target/starling by default
#
# 19,000 sessions by default: node and generator need as many open files each, and some more. Where that is more than a process may have,
# the sessions are streams of HTTP/2, a hundred in each connection; that needs Node.js, and the packages of dev/e2e/js.
set -euo pipefail
sessions=${1:-19000}
shift || true
tree=${TREE:-$(dirname "$0")/../../distribution/target/starling}
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
# shellcheck source=dev/harness/node.sh
. "$(dirname "$0")/../harness/node.sh"

pause() { read -r -t "$1" <> <(:) || true; }
spent() { awk '{ print ($14 + $15) * 10 }' "/proc/$node_pid/stat"; } # in milliseconds

launch_node "$tree" "$work" --set limits.connections-per-address=0 --set limits.connections=1000000 "$@"
if ((sessions + 1000 > $(ulimit -n))); then
  node --no-deprecation "$(dirname "$0")/http2-sessions.mjs" "http://$(address_of http)/ws" "$sessions" > "$work/load" 2>&1 &
  is_open() { grep -q ready "$work/load"; }
else
  "$tree/bin/starling" bench connect --url "rs://$(address_of raw-tcp)" --sessions "$sessions" --warmup off --timeout 60s --hold 10m > "$work/load" 2>&1 &
  is_open() { (($(find "/proc/$node_pid/fd" 2>/dev/null | wc -l) > sessions)); }
fi
load=$!
until is_open; do
  kill -0 "$load" || { cat "$work/load"; exit 1; }
  pause 0.5
done
pause 2

before=$(spent)
after=$before
begin=$(date +%s%N)
kill -TERM "$node_pid"
while kill -0 "$node_pid" 2>/dev/null; do
  after=$(spent 2>/dev/null || echo "$after")
  pause 0.02
done
echo "$sessions sessions: stopped in $((($(date +%s%N) - begin) / 1000000)) ms, with $((after - before)) ms of processor time"
