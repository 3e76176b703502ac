// Generated from /openapi.json by AdminDescriptionTest with -Dpage=write. Do not edit.

export interface Results {
  'alarm.history': PastAlarm[]
  'alarm.list': Alarm[]
  'api.check': { warnings: string[] }
  'api.delete': null
  'api.get': ApiView
  'api.info': ApiInfo
  'api.list': ApiView[]
  'api.load': { id: string; warnings: string[] } | { id: string; warnings: string[] }[]
  'api.openapi': { info: { [key: string]: unknown }; openapi: string; paths: { [key: string]: unknown }; [key: string]: unknown }
  'api.status': ApiStatus[]
  'audit.read': AuditEntry[]
  'backup.create': CreatedBackup
  'backup.list': Backup[]
  'backup.restore': Difference[]
  'backup.status': BackupStatus
  'bridge.check': { warnings: string[] }
  'bridge.delete': null
  'bridge.get': BridgeView
  'bridge.list': BridgeView[]
  'bridge.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'bridge.pause': null
  'bridge.resume': null
  'bridge.skip': { skipped: string[] }
  'bridge.status': BridgeStatus[]
  'cluster.configuration': NodeConfiguration[]
  'cluster.diagnostics': { log: string; threads: string; versions: string }
  'cluster.forget': Member
  'cluster.leave': Member
  'cluster.listener.list': Listener[]
  'cluster.members': Member[]
  'cluster.overview': NodeOverview[]
  'cluster.status': Cluster
  'connector.check': { warnings: string[] }
  'connector.delete': null
  'connector.get': ConnectorView
  'connector.list': ConnectorView[]
  'connector.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'connector.pause': null
  'connector.resume': null
  'connector.reveal_keys': string[]
  'connector.status': ConnectorStatus[]
  'consumer.check': { warnings: string[] }
  'consumer.create': ConsumerView
  'consumer.dead_letter.discard': { discarded: number }
  'consumer.dead_letter.list': DeadLetter[]
  'consumer.dead_letter.replay': { replayed: number }
  'consumer.delete': null
  'consumer.get': ConsumerView
  'consumer.list': ConsumerView[]
  'consumer.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'consumer.pause': null
  'consumer.resume': null
  'consumer.retry': { retrying: number }
  'consumer.seek': ConsumerView
  'consumer.skip': { skipped: number }
  'consumer.status': ConsumerStatus[]
  'contract.check': { warnings: string[] }
  'contract.delete': null
  'contract.export': RealmContract | { asyncapi: string; [key: string]: unknown }
  'contract.get': ContractView
  'contract.list': ContractView[]
  'contract.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'contract.status': ContractStatus[]
  'contract.violation.list': Violation[]
  'data.status': DataStatus
  'doctor': string[]
  'document.kinds': DocumentKind[]
  'grant.create': Grant[] | null
  'grant.list': Grant[]
  'grant.revoke': null
  'graphql.check': { warnings: string[] }
  'graphql.delete': null
  'graphql.get': GraphqlView
  'graphql.init': { schema: string; warnings: string[] }
  'graphql.list': GraphqlView[]
  'graphql.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'graphql.pause': null
  'graphql.resume': null
  'graphql.status': GraphqlStatus[]
  'group.add': Group
  'group.add_group': null
  'group.add_groups': null
  'group.delete': null
  'group.get': Group
  'group.grants': Grant[]
  'group.list': Group[]
  'group.remove_group': null
  'group.remove_groups': null
  'group.update': Group
  'history.clear': number
  'history.delete': null
  'history.erase': Erasure[]
  'history.get': History
  'history.list': History[]
  'history.read': EventPage
  'history.set': HistorySettings
  'kafka.check': { warnings: string[] }
  'kafka.delete': null
  'kafka.get': KafkaView
  'kafka.list': KafkaView[]
  'kafka.load': { id: string; warnings: string[] } | { id: string; warnings: string[] }[]
  'kafka.pause': null
  'kafka.produce': { offset: number; partition: number; topic: string }
  'kafka.resume': null
  'kafka.status': KafkaStatus[]
  'kafka.test': KafkaTestRecord[]
  'key.jwks': { keys: Jwk[] }
  'key.list': SigningKey[]
  'key.revoke': null
  'key.rotate': SigningKey
  'listener.list': ListenerState[]
  'listener.resume': ListenerState[]
  'listener.suspend': ListenerState[]
  'log.levels': { [key: string]: string }
  'log.set_levels': { [key: string]: string }
  'mqtt.group.list': MqttGroup[]
  'mqtt.session.delete': { client_id: string; discarded: number; id: string }
  'mqtt.session.get': MqttSessionDetails
  'mqtt.session.list': MqttSession[]
  'mqtt_bridge.check': { warnings: string[] }
  'mqtt_bridge.delete': null
  'mqtt_bridge.get': MqttBridgeView
  'mqtt_bridge.list': MqttBridgeView[]
  'mqtt_bridge.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'mqtt_bridge.pause': null
  'mqtt_bridge.resume': null
  'mqtt_bridge.status': MqttBridgeStatus[]
  'node.last_hour': Samples
  'node.reload': { rejected?: { [key: string]: string }; restart: string[] }
  'node.status': NodeStatus
  'oauth2.client.add': User
  'oauth2.client.delete': null
  'oauth2.client.get': User
  'oauth2.client.list': User[]
  'oauth2.client.update': User
  'oauth2.resource_owner.add': User
  'oauth2.resource_owner.delete': null
  'oauth2.resource_owner.get': User
  'oauth2.resource_owner.list': User[]
  'oauth2.resource_owner.update': User
  'openid.check': { warnings: string[] }
  'openid.delete': null
  'openid.get': OpenidView
  'openid.list': OpenidView[]
  'openid.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'openid.login.list': BrowserLogin[]
  'openid.login.revoke': number
  'openid.login.revoke_all': number
  'openid.status': OpenidStatus[]
  'ping': string
  'policy.check': { warnings: string[] }
  'policy.delete': null
  'policy.get': PolicyView
  'policy.list': PolicyView[]
  'policy.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'policy.pause': null
  'policy.resume': null
  'policy.status': PolicyStatus[]
  'postgres.check': { warnings: string[] }
  'postgres.delete': null
  'postgres.failed': FailedRow[]
  'postgres.get': PostgresView
  'postgres.list': PostgresView[]
  'postgres.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'postgres.pause': null
  'postgres.resume': null
  'postgres.retry': { retried: number }
  'postgres.status': PostgresStatus[]
  'rabbitmq.check': { warnings: string[] }
  'rabbitmq.delete': null
  'rabbitmq.get': RabbitmqView
  'rabbitmq.list': RabbitmqView[]
  'rabbitmq.load': { name: string; warnings: string[] } | { name: string; warnings: string[] }[]
  'rabbitmq.pause': null
  'rabbitmq.resume': null
  'rabbitmq.status': RabbitmqStatus[]
  'rbac.authorize': boolean
  'rbac.explain': Explanation
  'realm.apply': Difference[]
  'realm.create': Realm
  'realm.delete': null
  'realm.diff': Difference[]
  'realm.differences': Difference[]
  'realm.export': RealmDocument | string[] | { [key: string]: unknown }[]
  'realm.get': Realm
  'realm.grants': Grant[]
  'realm.issuer.list': Issuer[]
  'realm.list': Realm[]
  'realm.security.disable': null
  'realm.security.enable': null
  'realm.security.is_enabled': boolean
  'realm.security.status': string
  'realm.task.cancel': Task
  'realm.task.cancel_many': { canceled: number; next: string | null; skipped: { [key: string]: number } }
  'realm.task.delete': { deleted: number }
  'realm.task.delete_many': { deleted: number; next: string | null; skipped: { [key: string]: number } }
  'realm.task.get': Task
  'realm.task.hold': null
  'realm.task.inspect': InspectedTask
  'realm.task.list': TaskPage
  'realm.task.output': TaskOutput
  'realm.task.release': null
  'realm.task.retry': Task
  'realm.task.retry_many': { next: string | null; retried: number; skipped: { [key: string]: number } }
  'realm.task.status': TaskStatus[]
  'realm.update': Realm
  'realm.upload': null
  'registration.callee.list': number[]
  'registration.describe': Description
  'registration.get': Registration
  'registration.list': ListedRegistration[]
  'retained.delete': { deleted: number }
  'retained.read': RetainedEvent[]
  'session.count': number
  'session.denied': string[]
  'session.drain': Session
  'session.get': Session
  'session.inspect': Inspection
  'session.kill': null
  'session.kill_all': number
  'session.kill_by_authid': number[]
  'session.list': ListedSession[]
  'session.self': OwnSession
  'session.subscription.list': { id: number | null; match: string; uri: string }[]
  'source.add': Source
  'source.delete': null
  'source.list': Source[]
  'source.match': Source[]
  'subscription.get': Subscription
  'subscription.list': ListedSubscription[]
  'subscription.subscriber.list': number[]
  'ticket.issue': IssuedTicket
  'ticket.list': Ticket[]
  'ticket.revoke': null
  'ticket.revoke_all': number
  'ticket.verify': Ticket
  'tool.check': { warnings: string[] }
  'tool.delete': null
  'tool.get': ToolView
  'tool.list': ToolView[]
  'tool.load': string[]
  'tool.status': ToolStatus[]
  'top': Top
  'trace': TraceLine[]
  'try.call': Outcome
  'try.publish': Outcome
  'try.subscribe': Outcome | null
  'user.add': User
  'user.add_alias': null
  'user.add_group': null
  'user.add_groups': null
  'user.change_password': null
  'user.delete': null
  'user.disable': null
  'user.enable': null
  'user.get': User
  'user.grants': Grant[]
  'user.is_enabled': boolean
  'user.list': User[]
  'user.remove_alias': null
  'user.remove_group': null
  'user.remove_groups': null
  'user.update': User
  'validation.check': { warnings: string[] }
  'validation.delete': null
  'validation.get': ValidationView
  'validation.list': ValidationView[]
  'validation.load': { uri: string; warnings: string[] } | { uri: string; warnings: string[] }[]
  'validation.status': ValidationStatus[]
  'webhook.add': AddedWebhook
  'webhook.attempts': WebhookAttempt[]
  'webhook.finish_rotation': string[]
  'webhook.remove': null
  'webhook.rotate': string[]
  'webhook.test': WebhookAttempt
  'why.call': Verdict
  'why.dropped': Loss[]
  'why.event': Verdict
  'why.login': RefusedLogin[]
}

