#!/usr/bin/env bash
# Runs a program of the bench module that needs no sockets, with the jars of the packaged node.
#
#   dev/bench/inprocess.sh Million [SESSIONS MESSAGES/S SESSIONS/S SECONDS]
#   dev/bench/inprocess.sh RouteMemory [NODES SUBSCRIPTIONS]
#   dev/bench/inprocess.sh Rights [ROUNDS SECONDS]
#   dev/bench/inprocess.sh Quotas [ROUNDS SECONDS]
#   dev/bench/inprocess.sh Watching [ROUNDS SECONDS]
#   dev/bench/inprocess.sh LoginTimes [ATTEMPTS_BY_PASSWORD ATTEMPTS_BY_OTHERS]
#
# STARLING_JAVA_OPTS  options for the JVM, such as -Xmx8g
set -euo pipefail
here=$(cd "$(dirname "$0")/../.." && pwd)
node=$here/distribution/target/starling
bench=$(echo "$here"/dev/bench/target/starling-bench-*.jar)
if [ ! -x "$node/bin/starling" ] || [ ! -f "$bench" ]; then
  echo "build first: ./mvnw -B package -DskipTests -P-minimal" >&2
  exit 2
fi
runtime=$node/runtime
[ "${1:-}" != Watching ] || runtime=$(sh "$here/.mvn/find-jdk.sh") # Its trace collector needs jdk.httpserver.
# shellcheck disable=SC2086
exec "$runtime/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseCompactObjectHeaders -Dio.netty.leakDetection.level=disabled \
  ${STARLING_JAVA_OPTS:-} -cp "$node/lib/*:$node/lib/telemetry/*:$bench" "io.starling.bench.inprocess.${1:?which program?}" "${@:2}"
