#!/usr/bin/env bash
# Runs the load generator once, and prints its result as one line of JSON.
#
#   dev/bench/load.sh rpc|pubsub|connect|churn|crowd|audience --url URL [--pid PID] [OPTIONS]
#   dev/bench/load.sh help [SCENARIO]
#
# LOAD_JAVA_OPTS  further JVM options
set -euo pipefail
here=$(cd "$(dirname "$0")/../.." && pwd)
tree=$here/distribution/target/starling
read -ra more <<< "${LOAD_JAVA_OPTS:-}"
flags=(-Xms256m -Xmx3g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "${more[@]}")

# The class path has none of the product's jars, and is the same for every measured version.
jars=("$here"/dev/bench/target/starling-bench-*.jar "$tree"/lib/{netty,jctools,picocli,HdrHistogram,jackson-core}-*.jar)
if [ ! -f "${jars[0]}" ] || [ ! -x "$tree/runtime/bin/java" ]; then
  echo "build first: ./mvnw -B package -DskipTests -P-minimal" >&2
  exit 2
fi
exec "$tree/runtime/bin/java" "${flags[@]}" -cp "$(IFS=:; echo "${jars[*]}")" io.starling.bench.load.LoadGenerator "$@"