export type AddedWebhook = {
  created: string[]
  keys: string[]
  name: string
}

export type Alarm = {
  caused_by?: string
  name: string
  nodes: string[]
  raised_at: number
  severity: string
  subject: string
  summary?: string
  text: string
}

export type ApiDocument = {
  compatibility?: string | null
  confined?: boolean | string | null
  defaults?: ApiDocumentDefaults | string | null
  description?: unknown
  host?: string | null
  id?: string | null
  info?: unknown
  meta?: unknown
  name?: string | null
  realm_uri?: string | null
  refused?: unknown
  security?: { [key: string]: unknown } | string
  status_codes?: { [key: string]: unknown } | string | null
  ts?: unknown
  variables?: { [key: string]: unknown } | string | null
  versions: { [key: string]: ApiDocumentVersions } | string
}

export type ApiDocumentDefaults = {
  accepts?: string[] | string | null
  body_max_bytes?: string | number | null
  connect_timeout?: string | number | null
  headers?: unknown
  provides?: string[] | string | null
  retries?: unknown
  schemes?: string[] | string
  security?: ApiDocumentDefaultsSecurity | string
  timeout?: string | number | null
  [key: string]: unknown
}

export type ApiDocumentDefaultsSecurity = {
  algorithm?: string | null
  encoding?: string | null
  flow?: string | null
  header?: string
  header_name?: string | null
  id_header?: string
  password?: string | { secret: string } | null
  prefix?: string | null
  previous_secret?: string | { secret: string } | null
  provider?: string | null
  revoke_token_path?: string | null
  scheme?: string | null
  secret?: string | { secret: string } | null
  signed?: string | null
  timestamp_header?: string
  timestamp_prefix?: string | null
  token_path?: string | null
  type?: string
  user?: string
  verify_path?: string | null
  [key: string]: unknown
}

export type ApiDocumentVersions = {
  base_path: string
  defaults?: ApiDocumentDefaults | string | null
  info?: unknown
  is_active?: boolean | string
  is_deprecated?: unknown
  languages?: string[] | string | null
  paths: { [key: string]: ApiDocumentVersionsPaths } | string
  pool_size?: unknown
  security?: { [key: string]: unknown } | string
  status_codes?: { [key: string]: unknown } | string | null
  variables?: { [key: string]: unknown } | string | null
}

export type ApiDocumentVersionsPaths = {
  accepts?: string[] | string | null
  defaults?: ApiDocumentDefaults | string | null
  delete?: ApiDocumentVersionsPathsGet | string
  description?: unknown
  get?: ApiDocumentVersionsPathsGet | string
  head?: ApiDocumentVersionsPathsGet | string
  info?: unknown
  is_collection?: unknown
  options?: ApiDocumentVersionsPathsGet | string
  patch?: ApiDocumentVersionsPathsGet | string
  post?: ApiDocumentVersionsPathsGet | string
  provides?: string[] | string | null
  put?: ApiDocumentVersionsPathsGet | string
  schemes?: string[] | string
  security?: ApiDocumentDefaultsSecurity | string
  status_codes?: { [key: string]: unknown } | string | null
  summary?: unknown
  variables?: { [key: string]: unknown } | string | null
}

export type ApiDocumentVersionsPathsGet = {
  action?: ApiDocumentVersionsPathsGetAction | string
  body_max_bytes?: string | number | null
  body_read_bytes?: unknown
  body_read_seconds?: unknown
  description?: unknown
  info?: unknown
  response?: ApiDocumentVersionsPathsGetResponse | string | null
  security?: { [key: string]: unknown } | string
  summary?: unknown
}

export type ApiDocumentVersionsPathsGetAction = {
  args?: unknown
  arguments?: unknown
  arguments_kw?: unknown
  body?: unknown
  connect_timeout?: string | number | null
  cookies?: string | null
  cors?: string | null
  credentials?: string | null
  delay?: string | number | null
  description?: unknown
  headers?: unknown
  host?: string
  http_method?: unknown
  key?: unknown
  kwargs?: unknown
  options?: unknown
  path?: unknown
  procedure?: unknown
  query_string?: unknown
  retries?: unknown
  retry_timeout?: unknown
  timeout?: string | number | null
  topic?: unknown
  type?: string
}

export type ApiDocumentVersionsPathsGetResponse = {
  on_error?: ApiDocumentVersionsPathsGetResponseOnResult | string | null
  on_result?: ApiDocumentVersionsPathsGetResponseOnResult | string | null
}

export type ApiDocumentVersionsPathsGetResponseOnResult = {
  body?: unknown
  headers?: unknown
  status_code?: unknown
  uri?: unknown
}

export type ApiInfo = {
  compatibility?: string | null
  confined?: boolean | string | null
  defaults?: ApiDocumentDefaults | string | null
  description?: unknown
  host?: string | null
  id: string
  inactive?: boolean
  info?: unknown
  meta?: unknown
  name?: string | null
  realm_uri?: string
  refused?: string[]
  security?: { [key: string]: unknown } | string
  status_codes?: { [key: string]: unknown } | string | null
  ts?: unknown
  variables?: { [key: string]: unknown } | string | null
  versions?: { [key: string]: ApiDocumentVersions } | string
}

export type ApiStatus = {
  id: string
  paths?: number
  problem?: string | null
  realm: string
}

export type ApiView = {
  compatibility?: string | null
  confined?: boolean | string | null
  defaults?: ApiDocumentDefaults | string | null
  description?: unknown
  host?: string | null
  id: string
  inactive?: boolean
  info?: unknown
  meta?: unknown
  name?: string | null
  realm_uri: string
  refused?: string[]
  security?: { [key: string]: unknown } | string
  status_codes?: { [key: string]: unknown } | string | null
  ts?: unknown
  variables?: { [key: string]: unknown } | string | null
  versions: { [key: string]: ApiDocumentVersions } | string
}

export type AuditEntry = {
  after?: { [key: string]: unknown } | null
  arguments?: { [key: string]: unknown }
  before?: { [key: string]: unknown } | null
  error?: string | null
  node: string
  number?: number
  object?: string
  omitted?: string
  procedure?: string
  realm?: string
  removed?: { hash: string; seq: number }
  seq: number
  time: string
  who?: { address: string | null; authid: string; authmethod: string; authrole: string; listener: string; name?: string; realm: string; session: number; transport: string }
}

export type Backup = {
  bytes: number
  filename: string
  timestamp: string
}

export type BackupStatus = {
  created: string
  entries: number
  events: boolean
  missing?: string[]
  realms: string[]
  status: string
}

export type BridgeDocument = {
  compression?: boolean | null
  enabled?: boolean
  message_size?: string | number | null
  name: string
  paused?: boolean
  proxy?: string | { secret: string } | null
  realms: BridgeDocumentRealms[]
  tls?: BridgeDocumentTls
  urls: string[] | string
}

export type BridgeDocumentRealms = {
  authid?: string | null
  cryptosign?: BridgeDocumentRealmsCryptosign | null
  former_remote_uri?: string | null
  password?: string | { secret: string } | null
  procedures?: BridgeDocumentRealmsProcedures[] | null
  remote_uri?: string | null
  run_as?: string
  ticket?: string | { secret: string } | null
  topics?: BridgeDocumentRealmsTopics[] | null
  uri: string
}

