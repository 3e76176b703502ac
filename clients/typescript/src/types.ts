// The types that applications see.
import type { WampError } from './errors.js'

/** A whole number with a unit, such as `5s`. A bare number has the unit that its option states. */
export type Duration = number | `${bigint}${'ms' | 's' | 'm' | 'h' | 'd'}`

/** A value in a payload. WAMP payloads have no static type, so it is up to the application to narrow it. */
// biome-ignore lint/suspicious/noExplicitAny: `unknown` would make every handler start with a cast
export type Value = any

export type Dictionary = Record<string, Value>

export type Match = 'exact' | 'prefix' | 'wildcard'

/** A secret, or a function that is asked for the current one at every login and renewal. */
export type Credential = string | (() => string | Promise<string>)

/** A way to prove an identity. `password`, `ticket`, `wampcra` and `cryptosign` create one. */
export interface Login {
  methods: string[]
  authid?: string | undefined
  /** Whether a refused login is worth repeating, because `respond` may return a new credential. */
  isRefreshable?: boolean
  /** Returns the `authextra` of HELLO. */
  extra?(): Promise<Dictionary>
  /** Returns the answer to the router's challenge. */
  respond(challenge: Dictionary, method?: string): string | Promise<string>
}

export interface Serializer {
  /** The WebSocket subprotocol. */
  protocol: string
  encode(message: unknown[]): string | Uint8Array
  decode(data: string | Uint8Array): unknown
}

export interface ClientOptions<Time extends Duration = number> {
  /** One `ws:` or `wss:` URL, or several that are tried in turn. */
  url: string | readonly string[]
  realm: string
  /** An OAuth 2 access token, or a ticket if `authid` is set too. */
  token?: Credential | undefined
  authid?: string | undefined
  /** Another login method than `token`. */
  login?: Login | undefined
  /** JSON by default. */
  serializer?: Serializer | undefined
  /** Whether to ask for a session that survives a lost connection. True by default. */
  resume?: boolean | undefined
  /** Limits of the calls and publications that wait for a connection. */
  queue?: Partial<QueueLimits<Time>> | undefined
  /**
   * Bytes of requests that can wait for their turn while the client is connected, free of the limits of `queue`.
   * 128 MiB by default, or 0 if `queue` is set.
   */
  backlog?: number | undefined
  /** The delay between connection attempts is random, up to a limit that doubles from `initial` to `max`. */
  backoff?: Partial<Backoff<Time>> | undefined
  /** Milliseconds for opening a connection and logging in. 10,000 by default. */
  connectTimeout?: Time | undefined
  /** Milliseconds after which a silent connection is replaced. 18,000 by default. */
  silenceTimeout?: Time | undefined
  /** Certificates, headers and a proxy. Only Node.js supports them. */
  socket?: SocketOptions | undefined
  /** Replaces the platform's WebSocket. */
  WebSocket?: (new (url: string, protocol: string) => Value) | undefined
  /** Closes the client when it is aborted. */
  signal?: AbortSignal | undefined
  /** Whether every caller gets the message of a procedure's exception, as tasks and consumers do. */
  errorMessages?: boolean | undefined
  onState?: ((state: State) => void) | undefined
  /** Receives the gaps of subscriptions that have no `onGap`. They are logged by default. */
  onGap?: ((gap: Gap) => unknown) | undefined
  /** Receives the errors that no promise can report. They are logged by default. */
  onError?: ((error: Error) => void) | undefined
}

export interface SocketOptions {
  /** Further headers of the upgrade request. */
  headers?: Record<string, string> | undefined
  /** The trusted certificate authorities in PEM format, instead of the default ones. */
  ca?: string | Uint8Array | (string | Uint8Array)[] | undefined
  /** The client certificate in PEM format. */
  cert?: string | Uint8Array | undefined
  /** The private key of `cert`. */
  key?: string | Uint8Array | undefined
  /** The `http.Agent` that opens connections, for example through a proxy. */
  agent?: object | undefined
}

export interface QueueLimits<Time extends Duration = number> {
  /** 1,000 requests by default. */
  count: number
  /** 8 MiB by default. */
  bytes: number
  /** 30,000 milliseconds by default. */
  age: Time
}

export interface Backoff<Time extends Duration = number> {
  /** 250 milliseconds by default. */
  initial: Time
  /** 10,000 milliseconds by default. */
  max: Time
}

/** `closed` and `failed` are final. `failed` means that the router has refused the login. */
export type State =
  | { status: 'idle' | 'closed' }
  | { status: 'connecting' | 'reconnecting'; error?: WampError }
  | { status: 'connected'; session: SessionInfo; resumed: boolean }
  | { status: 'failed'; error: WampError }

export interface SessionInfo {
  id: number
  authid: string | undefined
  authrole: string | undefined
  /** What the router adds about the user, such as the `name` of an OpenID login. */
  authextra: Dictionary
  url: string
}

export interface RequestOptions {
  kwargs?: Dictionary | undefined
  signal?: AbortSignal | undefined
  /** Reveals the sender's identity to the receivers. */
  discloseMe?: boolean | undefined
  /** Further WAMP options, which are sent unchanged. */
  options?: Dictionary | undefined
}

