# yaml-language-server: $schema=../schemas/config.json
# Configuration of a Starling node. Everything below is the default, so that each line may be
# removed; only realms have to be added. docs/configuration.md tells what each key means.
#
#   starling config check conf/starling.yaml     says whether the file is right
#   starling start --config conf/starling.yaml   starts with it
#   starling config show                         shows all values and where they come from
#
# A variable of the environment overrides a key of this file, and --set overrides both:
#
#   STARLING__LISTENERS__ADMIN_HTTP__BIND=127.0.0.1:9000
#   --set listeners.admin-http.bind=127.0.0.1:9000

# The version of this file's format. A node refuses a newer version than it knows.
# version: 1

node:
  # The name of this node in logs, metrics and the admin API; in a cluster by default the host's.
  name: starling
  # What the node keeps on disk. Relative paths start at the working directory.
  data-dir: data
  # Identifies the pod or machine. A node that has left its cluster joins again once it changes: docs/recovery.md.
  # instance: i-0abc123
  # The id of a removed member that joins again with its data: docs/recovery.md.
  # rejoin: 5e21c7a4-90b3-4c1e-8f6d-2a7b9c0d1e3f
  # true lets an empty node start a cluster without the others in cluster.join; false never lets it.
  # bootstrap: false
  # How many empty nodes must be linked to start a cluster.
  bootstrap-nodes: 1
  # How long a stopping node may take to copy its data to other nodes; 0s to copy nothing.
  hand-over-on-stop: 0s
  # How long a cluster node's disk can stall before the node exits; 0s to keep it running.
  exit-on-disk-stall: 30s

# The realms that clients can join. Without one no client gets in.
# realms:
#   - uri: com.example.realm
#     description: The shop
#     conformance: lenient             # or strict: presets the next two
#     request_ids: lenient
#     role_check: lenient
#     uri_strictness: loose            # or strict
#     disclosure: negotiated           # or always, never
#     compatibility: none              # or crossbar, bondy: see docs/migration.md
#     relay_custom_attributes: []      # for example [_trace_id, x_tenant]
#     call_timeout_maximum: off        # or a duration
#     trust_levels_by_authid: {}       # for example {alice: 5}
#     trust_levels_by_authrole: {}     # for example {staff: 2}
#     deduplicate_by_transaction_hash: false
#     circuit_breakers: []             # for example [{uri: com.shop., match: prefix, failures: 5,
#                                      #   open_time: 10s, min_timeout: 1s}]
#     event_history: []                # for example
#       - uri: com.example.log
#         match: prefix                # or exact, wildcard
#         events: 10000
#         size: 16MiB
#         time: off                    # for example 1d
#         durable: false               # or true: on disk, see docs/durable-events.md
#         copies: 2                    # on how many nodes then
#         copies_missing: accept       # or refuse: no publications while too few nodes are there
#         full: drop_oldest            # or refuse: no publications while consumers are too far behind
#         zone_replication: sync       # or strict, async: whether PUBLISHED waits for another zone
#     is_prototype: false              # or true: others inherit from it
#     prototype_uri: com.example.base  # the prototype to inherit from; none by default
#     is_sso_realm: false              # or true: keeps passwords and keys for other realms
#     sso_realm_uri: com.example.sso   # the realm that keeps them; none by default
#     allow_connections: true
#     security_enabled: true           # false: everybody is anonymous and may do everything
#     authmethods: [anonymous, password, wampcra, ticket]
#     oauth2_issuers: []               # for example [{issuer: https://login.example.com, audiences: [starling]}]
#     oauth2_close_on_expiry: true
#     ticket_close_on_expiry: true     # false: a session outlives the ticket that it has logged in with
#     dynamic_authenticator:           # a procedure of a client decides on logins; none by default
#       procedure: com.example.login
#       realm: com.example.auth        # where it is registered; the realm itself by default
#       authmethods: [ticket, password]
#       timeout: 5s
#     dynamic_authorizer:              # a procedure decides on what is not granted; none by default
#       procedure: com.example.authorize
#       realm: com.example.auth        # where it is registered; the realm itself by default
#       timeout: 5s
#     dynamic_authorizers: null        # instead of it, for example [{roles: [staff], procedure: com.example.authorize}]
#     grant_precedence: deny           # or most_specific: a narrow grant overrides a wider denial
#     binding_denials: true            # false: choosing a role removes the other groups' denials
#     limits: {}                       # for example {message_rate_per_user: 1000}
#     groups: []                       # for example [{name: staff}]
#     users: []                        # for example [{username: ann, password: "...", groups: [staff]}]
#     sources: []                      # for example [{usernames: all, authmethod: wampcra, cidr: 10.0.0.0/8}]
#     grants: []                       # for example [{permissions: [wamp.call], roles: [staff], uri: "*"}]
#     consumers: []                    # documents that are loaded at each start: docs/documents.md
#     apis: []
#     tools: []
#     policies: []
#     postgres_outboxes: []
#     unresolved: []                   # names that nobody has; starling export writes them after a split

# How clients prove who they are: docs/logins.md and the pages that it names.
security:
  # A file with more realms, as Bondy's security_config.json, joined to those above at each start.
  # realms-file: conf/security_config.json
  # The realm whose administrators administer all realms. It need not be defined.
  master-realm: starling.master
  # Whether administrative calls are written to the audit log, in the folder audit of the data, and
  # the size at which its next file is begun.
  audit: true
  audit-file-size: 64MiB
  # How long its lines are kept at least, such as 400d; off is for ever.
  audit-keep: off
  # What becomes of changes that cannot be written there: continue or refuse.
  audit-failure: continue
  # Whether the method ticket takes the user's password.
  password-as-ticket: true
  # Whether scram as Autobahn and Crossbar.io have it is a method, beside wamp-scram.
  autobahn-scram: false
  # What guessing a password costs, for passwords that are written in clear.
  pbkdf-iterations: 100000
  # argon2id or pbkdf2: for the method wamp-scram.
  scram-kdf: argon2id
  argon-iterations: 2
  argon-memory: 19MiB
  password-length-minimum: 6
  # Threads that check passwords (0: half of the processors), and logins that wait for them in any
  # case.
  hashing-threads: 0
  hashing-queue: 200
  # The same for the signatures of tickets and tokens.
  signature-queue: 1000
  # Memory within which more logins wait.
  waiting-size: 0                      # a 32nd of the heap
  # Replaces stored passwords that are weaker than these settings when a client sends the password.
  upgrade-passwords: true
  # Refused logins that `starling why login` lists for this node.
  refused-logins-kept: 256
  # After so many failed logins more are refused, for first, twice that, ... up to longest.
  lockout:
    failures-per-user-and-address: 10
    failures-per-user: 100             # from all addresses; not where the user has logged in before
    failures-per-address: 50           # whoever it tries to be
    first: 1s
    longest: 15m
    forget: 1h
    entries: 50000
    trusted-addresses: [127.0.0.0/8, "::1/128"]
  # How far the clocks of those who sign tokens may be apart from this one.
  clock-leeway: 30s
  # Tickets, which users issue for themselves.
  ticket:
    expiry-time: 30d
    max-expiry-time: 30d
    # Who has logged in by one of these may issue them; by default all but anonymous.
    # authmethods: [wampcra, cryptosign]
    per-user: 100
  # Tokens of other issuers, which realms name in oauth2_issuers.
  oauth2:
    allow-http: false
    # Who may vouch for their web servers; by default those whom Java trusts.
    # trust: conf/authorities.pem
    timeout: 5s
    refresh: 15m
    refresh-pause: 10s
    keep: 1d
    attempts: 64

# Where clients connect. These four exist under these names; what is written here is laid over
# them. To close one, set enabled: false. Further ones can be added under other names.
listeners:
  # WebSocket and HTTP.
  http:
    type: http
    enabled: true
    # One address or a list of them. 0.0.0.0:18080 lets other machines in.
    bind: 127.0.0.1:18080
    path: /ws
    # More paths for WebSockets; "*" for all.
    extra-paths: []
    # The realm that checks logins whose HELLO names none.
    # default-realm: com.example
    # HTTP headers that dynamic authenticators get, for example [cookie].
    login-headers: []
    # Only these realms can be joined here; empty for all.
    realms: []
    # Web pages that may connect; without it, those of others have to prove who logs in.
    # origins: [https://example.com]
    # WAMP over plain HTTP requests, for networks that break WebSocket.
    long-poll:
      enabled: true
      path: /wamp/longpoll
      receive-timeout: 10s
      idle-timeout: 30s
      transports: 10000
    # The same with server-sent events for what the client receives.
    sse:
      enabled: true
      path: /wamp/sse
      keep-alive: 20s
      idle-timeout: 30s
      replay: 64KiB
      transports: 10000
    # HTTP/2 on the same port, with WebSockets on its streams.
    http2:
      enabled: true
      streams: 100
    compression: true
    batched: true
    serializers: [json, msgpack, cbor]
    # Proxies that may tell the client's address, for example [10.0.0.0/8].
    trusted-proxies: []
    # Say which header they write: forwarded or x-forwarded-for. The other one is the client's own.
    # forwarded-header: x-forwarded-for
    # required when they speak the PROXY protocol.
    proxy-protocol: off
    # MQTT over WebSocket.
    # mqtt: { realm: realm1, path: /mqtt}

  admin-http:
    type: admin-http
    bind: 127.0.0.1:18081

  raw-tcp:
    type: raw-tcp
    bind: 127.0.0.1:18082

  # Raw sockets over a Unix socket: opened as soon as bind has a path.
  raw-unix:
    type: raw-unix
    bind: []                           # for example ./starling.sock
    socket-mode: "0660"

  # MQTT; see docs/mqtt.md. A listener with another name needs type: mqtt.
  # mqtt:
  #   bind: 127.0.0.1:1883
  #   realm: realm1

  # HTTPS and WSS. The names https (port 18083), admin-https (18084) and raw-tls (18085) know their
  # type and their port.
  # https:
  #   bind: 0.0.0.0:18083
  #   tls:
  #     certificate: tls/certificate.pem
  #     key: tls/key.pem
  #     key-password: {file: tls/key-password}
  #     client-auth: none              # or optional, required
  #     trust: tls/client-authorities.pem
  #     revocation-list: tls/revoked.crl
  #     versions: [TLSv1.3, TLSv1.2]
  #     reload-interval: 1m            # or off
  #     engine: openssl                # fastest; the default, jdk, also has tls-exporter and runs outside Linux
  #     development-certificate: false # true makes a certificate; leave certificate and key out

  # For other nodes: exists as soon as cluster has a name, and is encrypted by itself.
  # cluster:
  #   type: cluster
  #   bind: 0.0.0.0:18086

# Secrets that documents refer to as {secret: NAME}: docs/documents.md.
secrets: {}
#  centre-login:
#    file: /run/secrets/centre-login
#  billing-token:
#    env: BILLING_TOKEN
#    realms: [com.shop]

# How the node keeps realms and all that belongs to them: docs/backups.md.
store:
  # What a node does whose store is damaged: refuse to start, or cut-off what was written later.
  on-damage: refuse
  # How much the log may grow until all is written anew in one file.
  checkpoint-size: 64MiB
  # Keys that encrypt what is kept, on each line the Base64 of 32 random bytes; none by default.
  # keys: {file: /etc/starling/store-keys}
  # Folder that backups are written to; by default backups in the data directory.
  # backups: /var/backups/starling
  # Backups that the cluster creates by itself. They require the key backups.
  backup-schedule:
    # Time between backups, such as 24h; 0s for none.
    every: 0s
    # A daily backup starts this long after midnight UTC.
    offset: 0s
    # Number of complete backups to keep.
    keep: 7
    # Age of the newest complete backup that raises an alarm; by default twice the time between backups.
    # max-age: 48h

# Which other nodes this one works with: docs/cluster.md. Without a name it is alone.
cluster:
  # name: prod
  # What the nodes prove to each other to know: the same on all, at least 16 characters.
  # secret: {file: /etc/starling/cluster-secret}
  # Where others may be; the node's own address does no harm.
  join: []                             # for example [node-1.example.com, node-2.example.com]
  # Where others reach this node; by default the address that its connections come from.
  # advertise: node-1.example.com:18086
  # The availability zone or rack of this node. Replicas of durable events go to other zones.
  # zone: eu-west-1a
  # How long a node that starts waits for the others before it lets clients in.
  wait: 10s
  # How many nodes have a change of realms, users or rights on disk when it is answered.
  acknowledge: 2
  # Certificates of an authority of your own, instead of those that the nodes make themselves.
  # tls:
  #   certificate: tls/node.pem
  #   key: tls/node-key.pem
  #   ca: tls/cluster-authority.pem
  # Compresses the calls and events for nodes in other zones. It needs a zone.
  compression: false
  # What one realm may queue on each connection to another node, and how long that node may be silent.
  link:
    queue: 16MiB
    silence: 2s
    handshake-timeout: 5s
    tunnels: 64                        # links carried for nodes that cannot connect to each other
    ring-threshold: 16                 # with more other nodes, up to 8 neighbors stay connected
    idle-timeout: 30s                  # above that size, unused connections close after this time

