// The objects of administration, as docs/administration.md has them.

/** An item of `cluster.overview`. */
export interface NodeOverview {
  node: string
  version: string
  state: string
  started_at: number
  time_ms: number
  sessions: number
  heap_used_bytes: number
  heap_max_bytes: number
  warnings: string[]
  samples: Samples
}

/** Numbers of the last hour, a list for each; counts are those since the node's start. */
export type Samples = Record<
  | 'time_ms'
  | 'connections'
  | 'sessions'
  | 'messages_received'
  | 'messages_sent'
  | 'calls'
  | 'publications'
  | 'events'
  | 'errors'
  | 'heap_used_bytes'
  | 'callee_p99_us'
  | 'router_p99_us',
  number[]
>

export interface Alarm {
  name: string
  subject: string
  severity: string
  nodes: string[]
  raised_at: number
  text: string
  /** The name of the alarm that explains this one. In a list, consequences follow their cause. */
  caused_by?: string
}

export interface PastAlarm extends Omit<Alarm, 'nodes'> {
  node: string
  cleared_at: number
}

export interface Listener {
  node: string
  name: string
  type: string
  state: string
  urls: string[]
  for_clients: boolean
}

/** Entries that count refused calls or record removed files have only some of the fields. */
export interface AuditEntry {
  node: string
  seq: number
  time: string
  who?: { realm: string; authid: string; name?: string; authmethod: string; address: string | null }
  procedure?: string
  realm?: string
  object?: string
  error?: string | null
  before?: Record<string, unknown> | null
  after?: Record<string, unknown> | null
  number?: number
  omitted?: string
}

export interface Payload {
  args?: unknown[]
  kwargs?: Record<string, unknown>
  /** Why the arguments are missing. */
  omitted?: string
}

/** The result of `try.call` and `try.publish`. */
export interface Outcome extends Payload {
  error?: string
}

export type Schema = Record<string, unknown>

/** What a callee or an administrator has written about a procedure. */
export interface Description {
  description?: unknown
  arguments?: Schema
  positional?: string[]
}

export interface DeadLetter extends Payload {
  publication: number
  dead_letter_publication: number
  failed_at: string
  topic: string
  time: string
  x_id: string | null
  attempt: number
  error: string | null
  message: string | null
}

export interface ClusterNode {
  name: string
  id: string | null
  self: boolean
  state: string
  refused: string | null
  address: string | null
  version: string | null
  started_at: number | null
  heard_at: number | null
  sessions: number | null
  round_trip_us: number | null
  behind: number | null
}

export interface Cluster {
  cluster: string | null
  nodes: ClusterNode[]
  warnings: string[]
}

export interface Member {
  name: string
  id: string
  state: string
  not_linked_to: string[]
}

export interface Realm {
  uri: string
  description: string | null
  is_prototype: boolean
  prototype_uri: string | null
  is_sso_realm: boolean
  sso_realm_uri: string | null
  allow_connections: boolean
  authmethods: string[]
  security_status: string
  limits: Record<string, unknown>
}

/** A provider whose tokens a realm accepts. */
export interface Issuer {
  issuer: string
  audiences: string[]
  authid_claim: string
  groups_claim: string | null
  role_mapping: Record<string, string>
}

export interface Session {
  session: number
  authid: string
  authrole: string
  authmethod: string
  authprovider: string
  transport: { type: string; peer?: string }
  /** These three are only in lists. An older node does not report `joined_at`. */
  client_id?: string | null
  node?: string
  joined_at?: number
  [more: string]: unknown
}

/** The result of `session.inspect`. The lists can be shorter than their counts. */
export interface Inspection {
  node: string
  listener: string
  joined_at: number
  queued_bytes: number
  registration_count: number
  registrations: SessionRoute[]
  subscription_count: number
  subscriptions: SessionRoute[]
}

export type SessionRoute = Pick<Route, 'id' | 'uri' | 'match'>

/** A registration or a subscription. */
export interface Route {
  id: number
  uri: string
  match: string
  created: string
  invoke?: string
  callees?: number
  subscribers?: number
}

export interface User {
  username: string
  groups: string[]
  enabled: boolean
  meta: Record<string, unknown>
  aliases: string[]
  sso_realm_uri: string | null
  has_password: boolean
  has_authorized_keys: boolean
}

