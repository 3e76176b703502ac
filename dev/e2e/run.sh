#!/usr/bin/env bash
# Runs the end-to-end suites against the packaged daemon.
#
#   dev/e2e/run.sh [js] [python] [client-python] [client-typescript] [scenarios] [frameworks] [java] [wire] [pages] [restart] [cluster] [faults] [network] [agents] [gateway] [graphql] [rabbitmq] [postgres] [mqtt] [examples] [workspace] [site] [containers] [packages]        all without arguments
#   dev/e2e/run.sh [docker] [kubernetes]        by name only, after changes of the compose file and the Helm chart; dev/e2e/setup.sh engines brings what they need
#   dev/e2e/run.sh [tutorial]        by name only, after changes of the tutorial or of a command that it uses
#   dev/e2e/run.sh [starter]        by name only, after changes of the project that starling init writes
#
# STARLING_HOME   the packaged tree (default: distribution/target/starling)
# CI=true         a missing tool is a failure instead of a skipped suite
#
# Reports (JUnit XML) are left in dev/e2e/target/results.
# shellcheck disable=SC2317 # functions are called by traps and by name
set -uo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
export STARLING_HOME=${STARLING_HOME:-$root/distribution/target/starling}
# The nodes of the suites exit before the optimizing JIT pays off.
export STARLING_E2E_NODE_OPTS=${STARLING_E2E_NODE_OPTS--XX:TieredStopAtLevel=1}
# What docs/features.md says works (a Java test compares it with WELCOME): a case that needs something else is skipped and says so.
# shellcheck disable=SC2016 # backquotes of Markdown
STARLING_E2E_FEATURES=$(sed -n 's/^| `\([a-z_]*\)` | [a-z]* | works.*/\1/p' "$root/docs/features.md" | sort -u | tr '\n' ' ')
export STARLING_E2E_FEATURES
results=$here/target/results
python=/usr/bin/python3 # the one that sees Debian's packages
[[ -x $python ]] || python=python3

# The suites mostly wait, so three lanes run at once, and each takes the next suite that no lane has claimed. Where possible, a lane
# has its own network namespace, in which no other process can take the port of a node that restarts.
isolated=(cluster faults pages examples scenarios workspace python js network wire mqtt client-python client-typescript frameworks site restart gateway rabbitmq postgres graphql) # the short ones last, so that the lanes end together
on_host=(java agents containers packages) # these download libraries or start containers
by_name=(docker kubernetes starter tutorial)
with_daemon=(js python java wire) # the others start their own nodes, or need none
claims=${STARLING_E2E_CLAIMS:-} # in a lane, the folder with an entry for each claimed suite