export type BridgeDocumentRealmsCryptosign = {
  privkey?: string | { secret: string } | null
  pubkey?: unknown
}

export type BridgeDocumentRealmsProcedures = {
  as?: string | null
  direction?: string | null
  match?: string | null
  registration?: unknown
  uri: string
}

export type BridgeDocumentRealmsTopics = {
  as?: string | null
  dead_letter?: string | null
  direction?: string | null
  durable?: boolean
  match?: string | null
  retain?: boolean | null
  uri: string
}

export type BridgeDocumentTls = {
  ca?: string | null
  certificate?: string | null
  key?: string | null
}

export type BridgeStatus = {
  bridge: string
  dead_letters?: number
  durable_lost: number
  in?: BridgeTraffic
  in_flight?: number
  lost: number
  lost_by_cause: { [key: string]: number }
  node: string
  oldest_pending_seconds: number | null
  out?: BridgeTraffic
  pending: number | null
  pending_is_exact: boolean
  problem: string | null
  rate?: number
  realm: string
  refused?: { [key: string]: string }
  since?: string
  skipped: number
  state: string
  waits: { [key: string]: string }
}

export type BridgeTraffic = {
  calls: number
  dead_letters: number
  events: number
  last_loss: string | null
  lost: number
}

export type BridgeView = {
  compression?: boolean | null
  enabled?: boolean
  message_size?: string | number | null
  name: string
  paused?: boolean
  proxy?: string | { secret: string } | null
  realms: BridgeDocumentRealms[]
  tls?: BridgeDocumentTls
  urls: string[] | string
}

export type BrowserLogin = {
  authid: string
  expires_at: number
  groups: string[]
  id: string
  issued_at: number
  name: string
  provider: string | null
}

export type Cluster = {
  cluster: string | null
  nodes: ClusterNode[]
  warnings: string[]
}

export type ClusterNode = {
  address: string | null
  behind: number | null
  calls_received: number
  calls_sent: number
  clock_ahead_ms: number | null
  dropped: number
  events_lost: number
  events_received: number
  events_sent: number
  heard_at: number | null
  id: string | null
  name: string
  queued_bytes: number
  refused: string | null
  round_trip_us: number | null
  self: boolean
  sessions: number | null
  started_at: number | null
  state: string
  version: string | null
  zone: string | null
}

export type ConnectorDocument = {
  base_url: unknown
  concurrency?: number | null
  connect_timeout?: string | null
  headers?: { [key: string]: ConnectorDocumentHeaders | string | number | boolean } | null
  login?: ConnectorDocumentLogin | null
  name: string
  paused?: boolean
  procedures: ConnectorDocumentProcedures[]
  response_size?: string | number | null
  retries?: number | null
  reuse_connections?: boolean | null
  timeout?: string | null
  tls?: ConnectorDocumentTls | null
}

export type ConnectorDocumentHeaders = {
  explode?: boolean | null
  secret?: string | null
  style?: string | null
  value?: unknown
}

export type ConnectorDocumentLogin = {
  algorithm?: string | null
  assertion_audience?: string | null
  audience?: string[] | string | null
  certificate?: string | { secret: string } | null
  client_id?: string
  client_secret?: string | { secret: string } | null
  client_secret_in?: string | null
  key_id?: string | null
  name?: string
  password?: string | { secret: string }
  private_key?: string | { secret: string } | null
  resource?: string[] | string | null
  scope?: string | null
  token?: string | { secret: string }
  token_url?: unknown
  type?: string
  user?: string
  value?: string | { secret: string }
}

export type ConnectorDocumentProcedures = {
  body?: unknown
  body_optional?: boolean | null
  content_type?: string[] | string | null
  cookies?: { [key: string]: ConnectorDocumentHeaders | string | number | boolean } | null
  description?: ConnectorDocumentProceduresDescription | null
  files?: { [key: string]: ConnectorDocumentProceduresFiles } | null
  form_styles?: { [key: string]: ConnectorDocumentProceduresFormStyles } | null
  headers?: { [key: string]: ConnectorDocumentHeaders | string | number | boolean } | null
  method?: string | null
  path?: string | null
  path_values?: { [key: string]: ConnectorDocumentHeaders | string | number | boolean } | null
  query?: { [key: string]: ConnectorDocumentHeaders | string | number | boolean } | null
  result?: unknown
  timeout?: string | null
  uri: string
  webhook?: ConnectorDocumentProceduresWebhook | null
}

export type ConnectorDocumentProceduresDescription = {
  arguments?: { [key: string]: unknown } | null
  description?: string | null
  hints?: { [key: string]: unknown } | null
  kind?: string | null
  media_type?: string | null
  name?: string | null
  positional?: unknown
  result?: { [key: string]: unknown } | null
  title?: string | null
  uri?: string | null
}

export type ConnectorDocumentProceduresFiles = {
  content_type?: unknown
  filename?: unknown
}

export type ConnectorDocumentProceduresFormStyles = {
  explode?: boolean | null
  style?: string | null
}

export type ConnectorDocumentProceduresWebhook = {
  keys: ConnectorDocumentProceduresWebhookKeys[]
}

export type ConnectorDocumentProceduresWebhookKeys = {
  generated?: string | null
  secret?: string | null
}

export type ConnectorDocumentTls = {
  ca?: string | { secret: string } | null
  certificate?: string | { secret: string } | null
  key?: string | { secret: string } | null
}

export type ConnectorStatus = {
  errors?: number
  in_flight?: number
  last_error?: string
  lost: number
  name: string
  paused?: boolean
  pending: number | null
  problem: string | null
  refused?: { [key: string]: number }
  results?: number
  state: string
}

export type ConnectorView = {
  base_url: unknown
  concurrency?: number | null
  connect_timeout?: string | null
  headers?: { [key: string]: ConnectorDocumentHeaders | string | number | boolean } | null
  login?: ConnectorDocumentLogin | null
  name: string
  paused?: boolean
  procedures: ConnectorDocumentProcedures[]
  response_size?: string | number | null
  retries?: number | null
  reuse_connections?: boolean | null
  timeout?: string | null
  tls?: ConnectorDocumentTls | null
}

export type ConsumerChanges = {
  attempts?: number | null
  backoff?: ConsumerDocumentBackoff | string | (ConsumerDocumentBackoff | string)[] | null
  dead_letter?: string | null
  delay?: string | null
  details_arg?: string | null
  key?: string | null
  match?: string | null
  name: string
  not_before?: string | null
  paused?: boolean
  procedure?: string
  protection?: string | null
  run_as?: string | null
  run_as_deleted?: boolean | null
  run_as_role?: string | null
  start?: string | null
  timeout?: string | null
  topic?: string
  window?: number | null
}

export type ConsumerDocument = {
  attempts?: number | null
  backoff?: ConsumerDocumentBackoff | string | (ConsumerDocumentBackoff | string)[] | null
  dead_letter?: string | null
  delay?: string | null
  details_arg?: string | null
  key?: string | null
  match?: string | null
  name: string
  not_before?: string | null
  paused?: boolean
  procedure: string
  protection?: string | null
  run_as?: string | null
  run_as_deleted?: boolean | null
  run_as_role?: string | null
  start?: string | null
  timeout?: string | null
  topic: string
  window?: number | null
}

export type ConsumerDocumentBackoff = {
  factor?: number | null
  initial?: string | null
  max?: string | null
}

export type ConsumerProgress = {
  behind_since: string | null
  dead_letters: number
  delayed: number
  in_flight: number
  last_error: string | null
  last_error_at: string | null
  missed: number
  missed_by_cause: { [key: string]: number }
  next_attempt: string | null
  node: string | null
  oldest_pending_seconds: number | null
  paused: boolean
  pending: number
  rate: number
  retrying: number
  skipped: number
  waits: string | null
}

export type ConsumerStatus = {
  behind_since?: string | null
  dead_letters?: number
  delayed?: number
  in_flight?: number
  last_error?: string | null
  last_error_at?: string | null
  lost: number
  missed?: number
  missed_by_cause?: { [key: string]: number }
  name: string
  next_attempt?: string | null
  node?: string | null
  oldest_pending_seconds?: number | null
  paused?: boolean
  pending?: number
  problem: string | null
  rate?: number
  retrying?: number
  skipped?: number
  state: string
  waits?: string | null
}

export type ConsumerView = {
  attempts?: number | null
  backoff?: ConsumerDocumentBackoff | string | (ConsumerDocumentBackoff | string)[] | null
  behind_since: string | null
  created_by: string
  dead_letter?: string | null
  dead_letters: number
  delay?: string | null
  delayed: number
  details_arg?: string | null
  in_flight: number
  key?: string | null
  last_error: string | null
  last_error_at: string | null
  match: string
  missed: number
  missed_by_cause: { [key: string]: number }
  name: string
  next_attempt: string | null
  node: string | null
  not_before?: string | null
  oldest_pending_seconds: number | null
  paused: boolean
  pending: number
  procedure: string
  protected: boolean
  protection?: string | null
  rate: number
  retrying: number
  run_as?: string | null
  run_as_deleted?: boolean | null
  run_as_role?: string | null
  skipped: number
  start?: string | null
  timeout?: string | null
  topic: string
  waits: string | null
  window?: number | null
}

export type ContractDocument = {
  description?: string | null
  name: string
  procedures?: { [key: string]: ContractDocumentProcedures } | null
  title?: string | null
  topics?: { [key: string]: ContractDocumentTopics } | null
  types?: { [key: string]: unknown } | null
  version?: string | null
}

export type ContractDocumentProcedures = {
  arguments?: { [key: string]: unknown } | null
  description?: string | null
  errors?: { [key: string]: ContractDocumentProceduresErrors } | null
  examples?: ContractDocumentProceduresExamples[] | null
  format?: string | null
  hints?: ToolDocumentHints | null
  kind?: string | null
  media_type?: string | null
  name?: string | null
  positional?: unknown[] | null
  progress?: unknown
  result?: unknown
  server?: string | null
  title?: string | null
  uri?: string | null
}

export type ContractDocumentProceduresErrors = {
  description?: string | null
  details?: unknown
}

export type ContractDocumentProceduresExamples = {
  arguments?: { [key: string]: unknown } | null
  details?: { [key: string]: unknown } | null
  error?: string | null
  progress?: unknown[] | null
  result?: unknown
  title?: string | null
}

export type ContractDocumentTopics = {
  description?: string | null
  examples?: ContractDocumentTopicsExamples[] | null
  kind?: string | null
  media_type?: string | null
  name?: string | null
  parameters?: { [key: string]: unknown } | null
  payload?: unknown
  title?: string | null
  uri?: string | null
}

export type ContractDocumentTopicsExamples = {
  parameters?: { [key: string]: unknown } | null
  payload?: unknown
  title?: string | null
}

export type ContractStatus = {
  enforce?: number
  name: string
  off?: number
  problem?: string | null
  warn?: number
}

export type ContractView = {
  description?: string | null
  name: string
  procedures?: { [key: string]: ContractDocumentProcedures } | null
  title?: string | null
  topics?: { [key: string]: ContractDocumentTopics } | null
  types?: { [key: string]: unknown } | null
  version?: string | null
}

export type CreatedBackup = {
  bytes: number
  filename: string
  timestamp: string
  [key: string]: number | string
}

export type DataHolder = {
  name: string
  risks: string[]
  safe_to_stop: boolean
  self: boolean
}

export type DataStatus = {
  nodes: DataHolder[]
  subjects: DataSubject[]
}

export type DataSubject = {
  copies: number
  items: number
  realm: string
  replicas: number
  subject: string
  uncertain: boolean
  under_replicated: number
  unit: string
  unreachable: number
}

export type DeadLetter = {
  args?: unknown[] | null
  attempt: number
  dead_letter_publication: number
  error: string | null
  failed_at: string
  kwargs?: { [key: string]: unknown } | null
  message: string | null
  omitted?: string
  publication: number
  time: string
  topic: string
  x_id: string | null
}

export type Description = {
  arguments?: { [key: string]: unknown }
  description?: unknown
  positional?: string[]
  [key: string]: unknown
}

export type Difference = {
  action: string
  changes?: string
  kind: string
  name: string
  realm?: string
}

export type DocumentKind = {
  documents?: number
  examples: string[]
  key: string
  name: string
  noun: string
  path: string
  pausable: boolean
  per_realm: boolean
  section: string
}

export type Erasure = {
  events: number | null
  node: string
  status: string
}

export type ErrorBody = {
  code: string
  description?: string
  message: string
}

export type EventPage = {
  earlier?: string | null
  events: StoredEvent[]
  missed: number
  more: boolean
  position: string
}

export type Explanation = {
  allowed: boolean
  decision: string
  near_misses: { differs: string; grant: Grant }[]
  outcome: string
  roles: string[][]
  rule: { grant: Grant; via: string[] } | null
}

export type FailedRow = {
  action: string
  error: string
  id: number
  topic: string
}

export type Grant = {
  effect: string
  inherited_from?: string
  permissions: string[]
  resources: { match: string; uri: string }[]
  roles: string[]
}

export type GrantDocument = {
  effect?: string | null
  match?: string | null
  meta?: unknown
  permissions: string[] | string
  resources?: GrantDocumentResources[] | null
  roles: string[] | string
  uri?: string | null
}

export type GrantDocumentResources = {
  match?: string | null
  uri?: string | null
}

export type GraphqlDocument = {
  name?: string | null
  paused?: boolean
  schema: string
}

export type GraphqlStatus = {
  calls?: number
  connections?: number
  dropped?: number
  errors?: number
  events?: number
  last_error?: string
  lost: number
  name: string
  operations?: number
  path?: string | null
  paused?: boolean
  pending: number | null
  problem: string | null
  state: string
  subscriptions?: number
}

export type GraphqlView = {
  name?: string | null
  path?: string | null
  paused?: boolean
  schema: string
}

export type Group = {
  groups: string[]
  inherited_from?: string
  inherited_limits?: { [key: string]: number | string }
  limits?: { [key: string]: number | string }
  meta: { [key: string]: unknown }
  name: string
  type: string
  version: string
}

export type GroupChanges = {
  groups?: string[] | string | null
  limits?: GroupDocumentLimits | null
  meta?: { [key: string]: unknown } | null
  name?: string
}

export type GroupDocument = {
  groups?: string[] | string | null
  limits?: GroupDocumentLimits | null
  meta?: { [key: string]: unknown } | null
  name: string
}

export type GroupDocumentLimits = {
  byte_rate_per_session?: unknown
  byte_rate_per_user?: unknown
  description_size?: unknown
  message_rate_per_session?: unknown
  message_rate_per_user?: unknown
  payload_size?: unknown
  pending_calls?: unknown
  pending_calls_per_user?: unknown
  pending_invocations?: unknown
  registrations_per_session?: unknown
  registrations_per_user?: unknown
  sessions_per_user?: unknown
  subscriptions_per_session?: unknown
  subscriptions_per_user?: unknown
}

export type History = {
  copies?: number
  copies_missing?: string
  durable?: boolean
  events: number
  full?: string
  latest_at: number | null
  match: string
  oldest_at: number | null
  size: string | number
  stored_bytes: number
  stored_events: number
  time?: string
  uri: string
  zone_replication?: string
}

export type HistoryDocument = {
  copies?: number | null
  copies_missing?: string | null
  durable?: boolean | null
  events?: number | null
  full?: string | null
  match?: string | null
  size?: string | number | null
  time?: string | null
  uri: string
  zone_replication?: string | null
}

export type HistorySettings = {
  copies?: number
  copies_missing?: string
  durable?: boolean
  events: number
  full?: string
  match: string
  size: string | number
  time?: string
  uri: string
  zone_replication?: string
}

export type InspectedTask = {
  attempt: number
  conflict?: boolean
  created: string
  due?: string
  error?: { args?: unknown[] | null; kwargs?: { [key: string]: unknown } | null; omitted?: string; uri: string }
  expires: string
  id: string
  input: Payload
  last_error?: { message?: string; uri: string }
  output_count: number
  owner: string
  procedure: string
  result?: Payload
  state: string
  updated: string
  waiting?: { message: string; reason: string }
}

export type Inspection = {
  joined_at: number
  listener: string
  node: string
  queued_bytes: number
  registration_count: number
  registrations: SessionRoute[]
  subscription_count: number
  subscriptions: SessionRoute[]
}

export type IssuedTicket = {
  authid: string
  authmethod: string
  authrealm: string
  expires_at: number
  id: string
  issued_at: number
  roles?: string[]
  scope: { client_id: string | null; device_id: string | null; realm: string | null; type: string }
  ticket: string
}

export type Issuer = {
  agent_scopes?: string[]
  audience_claim?: string
  audiences: string[]
  authid_claim: string
  groups_claim: string | null
  issuer: string
  role_mapping: { [key: string]: string }
}

export type JobStatus = {
  lost: number
  pending: number | null
  problem: string | null
  state: string
}

export type Jwk = {
  alg: string
  crv: string
  iat?: number
  kid: string
  kty: string
  use: string
  x: string
  y: string
}

export type KafkaConsumer = {
  group: string
  lag: number
  node: string
  partitions: string[]
  state: string
  topics: string[]
}

export type KafkaDocument = {
  calls?: KafkaDocumentCalls[] | null
  consumers?: KafkaDocumentConsumers[] | null
  description?: unknown
  id: string
  kind?: unknown
  meta?: unknown
  paused?: boolean
  producers?: KafkaDocumentProducers[] | null
  subscriptions?: KafkaDocumentSubscriptions[] | null
  version?: unknown
}

export type KafkaDocumentCalls = {
  action?: KafkaDocumentCallsAction | null
  match?: KafkaDocumentCallsMatch | null
  meta?: unknown
  reply: KafkaDocumentCallsReply
}

export type KafkaDocumentCallsAction = {
  headers?: { [key: string]: unknown } | null
  key?: unknown
  options?: KafkaDocumentCallsActionOptions | null
  topic: unknown
  value?: unknown
}

export type KafkaDocumentCallsActionOptions = {
  client_id?: string | null
  encoding?: string | null
  open_max?: number | null
  partition?: unknown
  timeout?: string | number | null
}

export type KafkaDocumentCallsMatch = {
  options?: KafkaDocumentSubscriptionsMatchOptions | null
  procedure: string
  realm: string
}

export type KafkaDocumentCallsReply = {
  args?: unknown
  encoding?: string | null
  error?: unknown
  id?: unknown
  kwargs?: unknown
  topic: string
}

export type KafkaDocumentConsumers = {
  action?: KafkaDocumentConsumersAction | null
  client_id?: string | null
  dead_letter_topic?: string
  encoding?: string | null
  group?: string | null
  meta?: unknown
  start?: string | null
  topics: string[] | string
}

export type KafkaDocumentConsumersAction = {
  args?: unknown
  kwargs?: unknown
  options?: KafkaDocumentConsumersActionOptions | null
  realm: string
  topic: unknown
  type?: string | null
}

export type KafkaDocumentConsumersActionOptions = {
  eligible_authid?: unknown
  eligible_authrole?: unknown
  exclude_authid?: unknown
  exclude_authrole?: unknown
  retain?: boolean | null
  subscriber_timeout?: string | number | null
}

export type KafkaDocumentProducers = {
  client_id?: string | null
  realm: string
  topics?: string[] | string
}

export type KafkaDocumentSubscriptions = {
  action?: KafkaDocumentSubscriptionsAction | null
  bridge?: string | null
  match?: KafkaDocumentSubscriptionsMatch | null
  meta?: unknown
}

export type KafkaDocumentSubscriptionsAction = {
  headers?: { [key: string]: unknown } | null
  key?: unknown
  options?: KafkaDocumentSubscriptionsActionOptions | null
  topic: unknown
  type?: string | null
  value?: unknown
}

export type KafkaDocumentSubscriptionsActionOptions = {
  ack_timeout?: string | number | null
  acknowledge?: boolean
  client_id?: string | null
  compression?: unknown
  encoding?: string | null
  ignore_receiver_lists?: boolean | null
  max_batch_size?: unknown
  max_linger_count?: unknown
  max_linger_ms?: unknown
  max_retries?: unknown
  partition?: unknown
  partition_buffer_limit?: unknown
  partition_onwire_limit?: unknown
  partitioner?: unknown
  required_acks?: unknown
  retry_backoff_ms?: unknown
  spool_full?: string | null
}

export type KafkaDocumentSubscriptionsMatch = {
  options?: KafkaDocumentSubscriptionsMatchOptions | null
  realm: string
  topic: string
}

export type KafkaDocumentSubscriptionsMatchOptions = {
  match?: string | null
}

export type KafkaRecord = {
  client_id?: string
  headers?: { [key: string]: unknown }
  key?: unknown
  partition?: number
  topic: string
  value?: unknown
}

export type KafkaStatus = {
  connections?: { [key: string]: { away: boolean; spool_bytes: number } | string }
  consumers?: KafkaConsumer[]
  id: string
  last_error?: string | null
  lost?: { [key: string]: number }
  paused?: boolean
  pending: number | null
  problem: string | null
  received?: number
  send_errors?: number
  sent?: number
  skipped_addressed?: number
  skipped_relayed?: number
  state: string
  unreadable?: number
}

export type KafkaTestRecord = {
  client_id: string
  error?: string
  headers?: { [key: string]: unknown }
  key?: unknown
  partition?: number | null
  rules: string
  topic?: string
  value?: unknown
}

export type KafkaView = {
  calls?: KafkaDocumentCalls[] | null
  consumers?: KafkaDocumentConsumers[] | null
  description?: unknown
  id: string
  kind?: unknown
  meta?: unknown
  paused?: boolean
  producers?: KafkaDocumentProducers[] | null
  subscriptions?: KafkaDocumentSubscriptions[] | null
  version?: unknown
}

export type LabelCounts = {
  errors: number
  micros: number
  results: number
}

export type ListedRegistration = {
  callees: number | null
  created: string
  id: number
  invoke: string
  match: string
  uri: string
}

export type ListedSession = {
  authextra?: { [key: string]: unknown }
  authid: string
  authmethod: string
  authprovider: string
  authrole: string
  client_id: string | null
  joined_at?: number
  node: string
  session: number
  transport: { peer?: string; type: string }
  x_drain?: { drained: boolean; open_invocations: number }
  [key: string]: unknown
}

export type ListedSubscription = {
  created: string
  id: number
  match: string
  subscribers: number | null
  uri: string
}

export type Listener = {
  for_clients: boolean
  name: string
  node: string
  state: string
  type: string
  urls: string[]
}

export type ListenerState = {
  name: string
  state: string
  suspended_at: number | null
}

export type Loss = {
  cause: string
  from: string | null
  match?: string
  node: string | null
  number: number
  realm: string
  remedy: string
  text: string
  time: number
  to: string
  to_authid?: string
  to_session?: number
  type: string
  uri: string | null
}

export type Member = {
  address: string | null
  id: string
  name: string
  not_linked_to: string[]
  replaced: boolean
  self: boolean
  started_at: number
  state: string
}

export type MqttBridgeDocument = {
  client_id?: string | null
  connection?: string | null
  in?: MqttBridgeDocumentIn[] | null
  name: string
  out?: MqttBridgeDocumentOut[] | null
  paused?: boolean
  protocol?: string | null
  realm: string
  session_expiry?: string | null
}

export type MqttBridgeDocumentIn = {
  dead_letter?: string
  match?: string | null
  qos?: number | null
  remote: string
  retain?: boolean | null
  topic: string
}

export type MqttBridgeDocumentOut = {
  dead_letter?: string
  durable?: boolean
  match?: string | null
  on_failure?: string | null
  qos?: number | null
  remote: string
  retain?: boolean | null
  topic: string
}

export type MqttBridgeStatus = {
  dead_letters?: number
  in_flight?: number
  last_error?: string | null
  lost: number
  lost_by_cause?: { [key: string]: number }
  name: string
  node?: string
  oldest_pending_seconds?: number | null
  paused?: boolean
  pending: number | null
  pending_is_exact?: boolean
  problem: string | null
  rate?: number
  realm: string
  received?: number
  resent?: number
  sent?: number
  skipped?: number
  skipped_by_cause?: { [key: string]: number }
  state: string
}

export type MqttBridgeView = {
  client_id?: string | null
  connection?: string | null
  in?: MqttBridgeDocumentIn[] | null
  name: string
  out?: MqttBridgeDocumentOut[] | null
  paused?: boolean
  protocol?: string | null
  realm: string
  session_expiry?: string | null
}

export type MqttGroup = {
  filter: string
  group: string
  members: number
  oldest_age_ms: number
  online: number
  queued: number
  queued_bytes: number
}

export type MqttQueue = {
  oldest_age_ms: number
  queued: number
  queued_bytes: number
}

export type MqttSession = {
  client_id: string
  expires: string | null
  id: string
  node: string | null
  oldest_age_ms: number
  online: boolean
  queued: number
  queued_bytes: number
  since: string
  subscriptions: number
  user: string | null
}

export type MqttSessionDetails = {
  client_id: string
  expires: string | null
  filters: { filter: string; no_local: boolean; qos: number }[]
  id: string
  in_flight: number
  node: string | null
  oldest_age_ms: number
  online: boolean
  queued: number
  queued_bytes: number
  since: string
  subscriptions: number
  user: string | null
  will: { delay_seconds: number; topic: string } | null
}

export type NewRealm = {
  allow_connections?: boolean | null
  authmethods?: string[] | string | null
  binding_denials?: boolean | null
  call_timeout_maximum?: string | null
  circuit_breakers?: RealmDocumentCircuitBreakers[] | null
  compatibility?: string | null
  conformance?: string | null
  deduplicate_by_transaction_hash?: boolean | null
  description?: string | null
  disclosure?: string | null
  dynamic_authenticator?: RealmDocumentDynamicAuthenticator | null
  dynamic_authorizer?: RealmDocumentDynamicAuthorizer | null
  dynamic_authorizers?: RealmDocumentDynamicAuthorizers[] | null
  event_history?: HistoryDocument[] | null
  grant_precedence?: string | null
  grants?: GrantDocument[] | null
  groups?: GroupDocument[] | null
  is_prototype?: boolean | null
  is_sso_realm?: boolean | null
  limits?: RealmDocumentLimits | null
  oauth2_close_on_expiry?: boolean | null
  oauth2_issuers?: RealmDocumentOauth2Issuers[] | null
  prototype_uri?: string | null
  relay_custom_attributes?: string[] | string | null
  request_ids?: string | null
  role_check?: string | null
  security_enabled?: boolean | null
  sources?: SourceDocument[] | null
  sso_realm_uri?: string | null
  ticket_close_on_expiry?: boolean | null
  trust_levels_by_authid?: { [key: string]: number } | null
  trust_levels_by_authrole?: { [key: string]: number } | null
  unresolved?: string[] | string | null
  uri: string
  uri_strictness?: string | null
  users?: UserDocument[] | null
}

export type NewWebhook = {
  key?: string
  match?: string
  name: string
  signing_secret?: string
  topic?: string
  url?: string
}

export type NodeConfiguration = {
  node: string
  restart: string[]
  yaml: string
}

export type NodeNumbers = {
  calls: number
  connections: number
  errors: number
  events: number
  heap_max_bytes: number
  heap_used_bytes: number
  listeners: { [key: string]: string[] }
  memory_pools: { [key: string]: number }
  messages_received: number
  messages_sent: number
  node: string
  publications: number
  realms: number
  sessions: number
  started_at: number
  state: string
  time_ms: number
  version: string
  warnings: string[]
}

export type NodeOverview = {
  calls: number
  connections: number
  errors: number
  events: number
  heap_max_bytes: number
  heap_used_bytes: number
  listeners: { [key: string]: string[] }
  memory_pools: { [key: string]: number }
  messages_received: number
  messages_sent: number
  node: string
  publications: number
  realms: number
  samples: Samples
  sessions: number
  started_at: number
  state: string
  time_ms: number
  version: string
  warnings: string[]
}

export type NodeStatus = {
  calls: number
  connections: number
  critical: string[]
  errors: number
  events: number
  features: { [key: string]: { [key: string]: number } }
  heap_max_bytes: number
  heap_used_bytes: number
  listeners: { [key: string]: string[] }
  lost: { cause: string; messages: number; realm: string; subject: string }[]
  memory_budget: { holders: { bytes: number; holder: string; realm: string; waiting: number }[]; size_bytes: number; used_bytes: number }
  memory_pools: { [key: string]: number }
  messages_received: number
  messages_sent: number
  node: string
  nodes: string[]
  publications: number
  realms: number
  sessions: number
  started_at: number
  state: string
  summaries: { [key: string]: string }
  time_ms: number
  version: string
  warnings: string[]
}

export type OpenidDocument = {
  algorithms?: string[] | string
  allowed_tenants?: string[] | string
  authorization_endpoint?: string | null
  authorization_parameters?: { [key: string]: unknown } | null
  client_id: string
  client_secret?: string | { secret: string } | null
  cookie_domain?: string | null
  cookie_same_site?: string | null
  default_groups?: string[] | string | null
  end_session_endpoint?: string | null
  groups_claim?: string | null
  id_token_hint?: boolean | null
  idle_timeout?: string | null
  issuer: string
  jwks_uri?: string | null
  local_logout?: boolean | null
  logout_parameters?: { [key: string]: unknown } | null
  max_lifetime?: string | null
  name: string
  name_claim?: string | null
  outage_grace?: string | null
  prompt?: string | null
  redirect_uri: string
  refresh_interval?: string | null
  required_claims?: { [key: string]: unknown }
  return_urls?: string[] | string | null
  revocation_endpoint?: string | null
  role_claim?: string | null
  role_mapping?: { [key: string]: string } | null
  scopes?: string[] | string | null
  strict_logout_tokens?: boolean | null
  token_endpoint?: string | null
  token_endpoint_auth_method?: string | null
  token_parameters?: { [key: string]: unknown } | null
  userinfo_endpoint?: string | null
}

export type OpenidStatus = {
  error?: string | null
  logins?: number
  name: string
  node?: string
  overdue?: number
  problem?: string | null
  refused_login?: string | null
  refused_logout?: string | null
  refused_refresh?: string | null
  warning?: string | null
}

export type OpenidView = {
  algorithms?: string[] | string
  allowed_tenants?: string[] | string
  authorization_endpoint?: string | null
  authorization_parameters?: { [key: string]: unknown } | null
  client_id: string
  client_secret?: string | { secret: string } | null
  cookie_domain?: string | null
  cookie_same_site?: string | null
  default_groups?: string[] | string | null
  end_session_endpoint?: string | null
  groups_claim?: string | null
  id_token_hint?: boolean | null
  idle_timeout?: string | null
  issuer: string
  jwks_uri?: string | null
  local_logout?: boolean | null
  logout_parameters?: { [key: string]: unknown } | null
  max_lifetime?: string | null
  name: string
  name_claim?: string | null
  outage_grace?: string | null
  prompt?: string | null
  redirect_uri: string
  refresh_interval?: string | null
  required_claims?: { [key: string]: unknown }
  return_urls?: string[] | string | null
  revocation_endpoint?: string | null
  role_claim?: string | null
  role_mapping?: { [key: string]: string } | null
  scopes?: string[] | string | null
  strict_logout_tokens?: boolean | null
  token_endpoint?: string | null
  token_endpoint_auth_method?: string | null
  token_parameters?: { [key: string]: unknown } | null
  userinfo_endpoint?: string | null
}

export type Outcome = {
  args: unknown[]
  error?: string
  kwargs: { [key: string]: unknown }
}

export type OwnSession = {
  authextra?: { [key: string]: unknown }
  authid: string
  authmethod: string
  authprovider: string
  authrole: string
  session: number
  transport: { peer?: string; type: string }
  x_authroles: string[]
  x_denied?: string[]
  x_drain?: { drained: boolean; open_invocations: number }
  x_meta: { [key: string]: unknown }
  [key: string]: unknown
}

export type Passage = {
  args?: unknown[] | null
  cause?: string
  error?: string
  from: string | null
  kwargs?: { [key: string]: unknown } | null
  match?: string
  node: string | null
  number?: number
  omitted?: string
  outcome?: string
  publication?: number
  realm: string
  remedy?: string
  request?: number
  step?: string
  text?: string
  time: number
  to: string
  to_authid?: string
  to_session?: number
  type: string
  uri: string | null
}

export type PastAlarm = {
  cleared_at: number
  name: string
  node: string
  raised_at: number
  severity: string
  subject: string
  summary?: string
  text: string
}

export type Payload = {
  args?: unknown[] | null
  kwargs?: { [key: string]: unknown } | null
  omitted?: string
}

export type PolicyDocument = {
  durable?: boolean | null
  eject?: PolicyDocumentEject
  idempotent?: boolean
  match?: string | null
  max_waiting?: number | null
  name: string
  paused?: boolean
  retries?: PolicyDocumentRetries | null
  slow_start?: string | null
  split?: PolicyDocumentSplit
  tasks?: PolicyDocumentTasks | null
  uri: string
  wait?: string | null
}

export type PolicyDocumentEject = {
  errors?: string[] | string | null
  failures?: number | null
  max_time?: string | null
  min_timeout?: string | null
  time?: string | null
}

export type PolicyDocumentRetries = {
  attempts?: number | null
  budget_percent?: number | null
  min_per_second?: number | null
}

export type PolicyDocumentSplit = {
  label: string
  routes?: PolicyDocumentSplitRoutes[] | null
  sticky?: string | null
  weights?: { [key: string]: number } | null
}

export type PolicyDocumentSplitRoutes = {
  groups?: string[] | string | null
  to: string
  users?: string[] | string | null
}

export type PolicyDocumentTasks = {
  attempts?: number | null
  backoff?: ConsumerDocumentBackoff | string | (ConsumerDocumentBackoff | string)[] | null
  concurrency?: number | null
  deadline?: string | null
  details_arg?: string | null
  keep?: string | null
  retry_errors?: boolean | null
  timeout?: string | null
}

export type PolicyStatus = {
  ejected?: number
  ejected_sessions?: number[]
  errors?: number
  expired?: number
  labels?: { [key: string]: LabelCounts }
  lost: number
  name: string
  paused?: boolean
  pending: number | null
  problem: string | null
  results?: number
  retried?: number
  retries_refused?: number
  shed?: number
  state: string
  waited?: number
  waiting?: number
}

export type PolicyView = {
  durable?: boolean | null
  eject?: PolicyDocumentEject
  idempotent?: boolean
  match?: string | null
  max_waiting?: number | null
  name: string
  paused?: boolean
  retries?: PolicyDocumentRetries | null
  slow_start?: string | null
  split?: PolicyDocumentSplit
  tasks?: PolicyDocumentTasks | null
  uri: string
  wait?: string | null
}

export type PostgresDocument = {
  connection?: string | null
  name: string
  paused?: boolean
  realm: string
  run_as?: string
  run_as_deleted?: boolean | null
  table?: string | null
}

