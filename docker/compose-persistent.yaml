# Three nodes on one machine, whose data survives `docker compose down`. See docs/install.md.
#
#   docker compose -f docker/compose-persistent.yaml up -d                        the nodes, on ports 18080, 18180 and 18280
#   docker compose -f docker/compose-persistent.yaml --profile monitoring up -d   with Prometheus on 9090 and Grafana on 3000
#   docker compose -f docker/compose-persistent.yaml --profile examples up -d     with services in JavaScript and Python
#
# Each node is a service of its own, because all replicas of a service would share its named volumes.
# Only programs on this machine can connect, and they have full access. To secure the realm, see docs/security.md.
name: starling-persistent

x-node: &node
  image: ${STARLING_IMAGE:-starling}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # The nodes, Prometheus and the examples find all nodes under this name.
  networks: {default: {aliases: [node]}}
  environment:
    # The default is safe only on this file's private network. To create a secret: openssl rand -hex 32
    STARLING__CLUSTER__SECRET: ${STARLING_CLUSTER_SECRET:-for-the-network-of-this-file-only}
    # A stopping node sends its clients to the other nodes gradually.
    STARLING_SUPERVISOR: compose
    # The name "node" resolves only to running containers, so empty nodes wait until there are this many.
    STARLING__NODE__BOOTSTRAP_NODES: "3"
    # A stopped node gets its volume back, so its data need not move.
    STARLING__NODE__HAND_OVER_ON_STOP: 0s
    STARLING__STORE__BACKUPS: /var/backups/starling
  configs: [{source: node, target: /etc/starling/starling.yaml}]
  restart: unless-stopped
  stop_grace_period: 75s

services:
  node1:
    <<: *node
    hostname: node1
    ports: ["127.0.0.1:18080:18080"]
    volumes: ["node1:/data", "backups:/var/backups/starling"]

  node2:
    <<: *node
    hostname: node2
    ports: ["127.0.0.1:18180:18080"]
    volumes: ["node2:/data", "backups:/var/backups/starling"]

  node3:
    <<: *node
    hostname: node3
    ports: ["127.0.0.1:18280:18080"]
    volumes: ["node3:/data", "backups:/var/backups/starling"]

  prometheus:
    extends: {file: compose.yaml, service: prometheus}

  grafana:
    extends: {file: compose.yaml, service: grafana}

  time-in-javascript:
    extends: {file: compose.yaml, service: time-in-javascript}

  clock-in-python:
    extends: {file: compose.yaml, service: clock-in-python}

configs:
  node: {file: ./compose-node.yaml}

volumes:
  node1:
  node2:
  node3:
  backups:
