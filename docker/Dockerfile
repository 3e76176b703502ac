# The image of a Starling node. With Docker, from the root of the sources:
#
#   docker build -f docker/Dockerfile -t starling .
#
# It has the program, its class cache, the manual, its own Java runtime and the C library, and no shell. docker/build
# makes the same image out of a tree that is built already, without the first stage and without pulling an image.
FROM eclipse-temurin:25-jdk AS root
RUN apt-get update && apt-get install --yes --no-install-recommends binutils unzip
# Node.js with npm makes the console and the manual. The build fails rather than leaves them out.
COPY --from=node:24-slim /usr/local /usr/local
COPY . /source
WORKDIR /source
ENV STARLING_REQUIRE_NPM=true
RUN ./mvnw -B -ntp -Dstarling.class-caches=false -DskipTests -P-minimal package && docker/make-root /image

FROM scratch
COPY --from=root /image /
LABEL org.opencontainers.image.title="Starling" \
      org.opencontainers.image.description="A clustered WAMP v2 router" \
      org.opencontainers.image.licenses="Apache-2.0"
ENV PATH=/usr/bin \
    LC_ALL=C.UTF-8 \
    STARLING_PROFILE=container \
    STARLING_CONFIG=/etc/starling/starling.yaml \
    STARLING_READY_FILE=/data/ready.json
USER 10001:0
VOLUME /data
# The default listeners, their TLS variants, and the usual MQTT ports.
EXPOSE 18080 18081 18082 18083 18084 18085 18086 1883 8883
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=10s --start-period=60s CMD ["starling", "health"]
ENTRYPOINT ["/opt/starling/runtime/bin/java", "@/opt/starling/node.options"]
CMD ["start"]