export interface CallOptions<Time extends Duration = number> extends RequestOptions {
  /** Milliseconds to wait for the result, or for each progressive result. */
  timeout?: Time | undefined
  /** The call is safe to run twice, so it is repeated if its connection or its callee is lost. */
  idempotent?: boolean | undefined
}

export interface PublishOptions extends RequestOptions {
  /** The deduplication id. The client generates one by default. */
  id?: string | number | undefined
  /** Keeps the event for future subscribers. */
  retain?: boolean | undefined
  /** Set it to false to receive the event in this client too. */
  excludeMe?: boolean | undefined
  /** Set it to false to resolve as soon as the event is sent. The event can then be lost unnoticed. */
  acknowledge?: boolean | undefined
}

/** Options of everything that the client restores in a new session. */
export interface HandleOptions {
  /** Ends the handle when it is aborted, even before the client is connected. */
  signal?: AbortSignal | undefined
  /** Receives the errors of this handle instead of the client's `onError`. */
  onError?: ((error: Error) => void) | undefined
  /** Called instead of `onError` if an error ends the handle, such as a lost permission. */
  onEnd?: ((error: Error) => void) | undefined
}

export interface SubscribeOptions extends HandleOptions {
  match?: Match | undefined
  /** Where to start in a durable topic: a saved position, a time, `earliest` or `now`. */
  after?: string | null | undefined
  /** Also delivers the events that this client publishes. The topic must be durable. */
  includeOwn?: boolean | undefined
  /** Loads the application's state once subscribed, and after each gap. Events wait until it has succeeded. */
  load?: (() => unknown) | undefined
  /** Delivers the retained events first, and again after each gap. */
  retained?: boolean | undefined
  /** Called after the last retained event. `omitted` counts those that exceeded the router's limit. */
  onRetainedEnd?: ((replay: { omitted: number }) => unknown) | undefined
  /** Called in place of events that cannot be delivered. A returned promise delays later events. */
  onGap?: ((gap: Gap) => unknown) | undefined
  /** Maximum number of events that wait for a slow handler. 10,000 by default. */
  buffer?: number | undefined
}

export interface WampEvent<Args = Value[]> {
  topic: string
  args: Args
  kwargs: Dictionary
  /** In a durable topic, the value for `after` that continues after this event. */
  position: string | undefined
  publication: number
  retained: boolean
  details: Dictionary
}

export interface Gap {
  topic: string
  /**
   * - `expired`: the history no longer has the events.
   * - `deleted`: the history was deleted.
   * - `disconnected`: the topic is not durable, and the session or a node was lost.
   * - `overflow`: the topic is not durable, and the handler or the connection was too slow.
   * - `unreadable`: the serializer of this client cannot carry the event.
   */
  reason: 'expired' | 'deleted' | 'disconnected' | 'overflow' | 'unreadable'
  /** The number of missing events, if it is known. */
  missed: number | undefined
}

export interface Subscription {
  /** In a durable topic, the value for `after` that continues after the last handled event. */
  readonly position: string | undefined
  unsubscribe(): Promise<void>
}

export interface RegisterOptions extends HandleOptions {
  match?: Match | undefined
  /** Shares the procedure with other callees. */
  invoke?: 'single' | 'roundrobin' | 'random' | 'first' | 'last' | (string & {}) | undefined
  /** Maximum number of invocations that the router hands to this callee at once. */
  concurrency?: number | undefined
  discloseCaller?: boolean | undefined
  /** Further WAMP options, which are sent unchanged. */
  options?: Dictionary | undefined
}

export interface Invocation<Args = Value[]> {
  readonly procedure: string
  readonly args: Args
  readonly kwargs: Dictionary
  readonly details: Dictionary
  /** Aborted when the call is canceled, or when its result can no longer reach the caller. */
  readonly signal: AbortSignal
}

/** Returns a value, a `Result`, or a promise of either. An async generator yields progressive results. */
export type Procedure<Args = Value[]> = (invocation: Invocation<Args>) => unknown

export interface Registration {
  unregister(): Promise<void>
}

export interface TestamentOptions extends HandleOptions {
  kwargs?: Dictionary | undefined
  /** `detached` publishes at every lost connection, and `destroyed` (the default) when a session ends. */
  scope?: 'destroyed' | 'detached' | undefined
  /** The WAMP options of the publication. */
  options?: Dictionary | undefined
}

export interface Testament {
  remove(): Promise<void>
}

export interface Membership<MemberState = Dictionary> {
  /** Replaces the state. Changes in quick succession are combined. */
  update(state: MemberState): void
  leave(): Promise<void>
}

/** A user in a room, with one entry in `sessions` for each tab or device. */
export interface Member<MemberState = Dictionary> {
  readonly user: string
  readonly sessions: readonly { readonly session: number; readonly state: MemberState }[]
}

export interface PresenceChange<MemberState = Dictionary> {
  members: readonly Member<MemberState>[]
  joined: readonly Member<MemberState>[]
  updated: readonly Member<MemberState>[]
  left: readonly Member<MemberState>[]
}

export interface PresenceWatch<MemberState = Dictionary> {
  readonly members: readonly Member<MemberState>[]
  stop(): Promise<void>
}
