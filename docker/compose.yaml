# A temporary cluster on one machine: three nodes that find each other by the name of their service.
# After `docker compose down`, it starts empty, and a node gets another port each time it starts.
# To keep the data and the ports, use compose-persistent.yaml; see docs/install.md.
#
#   docker compose -f docker/compose.yaml up -d                         the nodes, on ports 18080 to 18089 of this machine
#   docker compose -f docker/compose.yaml ps                            their current ports
#   docker compose -f docker/compose.yaml up -d --scale node=5          more nodes
#   docker compose -f docker/compose.yaml --profile monitoring up -d    with Prometheus on 9090 and Grafana on 3000
#   docker compose -f docker/compose.yaml --profile examples up -d      with services in JavaScript and Python
#   docker compose -f docker/compose.yaml up -d kafka-records           three nodes that are joined to Kafka: docs/kafka.md
#
# Only programs on this machine can connect, and they may do anything: docs/security.md tells how to close the realm.
name: starling

services:
  node:
    image: ${STARLING_IMAGE:-starling}
    build: {context: .., dockerfile: docker/Dockerfile}
    scale: 3
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ports: ["127.0.0.1:18080-18089:18080"]
    environment:
      # What the nodes prove to each other to know. Their network is their own here; elsewhere make one: openssl rand -hex 32
      STARLING__CLUSTER__SECRET: ${STARLING_CLUSTER_SECRET:-for-the-network-of-this-file-only}
      # A stopping node sends its clients to the other nodes gradually.
      STARLING_SUPERVISOR: compose
    volumes: ["./compose-node.yaml:/etc/starling/starling.yaml:ro"]
    restart: unless-stopped
    stop_grace_period: 12m

  prometheus:
    image: prom/prometheus
    profiles: [monitoring]
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./monitoring:/etc/prometheus:ro"]

  grafana:
    image: grafana/grafana
    profiles: [monitoring]
    ports: ["127.0.0.1:3000:3000"]
    environment: {GF_AUTH_ANONYMOUS_ENABLED: "true", GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer}
    volumes:
      - "./monitoring/grafana:/etc/grafana/provisioning:ro"
      - "./monitoring/dashboards:/var/lib/grafana/dashboards:ro"

  time-in-javascript:
    image: node:24-slim
    profiles: [examples]
    working_dir: /tmp
    command: sh -c "cp /examples/time.mjs . && npm install --no-audit --no-fund autobahn && exec node time.mjs"
    environment: {STARLING_URL: "ws://node:18080/ws"}
    volumes: ["./examples:/examples:ro"]

  clock-in-python:
    image: python:3.13-slim
    profiles: [examples]
    command: sh -c "pip install --quiet autobahn && exec python /examples/clock.py"
    environment: {STARLING_URL: "ws://node:18080/ws"}
    volumes: ["./examples:/examples:ro"]

  # The same three nodes with a connection to Kafka, in place of those above.
  kafka-node:
    extends: {service: node}
    profiles: [kafka]
    depends_on: [kafka]
    networks: {default: {aliases: [node]}}
    environment:
      STARLING__KAFKA__CLIENTS__DEFAULT__BROKERS: kafka:9092
      STARLING__KAFKA__RULES: /etc/starling/kafka.json
    volumes: ["./compose-kafka.json:/etc/starling/kafka.json:ro"]

  kafka:
    image: apache/kafka
    profiles: [kafka]
    environment:
      CLUSTER_ID: c3RhcmxpbmctY29tcG9zZQ
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"

  # Shows the records that the nodes write.
  kafka-records:
    image: apache/kafka
    profiles: [kafka]
    depends_on: [kafka-node]
    command: /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server kafka:9092 --topic events --from-beginning
    restart: unless-stopped