export type PostgresStatus = {
  failed?: number
  lost: number
  name: string
  node?: string
  oldest_pending_seconds?: number
  paused?: boolean
  pending: number | null
  problem: string | null
  published?: number
  realm: string
  state: string
  superseded?: number
}

export type PostgresView = {
  connection?: string | null
  name: string
  paused?: boolean
  realm: string
  run_as?: string
  run_as_deleted?: boolean | null
  table?: string | null
}

export type RabbitmqDocument = {
  connection?: string | null
  in?: RabbitmqDocumentIn[] | null
  name: string
  out?: RabbitmqDocumentOut[] | null
  paused?: boolean
  realm: string
}

export type RabbitmqDocumentIn = {
  args?: unknown
  declare?: RabbitmqDocumentInDeclare
  encoding?: string | null
  id?: unknown
  kwargs?: unknown
  on_failure?: string | null
  prefetch?: number | null
  queue: string
  topic: unknown
}

export type RabbitmqDocumentInDeclare = {
  bindings?: RabbitmqDocumentInDeclareBindings[] | null
  type?: string | null
}

export type RabbitmqDocumentInDeclareBindings = {
  exchange: string
  routing_key?: string | null
}

export type RabbitmqDocumentOut = {
  body?: unknown
  dead_letter?: string
  declare?: RabbitmqDocumentOutDeclare
  durable?: boolean
  encoding?: string | null
  exchange: string
  headers?: { [key: string]: unknown } | null
  match?: string | null
  on_failure?: string | null
  on_nack?: string | null
  properties?: { [key: string]: unknown } | null
  routing_key?: unknown
  topic: string
}

export type RabbitmqDocumentOutDeclare = {
  type?: string | null
}

export type RabbitmqStatus = {
  dead_letters?: number
  in_flight?: number
  last_error?: string | null
  lost: number
  lost_by_cause?: { [key: string]: number }
  name: string
  node?: string
  oldest_pending_seconds?: number | null
  paused?: boolean
  pending: number | null
  pending_is_exact?: boolean
  problem: string | null
  rate?: number
  realm: string
  received?: number
  resent?: number
  sent?: number
  skipped?: number
  skipped_by_cause?: { [key: string]: number }
  state: string
}

export type RabbitmqView = {
  connection?: string | null
  in?: RabbitmqDocumentIn[] | null
  name: string
  out?: RabbitmqDocumentOut[] | null
  paused?: boolean
  realm: string
}

export type RaisedAlarm = {
  name: string
  raised_at: number
  severity: string
  subject: string
  summary?: string
  text: string
}

export type Realm = {
  allow_connections: boolean
  authmethods: string[]
  call_timeout_maximum?: string | null
  circuit_breakers?: RealmDocumentCircuitBreakers[] | null
  compatibility?: string | null
  conformance?: string | null
  deduplicate_by_transaction_hash?: boolean | null
  description: string
  disclosure?: string | null
  event_history: HistorySettings[]
  is_prototype: boolean
  is_sso_realm: boolean
  limits: { [key: string]: number | string }
  prototype_uri: string | null
  relay_custom_attributes?: string[] | string | null
  request_ids?: string | null
  role_check?: string | null
  security_status: string
  sso_realm_uri: string | null
  trust_levels_by_authid?: { [key: string]: number } | null
  trust_levels_by_authrole?: { [key: string]: number } | null
  uri: string
  uri_strictness?: string | null
}

export type RealmChanges = {
  allow_connections?: boolean | null
  authmethods?: string[] | string | null
  binding_denials?: boolean | null
  call_timeout_maximum?: string | null
  circuit_breakers?: RealmDocumentCircuitBreakers[] | null
  compatibility?: string | null
  conformance?: string | null
  deduplicate_by_transaction_hash?: boolean | null
  description?: string | null
  disclosure?: string | null
  dynamic_authenticator?: RealmDocumentDynamicAuthenticator | null
  dynamic_authorizer?: RealmDocumentDynamicAuthorizer | null
  dynamic_authorizers?: RealmDocumentDynamicAuthorizers[] | null
  event_history?: HistoryDocument[] | null
  grant_precedence?: string | null
  grants?: GrantDocument[] | null
  groups?: GroupDocument[] | null
  is_prototype?: boolean | null
  is_sso_realm?: boolean | null
  limits?: RealmDocumentLimits | null
  oauth2_close_on_expiry?: boolean | null
  oauth2_issuers?: RealmDocumentOauth2Issuers[] | null
  prototype_uri?: string | null
  relay_custom_attributes?: string[] | string | null
  request_ids?: string | null
  role_check?: string | null
  security_enabled?: boolean | null
  sources?: SourceDocument[] | null
  sso_realm_uri?: string | null
  ticket_close_on_expiry?: boolean | null
  trust_levels_by_authid?: { [key: string]: number } | null
  trust_levels_by_authrole?: { [key: string]: number } | null
  unresolved?: string[] | string | null
  uri?: string
  uri_strictness?: string | null
  users?: UserDocument[] | null
}

export type RealmContract = {
  description?: string | null
  name: string
  procedures: { [key: string]: ContractDocumentProcedures }
  title?: string | null
  topics: { [key: string]: ContractDocumentTopics }
  types: { [key: string]: unknown }
  version?: string | null
}

export type RealmDocument = {
  allow_connections?: boolean | null
  apis?: ApiDocument[] | null
  authmethods?: string[] | string | null
  binding_denials?: boolean | null
  bridges?: BridgeDocument[] | null
  call_timeout_maximum?: string | null
  circuit_breakers?: RealmDocumentCircuitBreakers[] | null
  compatibility?: string | null
  conformance?: string | null
  connectors?: ConnectorDocument[] | null
  consumers?: ConsumerDocument[] | null
  contracts?: ContractDocument[] | null
  deduplicate_by_transaction_hash?: boolean | null
  description?: string | null
  disclosure?: string | null
  dynamic_authenticator?: RealmDocumentDynamicAuthenticator | null
  dynamic_authorizer?: RealmDocumentDynamicAuthorizer | null
  dynamic_authorizers?: RealmDocumentDynamicAuthorizers[] | null
  event_history?: HistoryDocument[] | null
  grant_precedence?: string | null
  grants?: GrantDocument[] | null
  graphql_schemas?: GraphqlDocument[] | null
  groups?: GroupDocument[] | null
  is_prototype?: boolean | null
  is_sso_realm?: boolean | null
  kafka_rules?: KafkaDocument[] | null
  limits?: RealmDocumentLimits | null
  mqtt_bridge_rules?: MqttBridgeDocument[] | null
  oauth2_close_on_expiry?: boolean | null
  oauth2_issuers?: RealmDocumentOauth2Issuers[] | null
  openid_providers?: OpenidDocument[] | null
  policies?: PolicyDocument[] | null
  postgres_outboxes?: PostgresDocument[] | null
  prototype_uri?: string | null
  rabbitmq_rules?: RabbitmqDocument[] | null
  relay_custom_attributes?: string[] | string | null
  request_ids?: string | null
  role_check?: string | null
  security_enabled?: boolean | null
  sources?: SourceDocument[] | null
  sso_realm_uri?: string | null
  ticket_close_on_expiry?: boolean | null
  tools?: ToolDocument[] | null
  trust_levels_by_authid?: { [key: string]: number } | null
  trust_levels_by_authrole?: { [key: string]: number } | null
  unresolved?: string[] | string | null
  uri: string
  uri_strictness?: string | null
  users?: UserDocument[] | null
  validations?: ValidationDocument[] | null
}

export type RealmDocumentCircuitBreakers = {
  failures?: number | null
  match?: string | null
  min_timeout?: string | null
  open_time?: string | null
  uri: string
}

export type RealmDocumentDynamicAuthenticator = {
  authmethods?: string[] | string | null
  procedure?: string | null
  realm?: string | null
  timeout?: string | number | null
}

export type RealmDocumentDynamicAuthorizer = {
  procedure?: string | null
  realm?: string | null
  timeout?: string | number | null
}

export type RealmDocumentDynamicAuthorizers = {
  procedure?: string | null
  realm?: string | null
  roles: string[] | string
  timeout?: string | number | null
}

export type RealmDocumentLimits = {
  byte_rate_per_address?: unknown
  byte_rate_per_realm?: unknown
  byte_rate_per_session?: unknown
  byte_rate_per_user?: unknown
  description_size?: unknown
  flood_factor?: number | null
  message_rate_per_address?: unknown
  message_rate_per_realm?: unknown
  message_rate_per_session?: unknown
  message_rate_per_user?: unknown
  on_rate_limit?: string | null
  payload_size?: unknown
  pending_calls?: unknown
  pending_calls_per_address?: unknown
  pending_calls_per_realm?: unknown
  pending_calls_per_user?: unknown
  pending_invocations?: unknown
  rate_burst?: string | null
  registrations_per_address?: unknown
  registrations_per_realm?: unknown
  registrations_per_session?: unknown
  registrations_per_user?: unknown
  routing_size?: unknown
  sessions_per_address?: unknown
  sessions_per_realm?: unknown
  sessions_per_user?: unknown
  subscriptions_per_address?: unknown
  subscriptions_per_realm?: unknown
  subscriptions_per_session?: unknown
  subscriptions_per_user?: unknown
}