# What one client, and all together, may take.
limits:
  message-size: 4MiB
  hello-size: 64KiB                    # of a message before a login
  # Memory for messages of which only a part has come, and how long they may not go on.
  unfinished-size: 0                   # a quarter of the heap
  unfinished-timeout: 1m
  nesting: 512
  uri-length: 1024
  # From outbound-soft on a session is a slow receiver; at outbound-hard even a result closes it.
  outbound-soft: 8MiB
  outbound-hard: 16MiB
  # Memory for what is queued for all clients that do not keep up; above it the slowest are disconnected.
  outbound-size: 0                     # a quarter of the heap
  # What happens to events for a slow receiver: drop, pause or close.
  slow-receiver: drop
  pending-calls: 100000
  pending-invocations: 0               # of all its registrations; further calls go to others
  registrations-per-session: 10000
  subscriptions-per-session: 100000
  # Memory for subscriptions, registrations and open calls of all sessions.
  routing-size: 0                      # a quarter of the heap
  # Memory for what the node has read of HTTP requests, their answers and administrative calls, such
  # as the objects of a JSON body: of all together, and of one.
  values-size: 0                       # a quarter of the heap
  values-per-request: 0                # an eighth of the heap
  # Memory for data that the node holds outside sessions, such as in-memory histories and the events
  # that consumers and bridges have read. One realm can use up to half of it.
  memory-budget: 0                     # three eighths of the heap
  # Memory for documents of realms that are uploaded in parts.
  upload-size: 0                       # a sixteenth of the heap
  # Messages a second that a trace has from each node, and how long it may last.
  trace-rate: 200
  trace-time: 10m
  traces-per-realm: 16                 # per user in the master realm
  # Memory for the users, grants, tickets and documents of one realm, and of all realms together.
  store-per-realm: 0                   # a quarter of the heap
  store-size: 0                        # three eighths of the heap
  # Event histories in one realm, and in all realms together.
  histories-per-realm: 1000
  histories: 10000
  # Percent of the heap in use from which on new sessions are refused, then publishers slowed, and
  # then the heaviest sessions closed.
  memory-short: 80
  # Messages and bytes of payload in a second, and numbers of what is there at a time; 0 for no
  # limit. A realm can have others: docs/limits.md.
  message-rate-per-session: 0
  message-rate-per-user: 0
  message-rate-per-realm: 0
  message-rate-per-address: 0
  byte-rate-per-session: 0
  byte-rate-per-user: 0
  byte-rate-per-realm: 0
  byte-rate-per-address: 0
  rate-burst: 1s
  on-rate-limit: error                # or delay: their sender is not read from for a while
  flood-factor: 10                     # times a rate end the session
  payload-size: 0                      # as large as a message
  description-size: 64KiB              # of one procedure, in memory
  sessions-per-address: 0
  sessions-per-user: 0
  sessions-per-realm: 0
  registrations-per-address: 0
  registrations-per-user: 0
  registrations-per-realm: 0
  subscriptions-per-address: 0
  subscriptions-per-user: 0
  subscriptions-per-realm: 0
  pending-calls-per-address: 0
  pending-calls-per-user: 0
  pending-calls-per-realm: 0
  # In each realm.
  retained-events: 100000
  retained-size: 64MiB
  retained-time: off
  retained-replay: 10000               # for one SUBSCRIBE to a pattern
  history-answer: 10000                # for one call
  testaments-per-session: 100
  testament-size: 1MiB
  publication-names: 1000000           # by which a realm recognises repetitions (x_id)
  bridge-id-time: 30d                  # how long the deduplication ids of bridges are kept
  hello-timeout: 10s
  tls-handshake-timeout: 10s
  goodbye-timeout: 5s
  ping-interval: 30s
  ping-missed: 2
  idle-timeout: off
  http-idle-timeout: 11m               # between requests: longer than a load balancer's
  # How long a session waits for a client that asked to come back; what is kept for it meanwhile.
  resume-timeout: 30s
  resume-buffer: 1MiB                  # of one session
  # In each realm.
  detached-sessions: 10000
  detached-size: 256MiB
  connections-per-address: 10000
  http-transports-per-address: 1000    # long-poll and server-sent events
  connections: 0                       # as many as the process may open
  accept-rate: 10000
  mailbox: 64MiB
  drain-timeout: 4s
  drain-rate: 0                        # clients per second that a stopping node sends to other nodes
  drain-goodbye: false                 # true: many clients do not come back by themselves

