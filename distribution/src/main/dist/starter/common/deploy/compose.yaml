# Three nodes, two copies of the service and a TLS proxy, on one machine. Start them with deploy/up.sh. # @NO_ACCOUNTS@
# Three nodes, two copies of the service, the account server and a TLS proxy. Start them with deploy/up.sh. # @ACCOUNTS@
x-node: &node
  image: ${STARLING_IMAGE:-starling}
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment:
    STARLING__CLUSTER__SECRET: ${CLUSTER_SECRET:?}
    STARLING__STORE__KEYS: ${STORE_KEYS:?}
    STARLING__LISTENERS__HTTP__ORIGINS: https://${DOMAIN:?}
    STARLING__POSTGRES__CONNECTIONS__DEFAULT__URL: ${CONTAINER_DATABASE_URL:?} # @POSTGRES@
    STARLING_AUTHID: # The login of commands, from .env.
    STARLING_SECRET_FILE:
  secrets:
    - admin
    - database-authority # @POSTGRES@
  configs: [{source: node, target: /etc/starling/starling.yaml}]
  labels: {checksum: "${NODE_CHECKSUM:-}"}
  restart: unless-stopped
  stop_grace_period: 30s

services:
  node1:
    <<: *node
    hostname: node1
    volumes: ["node1:/data", "backups:/var/backups/starling"]
    ports: ["127.0.0.1:18081:18081"] # The console, only for this machine.
  node2:
    <<: *node
    hostname: node2
    volumes: ["node2:/data", "backups:/var/backups/starling"]
  node3:
    <<: *node
    hostname: node3
    volumes: ["node3:/data", "backups:/var/backups/starling"]

  service:
    build: {context: .., dockerfile: deploy/service.Dockerfile}
    scale: 2
    environment:
      APP_URL: ws://node1:18080/ws,ws://node2:18080/ws,ws://node3:18080/ws
      APP_PASSWORD: ${SERVICE_PASSWORD:?}
      DATABASE_URL: ${CONTAINER_DATABASE_URL:?} # @POSTGRES@
    secrets: [database-authority] # @POSTGRES@
    labels: {checksum: "${AUTHORITY_CHECKSUM:-}"} # @POSTGRES@
    restart: unless-stopped

  accounts: # One copy, because it counts each address's requests in memory. # @ACCOUNTS@
    build: {context: .., dockerfile: deploy/accounts.Dockerfile} # @ACCOUNTS@
    environment: # @ACCOUNTS@
      APP_URL: ws://node1:18080/ws,ws://node2:18080/ws,ws://node3:18080/ws # @ACCOUNTS@
      ACCOUNTS_SECRET: ${ACCOUNTS_SECRET:?} # @ACCOUNTS@
      BETTER_AUTH_SECRET: ${BETTER_AUTH_SECRET:?} # @ACCOUNTS@
      BETTER_AUTH_URL: https://${DOMAIN:?} # @ACCOUNTS@
      DATABASE_URL: ${CONTAINER_DATABASE_URL:?} # @ACCOUNTS@
      MAIL_FROM: ${MAIL_FROM:?} # @ACCOUNTS@
      SMTP_URL: ${SMTP_URL:?} # @ACCOUNTS@
      TRUSTED_PROXIES: ${TRUSTED_PROXIES:-} # @ACCOUNTS@
    secrets: [database-authority] # @ACCOUNTS@
    labels: {checksum: "${AUTHORITY_CHECKSUM:-}"} # @ACCOUNTS@
    restart: unless-stopped # @ACCOUNTS@
 # @ACCOUNTS@
  proxy:
    build: {context: .., dockerfile: deploy/proxy.Dockerfile}
    environment: {DOMAIN: "${DOMAIN:?}"} # @NO_ACCOUNTS@
    environment: {DOMAIN: "${DOMAIN:?}", TRUSTED_PROXIES: "${TRUSTED_PROXIES:-}"} # @ACCOUNTS@
    ports: ["80:80", "443:443"]
    volumes: ["certificates:/data"]
    restart: unless-stopped

configs:
  node: {file: ./node.yaml}

secrets:
  admin: {file: ./secrets/admin}
  database-authority: {file: ./secrets/database-authority} # @POSTGRES@

volumes:
  node1:
  node2:
  node3:
  backups:
  certificates:
