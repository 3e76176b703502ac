#!/bin/sh
# Compiles the service and runs it, for `npm start` and `npm test`.
set -eu
cd service
quick_start=-XX:TieredStopAtLevel=1

# Another save ends this script, and must also end its build.
MAVEN_OPTS="$quick_start ${MAVEN_OPTS:-}" mvn --batch-mode --quiet compile dependency:build-classpath \
  -DincludeScope=runtime -Dmdep.outputFile=target/classpath &
trap 'kill $!' TERM
wait $!
[ "${1:-}" != --build-only ] || exit 0

# The port is a free one, because the previous copy can still be finishing its calls.
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" $quick_start -cp "target/classes:$(cat target/classpath)" \
  app.Application --server.address=127.0.0.1 --server.port="${SERVER_PORT:-0}"