transport:
  loops: 0                             # all processors but one
  io: auto                             # or epoll, io_uring, nio
  allocator: pooled                    # or adaptive

# Where HTTP requests may go, and how they get there: docs/connectors.md#outbound-requests.
outbound:
  allow: []                            # private networks, like [10.0.0.0/8]
  allow-hosts: []                      # like [svc.cluster.local]
  restrict-issuers: false
  # proxy: http://proxy.example.com:3128
  # no-proxy: .example.com,10.0.0.0/8
  # trust: authorities.pem

log:
  level: info
  format: text                         # or json
  output: stderr                       # or stdout
  levels: {}                           # for example {io.netty: warn}
  slow-calls: off                      # like 500ms: a line for each call that takes longer
  access: false                        # true: a line for each request to the gateway

metrics:
  enabled: true
  require-login: false                 # true: only for administrators and observers
  procedures: []                       # with their own metrics, like [{uri: com.shop., match: prefix}]

events:                                # of topics with durable: true, see docs/durable-events.md
  queue-size: 64MiB                    # memory for events that wait for the disk
  space-left: 256MiB                   # free space below which publications are refused
  repair-rate: 128MiB                  # sent per second to rebuild lost replicas

consumers:                             # who are called with events, see docs/consumers.md
  per-realm: 10000
  per-user: 1000                       # created by one user in a realm
  late-after: 5m                       # an event that waits longer raises an alarm

gateway:
  specifications: []                   # files with APIs, see docs/gateway.md
  users: 100000                        # served at once
  login-life: 5m                       # then credentials are checked again
  body-size: 32MiB                     # of one request
  oauth2:
    access-token: 15m
    refresh-token: 30d
    logins-per-user: 1000              # that can be renewed
  forward:
    allow: []                          # networks besides public addresses, like 10.1.0.0/16
    # answer-size: 32MiB               # that a specification reads or changes
  files: []                            # like {path: /web, directory: /srv/web, default-file: index.html}

agents:
  path: /mcp                           # followed by a realm; "" serves no AI agents
  undescribed: []                      # like [com.shop.]: these are tools without a description
  call-timeout: 5m
  page-size: 1000                      # tools in one part of a list
  sessions: 100000                     # of agents with older versions of the protocol
  session-idle: 1d                     # time after which an unused one of these ends
  capabilities-size: 4KiB              # what a client may say that it can do
  watched: 10000                       # resources of a client
  watched-size: 0                      # memory for their URIs; 0: an eighth of the heap
  kept-size: 64MiB                     # of their events, for clients that lose a stream
  check-size: 128MiB                   # what it may take to check arguments against a schema
  servers: {}                          # whose tools are procedures, see docs/agents.md; like
                                       #   weather:
                                       #     url: https://weather.example.com/mcp
                                       #     realm: com.shop
                                       #     prefix: mcp.weather.
                                       #     token: {file: weather-token}
                                       #     headers: {X-Api-Key: {file: weather-key}}
                                       #     ca: authority.pem
                                       #     connect-timeout: 10s
                                       #     call-timeout: 5m
                                       #     refresh: 1m
                                       #     calls: 1000
                                       #     tools: 10000

