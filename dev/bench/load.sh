#!/usr/bin/env bash
# Runs the load generator once, and prints its result as one line of JSON.
#
#   dev/run load rpc|pubsub|connect|churn|crowd --url URL [--pid PID] [OPTIONS]
#   dev/run load help [SCENARIO]
#
# LOAD_JAVA_OPTS  further JVM options
# WAMPLOAD_JAR    the executable jar of another generator to run instead
set -euo pipefail
here=$(cd "$(dirname "$0")/../.." && pwd)
tree=$here/distribution/target/starling
read -ra more <<< "${LOAD_JAVA_OPTS:-}"
flags=(-Xms256m -Xmx3g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "${more[@]}")
[ -z "${WAMPLOAD_JAR:-}" ] || exec "${STARLING_HOME:-$tree}/runtime/bin/java" "${flags[@]}" -jar "$WAMPLOAD_JAR" "$@"

# The class path has none of the product's jars, and is the same for every measured version.
jars=("$here"/dev/bench/target/starling-bench-*.jar "$tree"/lib/{netty,jctools,picocli,HdrHistogram,jackson-core}-*.jar)
if [ ! -f "${jars[0]}" ] || [ ! -x "$tree/runtime/bin/java" ]; then
  echo "build first: ./mvnw -B package -DskipTests -P-minimal" >&2
  exit 2
fi
exec "$tree/runtime/bin/java" "${flags[@]}" -cp "$(IFS=:; echo "${jars[*]}")" io.starling.bench.load.LoadGenerator "$@"
