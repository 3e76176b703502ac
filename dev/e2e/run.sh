#!/usr/bin/env bash
# Runs the end-to-end suites against the packaged daemon.
#
#   dev/e2e/run.sh             the full tier: its suites, with small volumes and without the tests marked `long`
#   dev/e2e/run.sh SUITE...    these suites, whole; suites.txt lists all
#
# STARLING_HOME   the packaged tree (default: distribution/target/starling)
# CI=true         a skipped test or suite is a failure, unless .ci/allowed-skips.txt lists it
#
# Reports (JUnit XML) replace the folder STARLING_E2E_RESULTS, an absolute path (default: dev/e2e/target/results).
# shellcheck disable=SC2317 # functions are called by traps and by name
set -uo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
export STARLING_HOME=${STARLING_HOME:-$root/distribution/target/starling}
export STARLING_E2E_NODE_OPTS=${STARLING_E2E_NODE_OPTS-$(grep '^-' "$root/dev/harness/short-lived.options" | xargs)}
# What docs/protocol.md says works (a Java test compares it with WELCOME): a case that needs something else is skipped and says so.
# shellcheck disable=SC2016 # backquotes of Markdown
STARLING_E2E_FEATURES=$(sed -n 's/^| `\([a-z_]*\)` | [a-z]* | works.*/\1/p' "$root/docs/protocol.md" | sort -u | tr '\n' ' ')
export STARLING_E2E_FEATURES
results=${STARLING_E2E_RESULTS:-$here/target/results}
python=/usr/bin/python3 # the one that sees Debian's packages
[[ -x $python ]] || python=python3

# select_suites [TIER [NETWORK]]
select_suites() {
  awk -v tier="${1:-.}" -v network="${2:-.}" '/^[a-z]/ && $2 ~ tier && $3 ~ network { print $1 }' "$here/suites.txt"
}

if [[ ${1:-} == -h || ${1:-} == --help ]]; then
  sed -n '/^# shellcheck/q; 2,$s/^# \{0,1\}//p' "$0"
  for tier in full long; do
    printf '\nSuites of the %s tier:\n' "$tier"
    select_suites "$tier" | xargs | fold -s
  done
  exit 0
fi

summarize() {
  printf '\n  CPU s  wall s\n%s\n\n' "$(sort -rn "$results"/*.cost)"
  "$here/report.py" --table "$results"
}