export type RealmDocumentOauth2Issuers = {
  agent_scopes?: string[] | string | null
  algorithms?: string[] | string | null
  audience_claim?: string | null
  audiences?: string[] | string | null
  authid_claim?: string | null
  groups_claim?: string | null
  issuer: string
  jwks?: unknown
  jwks_uri?: string | null
  required_claims?: { [key: string]: unknown } | null
  role_claim?: string | null
  role_mapping?: { [key: string]: unknown } | null
}

export type RealmRouting = {
  call_timeout_maximum?: string | null
  circuit_breakers?: RealmDocumentCircuitBreakers[] | null
  compatibility?: string | null
  conformance?: string | null
  deduplicate_by_transaction_hash?: boolean | null
  disclosure?: string | null
  event_history?: HistoryDocument[] | null
  relay_custom_attributes?: string[] | string | null
  request_ids?: string | null
  role_check?: string | null
  trust_levels_by_authid?: { [key: string]: number } | null
  trust_levels_by_authrole?: { [key: string]: number } | null
  uri_strictness?: string | null
}

export type RefusedLogin = {
  address: string | null
  authid: string | null
  method: string | null
  node: string
  number: number
  realm: string
  reason: string
  text: string
  time: number
}

export type Registration = {
  created: string
  id: number
  invoke: string
  match: string
  uri: string
}

export type RetainedEvent = {
  args?: unknown[] | null
  kwargs?: { [key: string]: unknown } | null
  omitted?: string
  publication?: number
  topic: string
}

export type Samples = {
  callee_p99_us: number[]
  calls: number[]
  connections: number[]
  errors: number[]
  events: number[]
  heap_used_bytes: number[]
  messages_received: number[]
  messages_sent: number[]
  publications: number[]
  router_p99_us: number[]
  sessions: number[]
  time_ms: number[]
}

export type Session = {
  authextra?: { [key: string]: unknown }
  authid: string
  authmethod: string
  authprovider: string
  authrole: string
  session: number
  transport: { peer?: string; type: string }
  x_drain?: { drained: boolean; open_invocations: number }
  [key: string]: unknown
}

export type SessionRoute = {
  id: number
  match: string
  uri: string
}

export type SigningKey = {
  algorithm: string
  created_at: number
  id: string
  public_key: Jwk
  retired_at: number | null
}

export type Source = {
  authenticator?: SourceDocumentAuthenticator | null
  authid?: string | null
  authmethod: string
  cidr: string
  inherited_from?: string
  listener?: string | null
  meta: { [key: string]: unknown }
  path?: string | null
  role?: string | null
  type: string
  usernames: string[]
  version: string
}

export type SourceDocument = {
  authenticator?: SourceDocumentAuthenticator | null
  authid?: string | null
  authmethod: string
  cidr?: string | null
  listener?: string | null
  meta?: { [key: string]: unknown } | null
  path?: string | null
  role?: string | null
  usernames: string[] | string
}

export type SourceDocumentAuthenticator = {
  procedure?: string | null
  realm?: string | null
  timeout?: string | number | null
}

export type StoredEvent = {
  args?: unknown[] | null
  kwargs?: { [key: string]: unknown } | null
  omitted?: string
  publication: number
  time: string
  topic: string
}

export type Subscription = {
  created: string
  id: number
  match: string
  uri: string
}

export type Task = {
  attempt: number
  conflict?: boolean
  created: string
  due?: string
  error?: { args?: unknown[] | null; kwargs?: { [key: string]: unknown } | null; omitted?: string; uri: string }
  expires: string
  id: string
  last_error?: { message?: string; uri: string }
  output_count: number
  owner: string
  procedure: string
  result?: Payload
  state: string
  updated: string
  waiting?: { message: string; reason: string }
}

export type TaskOutput = {
  done: boolean
  offset: number
  output: Payload[]
  position: string
  task: Task
}

export type TaskPage = {
  next: string | null
  tasks: Task[]
}

export type TaskStatus = {
  all_held: boolean
  canceled: number
  completed: number
  failed: number
  lost: number
  node: string
  pending: number | null
  problem: string | null
  procedure: string
  running: number
  state: string
  waiting: number
}

export type Ticket = {
  authid: string
  authmethod: string
  authrealm: string
  expires_at: number
  id: string
  issued_at: number
  roles?: string[]
  scope: { client_id: string | null; device_id: string | null; realm: string | null; type: string }
}

export type ToolDocument = {
  arguments?: { [key: string]: unknown } | null
  description?: string | null
  format?: string | null
  hints?: ToolDocumentHints | null
  kind?: string | null
  media_type?: string | null
  name?: string | null
  positional?: unknown[] | null
  procedure?: string | null
  result?: unknown
  server?: string | null
  title?: string | null
  topic?: string | null
  uri?: string | null
  [key: string]: unknown
}

export type ToolDocumentHints = {
  destructive?: boolean | null
  idempotent?: boolean | null
  open_world?: boolean | null
  read_only?: boolean | null
}

export type ToolStatus = {
  problem?: string | null
  uri: string
}

export type ToolView = {
  arguments?: { [key: string]: unknown } | null
  description?: string | null
  format?: string | null
  hints?: ToolDocumentHints | null
  kind?: string | null
  media_type?: string | null
  name?: string | null
  positional?: unknown[] | null
  procedure?: string | null
  result?: unknown
  server?: string | null
  title?: string | null
  topic?: string | null
  uri?: string | null
  [key: string]: unknown
}

export type Top = {
  addresses: TrafficRow[]
  callers: TrafficRow[]
  losses: Loss[]
  procedures: TrafficRow[]
  realm_memory: TrafficRow[]
  sessions: TrafficRow[]
  topics: TrafficRow[]
  unreachable: string[]
  user_memory: TrafficRow[]
  users: TrafficRow[]
}

export type TraceLine = {
  args?: unknown[] | null
  cause?: string
  error?: string
  from?: string | null
  kwargs?: { [key: string]: unknown } | null
  left_out?: number
  match?: string
  node: string | null
  number?: number
  omitted?: string
  outcome?: string
  publication?: number
  realm?: string
  remedy?: string
  request?: number
  step?: string
  text?: string
  time: number
  to?: string
  to_authid?: string
  to_session?: number
  type?: string
  unreachable?: boolean
  uri?: string | null
}

export type TrafficRow = {
  address?: string | null
  authid?: string
  bytes?: number
  calls?: number
  drops?: number
  errors?: number
  events?: number
  memory?: number
  queue?: number
  realm: string
  session?: number
  time_ms?: number
  uri?: string
}

export type User = {
  aliases: string[]
  authorized_keys: string[]
  enabled: boolean
  groups: string[]
  has_authorized_keys: boolean
  has_password: boolean
  meta: { [key: string]: unknown }
  sso_realm_uri: string | null
  type: string
  username: string
  version: string
}

export type UserChanges = {
  aliases?: string[] | string | null
  authorized_keys?: string[] | string | null
  enabled?: boolean | null
  groups?: string[] | string | null
  meta?: { [key: string]: unknown } | null
  password?: UserDocumentPassword | string | (UserDocumentPassword | string)[] | null
  sso_realm_uri?: string | null
  username?: string
}

export type UserDocument = {
  aliases?: string[] | string | null
  authorized_keys?: string[] | string | null
  enabled?: boolean | null
  groups?: string[] | string | null
  meta?: { [key: string]: unknown } | null
  password?: UserDocumentPassword | string | (UserDocumentPassword | string)[] | null
  sso_realm_uri?: string | null
  username: string
}

export type UserDocumentPassword = {
  auto_correct?: unknown
  data?: unknown
  params?: unknown
  protocol?: string | null
  secret?: string | null
  type?: unknown
  version?: string | null
}

export type ValidationDocument = {
  match?: string | null
  mode: string
  uri?: string
}

export type ValidationStatus = {
  match?: string
  matches?: number
  mode?: string
  problem?: string | null
  uri: string
}

export type ValidationView = {
  match?: string | null
  mode: string
  uri?: string
}

export type Verdict = {
  arrives: boolean | null
  cause: string | null
  rules: { holds: boolean | null; remedy: string; rule: string; text: string }[]
  verdict: string
}

export type Violation = {
  contract: string
  count: number
  mode: string
  part: string
  problem: string
  sender: string
  session?: number
  time: string
  uri: string
}

export type WebhookAttempt = {
  attempt: number
  duration_ms: number
  error?: string | null
  id: string
  node?: string
  response: string
  status?: number | null
  time: string
}