suites=("$@")
if ((${#suites[@]} == 0)); then
  if [[ $(id -u) == 0 ]] && unshare --net ip link set lo up 2>/dev/null; then
    export STARLING_E2E_CLAIMS=$here/target/claims
    rm -rf "$results" "$STARLING_E2E_CLAIMS"
    mkdir -p "$results" "$STARLING_E2E_CLAIMS"
    lane=(unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$here/run.sh" "${isolated[@]}")
    lanes=()
    for _ in 1 2; do
      "${lane[@]}" &
      lanes+=($!)
    done
    trap 'kill "${lanes[@]}" 2>/dev/null' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
    failed=0
    "$here/run.sh" "${on_host[@]}" || failed=1
    "${lane[@]}" || failed=1
    for other in "${lanes[@]}"; do
      wait "$other" || failed=1
    done
    echo
    "$here/report.py" --table "$results" || failed=1
    exit "$failed"
  fi
  suites=("${isolated[@]}" "${on_host[@]}")
fi
for suite in "${suites[@]}"; do
  if [[ " ${isolated[*]} ${on_host[*]} ${by_name[*]} " != *" $suite "* ]]; then
    echo "unknown suite: $suite (there are ${isolated[*]} ${on_host[*]} ${by_name[*]})" >&2
    exit 2
  fi
done
if [[ ! -x $STARLING_HOME/bin/starling ]]; then
  echo "no $STARLING_HOME/bin/starling: build it with ./mvnw -B package -DskipTests" >&2
  exit 2
fi

if [[ -z $claims ]]; then
  rm -rf "$results"
  mkdir -p "$results"
fi
work=$(mktemp -d "${TMPDIR:-/tmp}/starling-e2e.XXXXXX")
daemon=

stop_daemon() {
  [[ -n $daemon ]] || return 0
  kill -TERM "$daemon" 2>/dev/null
  local tries
  for ((tries = 0; tries < 300; tries++)); do
    kill -0 "$daemon" 2>/dev/null || break
    sleep 0.1
  done
  kill -KILL "$daemon" 2>/dev/null
  wait "$daemon" 2>/dev/null
  daemon=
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
  local directory=$work/$1 tries
  mkdir -p "$directory"
  export STARLING_E2E_READY_FILE=$directory/ready.json
  STARLING_JAVA_OPTS=${STARLING_JAVA_OPTS:-$STARLING_E2E_NODE_OPTS} "$STARLING_HOME/bin/starling" start --data-dir "$directory/data" --ready-file "$STARLING_E2E_READY_FILE" \
    --set listeners.http.bind=127.0.0.1:0 \
    --set listeners.admin-http.bind=127.0.0.1:0 \
    --set listeners.raw-tcp.bind=127.0.0.1:0 \
    --set "listeners.raw-unix.bind=$directory/raw.sock" \
    --set security.autobahn-scram=true \
    --set security.pbkdf-iterations=5000 \
    --set "realms=$(tr '\n' ' ' <"$here/realms.json")" \
    </dev/null >"$directory/log.txt" 2>&1 &
  daemon=$!
  for ((tries = 0; tries < 600; tries++)); do
    [[ -s $STARLING_E2E_READY_FILE ]] && return 0
    kill -0 "$daemon" 2>/dev/null || break
    sleep 0.1
  done
  echo "the daemon for $1 did not become ready:" >&2
  tail -n 40 "$directory/log.txt" >&2
  return 1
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

run_js() {
  command -v node >/dev/null || { missing js "no node"; return; }
  [[ -d $here/js/node_modules/autobahn ]] || { missing js "no npm packages"; return; }
  (cd "$here/js" && limited js node --no-deprecation --test --test-reporter=junit --test-reporter-destination="$results/js.xml" test/*.test.mjs)
}

run_pytest() { # DIRECTORY REPORT FILE...
  local directory=$1 report=$2
  shift 2
  (cd "$here/$directory" && PYTHONDONTWRITEBYTECODE=1 limited "$report" "$python" -m pytest -q --no-header --no-summary -p no:cacheprovider -W ignore \
    --junitxml="$results/$report.xml" "$@" >"$results/$report.txt" 2>&1)
}

run_python() {
  "$python" -c 'import argon2, autobahn, cbor2, msgpack, passlib, pytest, twisted' 2>/dev/null || { missing python "no Autobahn for $python"; return; }
  local status=0
  # Autobahn takes one framework per process
  run_pytest python python-asyncio test_asyncio.py || status=1
  run_pytest python python-login test_login.py || status=1
  run_pytest python python-certificate test_certificate.py || status=1
  run_pytest python python-cross test_cross.py || status=1
  run_pytest python python-crossbar test_crossbar.py || status=1
  run_pytest python python-twisted test_twisted.py || status=1
  return "$status"
}

run_client_python() {
  local python=$here/target/python-client/bin/python
  [[ -x $python ]] || { missing client-python "no environment for the Python client"; return; }
  run_pytest ../../clients/python client-python
}

run_client_typescript() {
  [[ -d $root/clients/typescript/dist ]] || { missing client-typescript "no built TypeScript client"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing client-typescript "no chromium"; return; }
  (cd "$root/clients/typescript" && limited client-typescript node --test --test-concurrency=1 --test-reporter=junit \
    --test-reporter-destination="$results/client-typescript.xml" test/*.test.js)
}

run_scenarios() {
  local python=$here/target/python-client/bin/python
  [[ -x $python ]] || { missing scenarios "no environment for the scenario runner"; return; }
  [[ -d $root/clients/typescript/dist ]] || { missing scenarios "no built TypeScript client"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing scenarios "no chromium"; return; }
  run_pytest ../../clients/scenarios scenarios .
}

run_frameworks() {
  local python=$here/target/python-client/bin/python
  [[ -x $python && -x $here/target/python-frameworks/bin/python ]] || { missing frameworks "no environment for the Python frameworks"; return; }
  run_pytest frameworks frameworks -m 'not slow'
}

run_java() {
  (cd "$root" && limited java ./mvnw -B -q -f dev/e2e/autobahn-java/pom.xml test "-De2e.results=$results/java" </dev/null >"$results/java.txt" 2>&1)
}

run_wire() {
  "$python" -c 'import cbor2, msgpack, pytest' 2>/dev/null || { missing wire "no pytest, msgpack or cbor2 for $python"; return; }
  local status=0 file
  for file in "$here"/wire/test_*.py; do # one process each: what hangs takes only its own report along
    file=$(basename "$file" .py)
    run_pytest wire "wire-${file#test_}" "$file.py" || status=1
  done
  return "$status"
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

run_several() { # SUITE [DIRECTORY ARGUMENT...]: it starts clients of several libraries, and its own daemons
  if ! command -v node >/dev/null || [[ ! -d $here/js/node_modules/autobahn ]]; then
    missing "$1" "no node or no npm packages"
    return
  fi
  "$python" -c 'import autobahn, cbor2, pytest' 2>/dev/null || { missing "$1" "no Autobahn for $python"; return; }
  run_pytest "${2:-$1}" "$1" "${@:3}"
}

# These start clusters of their own and take minutes each, so they are a separate suite that another lane can run.
fault_trials=(test_administration_under_load.py test_consumers.py test_dead_letters.py test_durability.py)

run_cluster() {
  run_several cluster cluster "${fault_trials[@]/#/--ignore=}"
}

run_faults() {
  run_several faults cluster "${fault_trials[@]}"
}

run_restart() {
  run_several restart
}

run_network() {
  [[ $(id -u) == 0 ]] || { missing network "not root"; return; }
  "$python" -c 'import autobahn, cbor2, pytest' 2>/dev/null || { missing network "no Autobahn for $python"; return; }
  local reason
  reason=$(cd "$here/network" && PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=../wire "$python" hosts.py) || { missing network "$reason"; return; }
  run_pytest network network test_network.py test_out_of_reach.py test_edge.py
}

run_gateway() {
  command -v curl >/dev/null || { missing gateway "no curl"; return; }
  "$python" -c 'import autobahn, pytest, requests_oauthlib' 2>/dev/null || { missing gateway "no Autobahn or requests-oauthlib for $python"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing gateway "no chromium"; return; }
  if ! command -v node >/dev/null || [[ ! -d $here/js/node_modules/playwright-core ]]; then
    missing gateway "no node or no npm packages"
    return
  fi
  run_pytest gateway gateway test_gateway.py test_strangers.py test_tasks.py
}

run_graphql() {
  [[ -d $here/js/node_modules/graphql-ws ]] || { missing graphql "no npm packages"; return; }
  run_several graphql
}

run_postgres() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || { missing postgres "no PostgreSQL"; return; }
  [[ -x /usr/sbin/pgbouncer ]] || { missing postgres "no PgBouncer"; return; }
  "$python" -c 'import cbor2, msgpack, pytest' 2>/dev/null || { missing postgres "no cbor2, msgpack or pytest for $python"; return; }
  run_pytest postgres postgres .
}

run_rabbitmq() {
  [[ -x $here/target/rabbitmq/bin/rabbitmq-server ]] || { missing rabbitmq "no RabbitMQ"; return; }
  "$python" -c 'import cbor2, msgpack, pika, pytest' 2>/dev/null || { missing rabbitmq "no pika for $python"; return; }
  run_pytest rabbitmq rabbitmq .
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
  run_with_example examples examples/delivery.test.mjs examples/pages.test.mjs examples/starter.test.mjs
}

run_workspace() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || command -v initdb >/dev/null || { missing workspace "no PostgreSQL"; return; }
  run_with_example workspace examples/workspace.test.mjs
}

run_starter() {
  STARLING_E2E_STARTER=all run_with_example starter examples/starter.test.mjs
}

run_tutorial() {
  run_with_example tutorial examples/tutorial.test.mjs
}

run_with_example() { # SUITE FILE...
  [[ -x $here/target/python-client/bin/python ]] || { missing "$1" "no environment for the Python client"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing "$1" "no chromium"; return; }
  [[ -d $root/examples/delivery/node_modules/@starling-wamp/client && -d $root/examples/workspace/node_modules && -d $here/js/node_modules/playwright-core ]] || { missing "$1" "no npm packages"; return; }
  (cd "$here/js" && limited "$1" node --test --test-concurrency=1 --test-reporter=junit --test-reporter-destination="$results/$1.xml" "${@:2}")
}

run_site() {
  local newer
  newer=$(newer_node) || { missing site "no Node.js 24"; return; }
  command -v "${CHROMIUM:-chromium}" >/dev/null || { missing site "no chromium"; return; }
  [[ -d $root/dev/site/node_modules/vitepress && -d $here/js/node_modules/playwright-core ]] || { missing site "no npm packages"; return; }
  (cd "$root/dev/site" && limited site npm run --silent build >"$results/site.txt" 2>&1 &&
    limited site "$newer/node" --test --test-reporter=junit --test-reporter-destination="$results/site.xml" test/*.test.mjs)
}

run_agents() {
  local newer
  newer=$(newer_node) || { missing agents "no Node.js 24"; return; }
  [[ -d $here/js/node_modules/autobahn ]] || { missing agents "no npm packages"; return; }
  PATH=$newer:$PATH run_pytest agents agents test_conformance.py
}

run_containers() {
  [[ $(id -u) == 0 ]] || { missing containers "not root"; return; }
  command -v podman >/dev/null || { missing containers "no podman"; return; }
  command -v runc >/dev/null || { missing containers "no runc"; return; }
  command -v cc >/dev/null || { missing containers "no C compiler"; return; }
  "$python" -c 'import autobahn, cbor2, msgpack, pytest' 2>/dev/null || { missing containers "no Autobahn for $python"; return; }
  [[ -d $here/js/node_modules/autobahn ]] || { missing containers "no npm packages"; return; }
  [[ -d $here/target/testcontainers ]] || { missing containers "no Testcontainers"; return; }
  run_pytest containers containers test_containers.py test_compose.py test_testcontainers.py test_pressure.py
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

run_docker() {
  local reason
  reason=$(lacking docker/usr/sbin/dockerd docker-compose/bin/docker-compose)
  [[ -z $reason ]] || { missing docker "$reason"; return; }
  run_pytest containers docker test_docker.py
}

run_kubernetes() {
  local reason
  reason=$(lacking docker/usr/bin/containerd docker/usr/lib/cni/bridge kubernetes/bin/kubelet)
  [[ -z $reason ]] || { missing kubernetes "$reason"; return; }
  command -v helm >/dev/null || [[ -x $here/target/helm/bin/helm ]] || { missing kubernetes "no helm"; return; }
  run_pytest containers kubernetes test_kubernetes.py test_kubernetes_scaling.py
}

run_packages() {
  local tool
  for tool in podman runc lintian promtool prometheus; do
    command -v "$tool" >/dev/null || { missing packages "no $tool"; return; }
  done
  [[ $(id -u) == 0 ]] || { missing packages "not root"; return; }
  command -v helm >/dev/null || [[ -x $here/target/helm/bin/helm ]] || { missing packages "no helm"; return; }
  run_pytest containers packages test_packages.py test_image.py test_chart.py test_chart_ports.py test_monitoring.py
}

failed=0
for suite in "${suites[@]}"; do
  [[ -z $claims ]] || mkdir "$claims/$suite" 2>/dev/null || continue
  started=$SECONDS
  times >"$work/cpu"
  if [[ " ${with_daemon[*]} " != *" $suite "* ]]; then
    "run_${suite//-/_}"
    status=$?
  elif start_daemon "$suite"; then
    "run_$suite"
    status=$?
    if ! kill -0 "$daemon" 2>/dev/null; then
      note "$suite" failure "the daemon died"
      tail -n 40 "$work/$suite/log.txt"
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
  ((status)) && failed=1
done

if [[ -z $claims ]]; then
  echo
  "$here/report.py" --table "$results" || failed=1
fi
exit $failed