kafka:
  clients: {}                          # see docs/kafka.md; like
                                       #   default:
                                       #     brokers: ["kafka1:9093"]
                                       #     tls: { ca: ca.pem, certificate: node.pem, key: node.key}
                                       #     login: { mechanism: scram-sha-512, username: starling, password: {file: secret}}
                                       #       # or mechanism: oauthbearer, with token-url: https://login.example.com/token, scope: kafka
                                       #     properties: {compression.type: lz4}
                                       #     spool-size: 1GiB
                                       #     spool-full: refuse   # or drop-oldest
  topics: {}                           # like {orders: shop.orders}, for rules
  rules: []                            # files with rules

# HTTP endpoints that are compatible with Crossbar.io: docs/migration.md#crossbarios-http-bridge.
http-bridge:
  endpoints: []                        # like {type: caller, path: /call, realm: shop, role: website, listeners: [internal]}
#   - {type: webhook, path: /hook, realm: shop, role: website, public: true, topic: shop.hook, success-response: OK, error-response: NOT OK}
#   - {type: publisher, path: /publish, realm: shop, role: website, key: site, secret: {file: site.key}, timestamp-tolerance: 5m, require-tls: true, require-ip: [10.0.0.0/8]}

# The GraphQL gateway: docs/graphql.md.
graphql:
  path: /graphql                       # the realm is appended
  aliases: []                          # further paths, like /api=shop
  request-size: 1MiB
  depth: 20
  fields: 1000
  calls: 100                           # for one request or event
  subscriptions: 100                   # on one WebSocket
  call-timeout: 30s

# HTTP services as procedures, and webhooks: docs/connectors.md.
connectors:
  per-realm: 1000
  size-per-realm: 0                    # 0: a sixteenth of the heap

bridges:
  files: []                            # files with bridges to other clusters, see docs/edge.md
  backlog: 16MiB                       # events that wait for a slow line, for each entry of topics
  ping-interval: 10s                   # time without an answer before a ping
  ping-timeout: 5s                     # time without progress after the ping before a reconnect

# Traces for a collector of OpenTelemetry: docs/monitoring.md.
telemetry:
  # otlp: http://127.0.0.1:4318
  headers: {}                          # like {X-Api-Key: {file: key}}
  # The share of those that begin at this node.
  sample: 0.01

postgres:
  connections: {}                      # see docs/postgres.md; like
                                       #   default:
                                       #     url: "postgresql://starling@db1/shop"
                                       #     password: {file: secret}
                                       #     tls: { ca: ca.pem, certificate: node.pem, key: node.key}
                                       #     poll-interval: 50ms
                                       #     max-age: 1m

mqtt-bridge:
  connections: {}                      # see docs/mqtt-bridge.md; like
                                       #   default:
                                       #     urls: ["mqtts://broker.example.com"]
                                       #     rate: 100
                                       #     login: { username: starling, password: {file: secret}}
                                       #     tls: { ca: ca.pem, certificate: node.pem, key: node.key}
  rules: []
  buffer: 16MiB

rabbitmq:
  connections: {}                      # see docs/rabbitmq.md; like
                                       #   default:
                                       #     urls: ["amqps://rabbit1/shop"]
                                       #     login: { username: starling, password: {file: secret}}
                                       #     tls: { ca: ca.pem, certificate: node.pem, key: node.key}
  rules: []
  buffer: 16MiB

# Browser logins. Providers are documents: starling openid load.
openid:
  providers-per-realm: 8
  logins-per-user: 20
  remember:
    realms: []
    listeners: []
    lifetime: 7d
    origins: []

# Limits for call policies.
policies:
  per-realm: 1000

# Contracts.
contracts:
  # Memory for validating one message.
  check-size: 32MiB

# Limits for tasks.
tasks:
  realm-size: 1GiB
  payload-size: 1MiB
  output-size: 8MiB
  space-left: 256MiB

# Limits for presence.
presence:
  state-size: 1KiB
  rooms-per-session: 100
  sessions-per-user: 32
  room-size: 20000
  batch-interval: 100ms

# Limits for MQTT clients.
mqtt:
  receive-maximum: 1024
  send-maximum: 1024
  topic-aliases: 64
  max-keep-alive: off
  backpressure-timeout: 10s
  call-timeout: 60s
  wide-subscriptions: filter
  sessions:
    max-expiry: 30d
    queue-size: 64MiB
    realm-size: 1GiB
    node-size: 2GiB
    overflow: drop
    min-replicas: 2
    replicas: 3
    group-window: 64
    group-order: none