export interface Group {
  name: string
  groups: string[]
  meta: Record<string, unknown>
}

export interface Grant {
  roles: string[]
  resources: { uri: string; match: string }[]
  permissions: string[]
  effect: string
}

export interface Source {
  usernames: string | string[]
  cidr: string
  authmethod: string
}

export interface Ticket {
  id: string
  authid: string
  authmethod: string
  issued_at: number
  expires_at: number
  scope: { type: string; client_id: string | null; device_id: string | null }
}

export interface Explanation {
  allowed: boolean
  outcome: string
  rule: { grant: Grant; via: string[] } | null
  near_misses: { grant: Grant; differs: string }[]
}

export interface History {
  uri: string
  match: string
  durable: boolean
  events: number
  size: string | number
  time?: string
  full: string
  copies: number
  copies_missing: string
  zone_replication: string
  stored_events: number
  stored_bytes: number
  oldest_at: number | null
  latest_at: number | null
}

export interface Consumer {
  name: string
  topic: string
  match: string
  procedure: string
  start: string
  window: number | null
  key: string | null
  timeout: string
  attempts: number | null
  dead_letter: string | null
  details_arg: string | null
  created_by: string
  paused: boolean
  node: string | null
  pending: number
  in_flight: number
  retrying: number
  next_attempt: string | null
  delayed: number
  dead_letters: number
  rate: number
  behind_since: string | null
  missed: number
  waits: string | null
  last_error: string | null
}

export interface Api {
  id: string
  name?: string
  realm_uri: string
  versions?: Record<string, { base_path?: string; paths?: Record<string, object> }>
  /** Paths that others had first. */
  refused?: string[]
}

/** A document with rules for Kafka. */
export interface Rules {
  id: string
}

export interface RulesStatus {
  id: string
  paused: boolean
  sent: number
  received: number
  send_errors: number
  unreadable: number
  last_error: string | null
  consumers: { topics: string[]; group: string; state: string; lag: number }[]
  connections: Record<string, { spool_bytes: number; away: boolean } | string>
}

export interface Bridge {
  name: string
  urls: string[]
  realms: { uri: string }[]
}

export interface Crossed {
  events: number
  calls: number
  lost: number
}

/** A realm of a bridge. */
export interface Span {
  bridge: string
  node: string | null
  state: string
  realm?: string
  since?: string
  problem?: string | null
  /** Why something does not cross, by its name. */
  refused?: Record<string, string>
  /** When the oldest event was published that has yet to cross, by durable topics. */
  waits?: Record<string, string>
  pending?: number
  in_flight?: number
  rate?: number
  lost?: number
  out?: Crossed
  in?: Crossed
}

/** Whether a message would arrive. */
export interface Verdict {
  /** Null if it is unknown, and so is `holds`. */
  arrives: boolean | null
  verdict: string
  rules: { rule: string; holds: boolean | null; text: string; remedy: string }[]
}

/** A message that passes, or was lost. */
export interface Passage extends Payload {
  time: number
  node: string
  realm: string
  type: string
  uri: string | null
  /** Such as `4711 (ann)` or `the router`. */
  from: string | null
  to: string
  outcome?: string
  cause?: string
  text?: string
  /** The URI of an ERROR. */
  error?: string
  /** The request id of a message that belongs to a call. */
  request?: number
  /** In place of messages: so many were too many. */
  left_out?: number
}

export interface Loss extends Passage {
  remedy: string
  number: number
}

/** Logins that failed in the same way. */
export interface RefusedLogin {
  time: number
  node: string
  realm: string
  authid: string | null
  address: string | null
  method: string | null
  reason: string
  text: string
  number: number
}

/** The traffic of something in the last minute; each kind has some of the names and measures. */
export type Busy = {
  realm: string
  uri?: string
  session?: number
  authid?: string
  address?: string | null
} & Partial<Record<Measure, number>>

export type Measure = 'calls' | 'events' | 'bytes' | 'errors' | 'drops' | 'queue' | 'time_ms' | 'memory'

export type Top = Record<'procedures' | 'topics' | 'sessions' | 'users' | 'addresses' | 'callers', Busy[]> & {
  realm_memory: Busy[]
  user_memory: Busy[]
  unreachable: string[]
}