# Three lanes run at once, because suites also wait for timers. Each takes the next suite that no lane has claimed.
# Where possible, a lane has its own network namespace, in which no other process can take the port of a node that restarts.
mapfile -t all < <(select_suites)
mapfile -t isolated < <(select_suites full own)
mapfile -t on_host < <(select_suites full host)
(($#)) || export STARLING_E2E_SMALL=true
markers=${STARLING_E2E_SMALL:+not long}
with_daemon=(js python java wire) # the others start their own nodes, or need none
claims=${STARLING_E2E_CLAIMS:-} # in a lane, the folder with an entry for each claimed suite

suites=("$@")
if ((${#suites[@]} == 0)); then
  if [[ $(id -u) == 0 ]] && unshare --net ip link set lo up 2>/dev/null; then
    export STARLING_E2E_CLAIMS=$here/target/claims
    rm -rf "$results" "$STARLING_E2E_CLAIMS"
    mkdir -p "$results" "$STARLING_E2E_CLAIMS"
    lane=(unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$here/run.sh" "${isolated[@]}")
    "${lane[@]}" &
    second_lane=$!
    "${lane[@]}" &
    third_lane=$!
    trap 'kill "$second_lane" "$third_lane" 2>/dev/null' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
    failed=0
    "$here/run.sh" "${on_host[@]}" || failed=1
    "${lane[@]}" || failed=1
    wait "$second_lane" || failed=1
    wait "$third_lane" || failed=1
    summarize || failed=1
    exit "$failed"
  fi
  suites=("${isolated[@]}" "${on_host[@]}")
fi
for suite in "${suites[@]}"; do
  if [[ $suite == *" "* || " ${all[*]} " != *" $suite "* ]]; then
    echo "unknown suite: $suite (there are ${all[*]})" >&2
    exit 2
  fi
done
if [[ ! -x $STARLING_HOME/bin/starling ]]; then
  echo "no $STARLING_HOME/bin/starling: build it with ./mvnw -B package -DskipTests -P-minimal" >&2
  exit 2
fi

if [[ -z $claims ]]; then
  rm -rf "$results"
  mkdir -p "$results"
fi
work=$(mktemp -d "${TMPDIR:-/tmp}/starling-e2e.XXXXXX")
node_pid=
# shellcheck source=dev/harness/node.sh
. "$root/dev/harness/node.sh"

stop_daemon() {
  [[ -n $node_pid ]] || return 0
  kill -TERM "$node_pid" 2>/dev/null
  local tries
  for ((tries = 0; tries < 300; tries++)); do
    kill -0 "$node_pid" 2>/dev/null || break
    sleep 0.1
  done
  kill -KILL "$node_pid" 2>/dev/null
  wait "$node_pid" 2>/dev/null
  node_pid=
}

finish() {
  stop_daemon
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# start_daemon NAME: STARLING_E2E_READY_FILE then names its ready-file
start_daemon() {
  export STARLING_E2E_READY_FILE=$work/$1/ready.json
  launch_node "$STARLING_HOME" "$work/$1" --set "listeners.raw-unix.bind=$work/$1/raw.sock" \
    --set security.autobahn-scram=true --set security.pbkdf-iterations=5000 --set "realms=$(tr '\n' ' ' <"$here/realms.json")"
}

# note SUITE failure|skipped WHAT: a suite as a whole, in the words of the reports, so that it is counted
note() {
  printf '<testsuites><testsuite name="run"><testcase name="suite %s"><%s message="%s"/></testcase></testsuite></testsuites>\n' \
    "$1" "$2" "$3" >"$results/$1-suite.xml"
}

# missing SUITE WHAT: a suite cannot run here
missing() {
  echo "suite $1 SKIPPED: $2 (dev/e2e/setup.sh installs it)"
  note "$1" skipped "$2"
}

# limited NAME COMMAND...: nothing here may hang for ever
limited() {
  local name=$1 seconds=2400 status
  shift
  timeout --kill-after=20 "$seconds" "$@"
  status=$?
  ((status == 124 || status == 137)) && note "$name" failure "stopped after $seconds s"
  return "$status"
}

# The functions below run in the folder of the current suite, whose test files are in the array `files`.

run_node() { # NODE OPTION...
  limited "$suite" "$@" --test --test-concurrency=1 --test-reporter=junit --test-reporter-destination="$results/$suite.xml" "${files[@]}"
}

run_js() {
  command -v node >/dev/null || { missing js "no node"; return; }
  [[ -d $here/js/node_modules/autobahn ]] || { missing js "no npm packages"; return; }
  run_node node --no-deprecation
}

run_pytest() { # [REPORT FILE]
  local report=${1:-$suite} selected=("${files[@]}")
  (($# == 0)) || selected=("$2")
  PYTHONDONTWRITEBYTECODE=1 limited "$report" "$python" -m pytest -q --no-header --no-summary -p no:cacheprovider -W ignore \
    -m "$markers" --junitxml="$results/$report.xml" "${selected[@]}" >"$results/$report.txt" 2>&1
}

run_pytest_per_file() {
  local status=0 file name no_test_selected=5
  for file in "${files[@]}"; do
    name=${file#test_}
    run_pytest "$suite-${name%.py}" "$file" || [[ $? == "$no_test_selected" && -n $markers ]] || status=1
  done
  return "$status"
}

run_python() {
  "$python" -c 'import argon2, autobahn, cbor2, msgpack, passlib, pytest, twisted' 2>/dev/null || { missing python "no Autobahn for $python"; return; }
  run_pytest_per_file # Autobahn takes one framework per process
}

run_client_python() {
  local python=$here/target/python-client/bin/python
  [[ -x $python ]] || { missing client-python "no environment for the Python client"; return; }
  run_pytest
}

run_client_typescript() {
  [[ -d $root/clients/typescript/dist ]] || { missing client-typescript "no built TypeScript client"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing client-typescript "no chromium"; return; }
  run_node node
}

run_scenarios() {
  local python=$here/target/python-client/bin/python
  [[ -x $python ]] || { missing scenarios "no environment for the scenario runner"; return; }
  [[ -d $root/clients/typescript/dist ]] || { missing scenarios "no built TypeScript client"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing scenarios "no chromium"; return; }
  run_pytest
}

run_frameworks() {
  local python=$here/target/python-client/bin/python
  [[ -x $python && -x $here/target/python-frameworks/bin/python ]] || { missing frameworks "no environment for the Python frameworks"; return; }
  markers='not slow' run_pytest # dev/run frameworks runs the slow ones
}

run_java() {
  (cd "$root" && limited java ./mvnw -B -q -f dev/e2e/autobahn-java/pom.xml test "-De2e.results=$results/java" </dev/null >"$results/java.txt" 2>&1)
}

run_wire() {
  "$python" -c 'import cbor2, msgpack, pytest' 2>/dev/null || { missing wire "no pytest, msgpack or cbor2 for $python"; return; }
  run_pytest_per_file # a file that hangs loses only its own report
}

newer_node() { # the folder of a Node.js 24, where there is one
  local folder
  for folder in "$here/target/node24/bin" "$(dirname "$(command -v node || echo node)")"; do
    "$folder/node" -e 'process.exit(parseInt(process.versions.node) < 24 ? 1 : 0)' 2>/dev/null && echo "$folder" && return
  done
  return 1
}

run_pages() {
  local newer
  newer=$(newer_node) || { missing pages "no Node.js 24"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing pages "no chromium"; return; }
  STARLING_E2E_OLDER_NODE=$(command -v node) PATH=$newer:$PATH run_several pages
}

run_several() { # SUITE: it starts clients of several libraries, and its own daemons
  if ! command -v node >/dev/null || [[ ! -d $here/js/node_modules/autobahn ]]; then
    missing "$1" "no node or no npm packages"
    return
  fi
  "$python" -c 'import autobahn, cbor2, pytest' 2>/dev/null || { missing "$1" "no Autobahn for $python"; return; }
  run_pytest
}

run_cluster() {
  run_several cluster
}

run_counterparts() {
  run_several counterparts
}

run_faults() {
  run_several faults
}

run_restart() {
  run_several restart
}

run_network() {
  [[ $(id -u) == 0 ]] || { missing network "not root"; return; }
  "$python" -c 'import autobahn, cbor2, pytest' 2>/dev/null || { missing network "no Autobahn for $python"; return; }
  local reason
  reason=$(cd "$root/dev" && "$python" -B -m e2e.network.hosts) || { missing network "$reason"; return; }
  run_pytest
}

run_gateway() {
  command -v curl >/dev/null || { missing gateway "no curl"; return; }
  "$python" -c 'import autobahn, pytest, requests_oauthlib' 2>/dev/null || { missing gateway "no Autobahn or requests-oauthlib for $python"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing gateway "no chromium"; return; }
  if ! command -v node >/dev/null || [[ ! -d $here/js/node_modules/playwright-core ]]; then
    missing gateway "no node or no npm packages"
    return
  fi
  run_pytest
}

run_graphql() {
  [[ -d $here/js/node_modules/graphql-ws ]] || { missing graphql "no npm packages"; return; }
  run_several graphql
}

run_postgres() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || { missing postgres "no PostgreSQL"; return; }
  [[ -x /usr/sbin/pgbouncer ]] || { missing postgres "no PgBouncer"; return; }
  "$python" -c 'import cbor2, msgpack, pytest' 2>/dev/null || { missing postgres "no cbor2, msgpack or pytest for $python"; return; }
  run_pytest
}

run_rabbitmq() {
  [[ -x $here/target/rabbitmq/bin/rabbitmq-server ]] || { missing rabbitmq "no RabbitMQ"; return; }
  "$python" -c 'import cbor2, msgpack, pika, pytest' 2>/dev/null || { missing rabbitmq "no pika for $python"; return; }
  run_pytest
}

run_mqtt_bridge() {
  [[ -x /usr/sbin/mosquitto && -d $here/js/node_modules/aedes ]] || { missing mqtt-bridge "no Mosquitto or aedes"; return; }
  "$python" -c 'import cbor2, msgpack, pytest' 2>/dev/null || { missing mqtt-bridge "no pytest for $python"; return; }
  run_pytest
}

run_mqtt() {
  local newer
  newer=$(newer_node) || { missing mqtt "no Node.js 24"; return; }
  if [[ ! -x /usr/sbin/mosquitto ]] || ! command -v mosquitto_pub >/dev/null; then
    missing mqtt "no Mosquitto"
    return
  fi
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing mqtt "no chromium"; return; }
  "$python" -c 'import paho.mqtt' 2>/dev/null || { missing mqtt "no Paho for $python"; return; }
  [[ -d $here/js/node_modules/mqtt && -d $here/target/mqtt ]] || { missing mqtt "no mqtt.js or HiveMQ client"; return; }
  PATH=$newer:$PATH run_several mqtt
}

run_examples() {
  run_with_example examples
}

has_postgres() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || command -v initdb >/dev/null
}

run_workspace() {
  has_postgres || { missing workspace "no PostgreSQL"; return; }
  run_with_example workspace
}

run_starter() {
  has_postgres || { missing starter "no PostgreSQL"; return; }
  [[ -x $here/target/python-starter/bin/python ]] || { missing starter "no environment with asyncpg"; return; }
  STARLING_E2E_STARTER=all run_with_example starter
}

run_accounts() {
  has_postgres || { missing accounts "no PostgreSQL"; return; }
  [[ $(id -u) == 0 ]] || { missing accounts "not root"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing accounts "no chromium"; return; }
  [[ -d $here/js/node_modules/smtp-server ]] || { missing accounts "no npm packages"; return; }
  local tool
  for tool in caddy/bin/caddy docker-compose/bin/docker-compose python-starter/bin/python; do
    [[ -x $here/target/$tool ]] || { missing accounts "no $tool"; return; }
  done
  run_node accounts/isolated node
}

run_spring() {
  has_postgres || { missing spring "no PostgreSQL"; return; }
  [[ -x $here/target/java21/bin/mvn ]] || { missing spring "no JDK 21 with Maven"; return; }
  run_with_example spring
}

run_tutorial() {
  run_with_example tutorial
}

run_with_example() { # SUITE
  [[ -x $here/target/python-client/bin/python ]] || { missing "$1" "no environment for the Python client"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing "$1" "no chromium"; return; }
  [[ -d $root/examples/delivery/node_modules/@starling-wamp/client && -d $root/examples/devices/node_modules && -d $root/examples/workspace/node_modules && -d $here/js/node_modules/playwright-core ]] || { missing "$1" "no npm packages"; return; }
  run_node node
}

run_site() {
  local newer
  newer=$(newer_node) || { missing site "no Node.js 24"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing site "no chromium"; return; }
  [[ -d $root/dev/site/node_modules/vitepress && -d $here/js/node_modules/playwright-core ]] || { missing site "no npm packages"; return; }
  limited site npm run --silent build >"$results/site.txt" 2>&1 && run_node "$newer/node"
}

run_agents() {
  local newer
  newer=$(newer_node) || { missing agents "no Node.js 24"; return; }
  [[ -d $here/js/node_modules/autobahn ]] || { missing agents "no npm packages"; return; }
  PATH=$newer:$PATH run_pytest
}

run_containers() {
  [[ $(id -u) == 0 ]] || { missing containers "not root"; return; }
  command -v podman >/dev/null || { missing containers "no podman"; return; }
  command -v runc >/dev/null || { missing containers "no runc"; return; }
  command -v cc >/dev/null || { missing containers "no C compiler"; return; }
  "$python" -c 'import autobahn, cbor2, msgpack, pytest' 2>/dev/null || { missing containers "no Autobahn for $python"; return; }
  [[ -d $here/js/node_modules/autobahn ]] || { missing containers "no npm packages"; return; }
  [[ -d $here/target/testcontainers ]] || { missing containers "no Testcontainers"; return; }
  run_pytest
}

lacking() { # FILE...: what is not here of what an engine needs
  [[ $(id -u) == 0 ]] || { echo "not root"; return; }
  command -v podman >/dev/null || { echo "no podman"; return; }
  command -v cc >/dev/null || { echo "no C compiler"; return; }
  local file
  for file in "$@"; do
    [[ -x $here/target/$file ]] || { echo "no $(basename "$file"), which is one of the engines"; return; }
  done
}

run_shipped() {
  local reason
  reason=$(lacking rabbitmq/bin/rabbitmq-server)
  [[ -z $reason ]] || { missing shipped "$reason"; return; }
  has_postgres || { missing shipped "no PostgreSQL"; return; }
  command -v kcat >/dev/null || { missing shipped "no kcat"; return; }
  run_pytest
}

run_docker() {
  local reason
  reason=$(lacking docker/usr/sbin/dockerd docker-compose/bin/docker-compose)
  [[ -z $reason ]] || { missing docker "$reason"; return; }
  run_pytest
}

run_dockerfiles() {
  local reason
  reason=$(lacking docker/usr/sbin/dockerd docker-compose/bin/docker-compose caddy/bin/caddy node24/bin/node)
  [[ -z $reason ]] || { missing dockerfiles "$reason"; return; }
  command -v debootstrap >/dev/null || { missing dockerfiles "no debootstrap"; return; }
  has_postgres || { missing dockerfiles "no PostgreSQL"; return; }
  run_pytest
}

run_portability() {
  [[ $(id -u) == 0 ]] || { missing portability "not root"; return; }
  command -v busybox >/dev/null || { missing portability "no BusyBox"; return; }
  command -v mount.exfat-fuse >/dev/null || { missing portability "no exfat-fuse"; return; }
  run_pytest
}

run_kubernetes() {
  local reason
  reason=$(lacking docker/usr/bin/containerd docker/usr/lib/cni/bridge kubernetes/bin/kubelet)
  [[ -z $reason ]] || { missing kubernetes "$reason"; return; }
  command -v helm >/dev/null || [[ -x $here/target/helm/bin/helm ]] || { missing kubernetes "no helm"; return; }
  run_pytest
}

run_chart() {
  command -v helm >/dev/null || [[ -x $here/target/helm/bin/helm ]] || { missing chart "no helm"; return; }
  run_pytest
}

run_packages() {
  local tool
  for tool in podman runc lintian promtool prometheus; do
    command -v "$tool" >/dev/null || { missing packages "no $tool"; return; }
  done
  [[ $(id -u) == 0 ]] || { missing packages "not root"; return; }
  run_pytest
}

failed=0
for suite in "${suites[@]}"; do
  [[ -z $claims ]] || mkdir "$claims/$suite" 2>/dev/null || continue
  read -r _ _ _ folder patterns < <(grep "^$suite " "$here/suites.txt")
  cd "$here/$folder" || exit
  # shellcheck disable=SC2206 # expands the patterns
  files=($patterns)
  started=$SECONDS
  times >"$work/cpu"
  if [[ " ${with_daemon[*]} " != *" $suite "* ]]; then
    "run_${suite//-/_}"
    status=$?
  elif start_daemon "$suite"; then
    "run_$suite"
    status=$?
    if ! kill -0 "$node_pid" 2>/dev/null; then
      note "$suite" failure "the daemon died"
      tail -n 40 "$work/$suite/log"
      status=1
    fi
    stop_daemon
  else
    note "$suite" failure "the daemon did not start"
    status=1
  fi
  if ((status)) && ! compgen -G "$results/$suite*.xml" >/dev/null && ! compgen -G "$results/$suite/*.xml" >/dev/null; then
    note "$suite" failure "ended with $status and left no report"
    tail -n 40 "$results/$suite"*.txt 2>/dev/null
  fi
  reports=()
  for report in "$results/$suite"*.xml "$results/$suite"; do
    [[ -e $report ]] && reports+=("$report")
  done
  times >>"$work/cpu"
  cpu=$(awk -F '[ms ]+' 'NR % 2 == 0 { spent = $1 * 60 + $2 + $3 * 60 + $4 - spent } END { printf "%d", spent }' "$work/cpu")
  echo "suite $suite: $("$here/report.py" "${reports[@]}" | tail -n 1), in $((SECONDS - started)) s, with $cpu s of CPU"
  printf '%7d %7d  suite %s\n' "$cpu" $((SECONDS - started)) "$suite" >"$results/$suite.cost"
  ((status)) && failed=1
done

if [[ -z $claims ]]; then
  summarize || failed=1
fi
exit $failed
