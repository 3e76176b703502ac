# yaml-language-server: $schema=../distribution/target/starling/schemas/config.json
# The configuration of each node of compose.yaml and compose-persistent.yaml.
node:
  # A container that --scale removes does not get its volume back.
  hand-over-on-stop: 10m
cluster:
  name: compose
  join: [node]
realms:
  - uri: realm1
    security_enabled: false
listeners:
  http:
    # Of web pages, only those of this machine may connect.
    origins: ["http://localhost", "http://localhost:3000", "http://localhost:5173", "http://localhost:8080"]
