import { plain, tokenOrTicket } from './logins.js'
import {
  CALL_OPTIONS,
  checkOptions,
  known,
  PUBLISH_OPTIONS,
  REGISTER_OPTIONS,
  SUBSCRIBE_OPTIONS,
} from './options.js'
import { set, startCall } from './protocol/call.js'
import { Endpoint } from './protocol/endpoint.js'
import type { Environment } from './protocol/environment.js'
import { Handoff } from './protocol/handoff.js'
import { CANCELED, LIMIT_EXCEEDED, type Message, PUBLISH, withPayload } from './protocol/messages.js'
import { Peer } from './protocol/peer.js'
import { Settings } from './protocol/settings.js'
import type { Receiver, Subscriber } from './protocol/subscriber.js'
import { Result } from './result.js'
import type {
  CallOptions,
  ClientOptions,
  Dictionary,
  Duration,
  Login,
  Procedure,
  PublishOptions,
  RegisterOptions,
  Registration,
  State,
  SubscribeOptions,
  Subscription,
  Value,
  WampEvent,
} from './types.js'

/** Unread progressive results above which a call is canceled. */
const STREAM_BUFFER = 10_000

const CLIENT_OPTIONS = known(
  'url|realm|token|authid|login|serializer|resume|queue|backlog|backoff|connectTimeout|silenceTimeout|' +
    'socket|WebSocket|signal|errorMessages|onState|onGap|onError',
)

/** A WAMP client that outlives its connections and sessions. `connect` and `createClient` return one. */
export class Client {
  readonly #peer: Peer
  readonly #idPrefix: string
  #publications = 0

  /** @internal */
  constructor(options: ClientOptions<Duration>, environment: Environment) {
    checkOptions(CLIENT_OPTIONS, options)
    const randomDigits = () => Math.floor(environment.random() * 2 ** 52).toString(36)
    this.#peer = new Peer(new Settings(options, environment), loginOf(options))
    this.#idPrefix = `${randomDigits()}${randomDigits()}-`
    if (options.onState) {
      this.onState(options.onState)
    }
    if (options.signal) {
      this.#closeOnAbort(options.signal)
    }
  }

  /** @internal For the optional modules. A property would show the resume token in logs. */
  static peerOf(client: Client): Peer {
    return client.#peer
  }

  /** The same object until the state changes. */
  get state(): State {
    return this.#peer.state
  }

  /** Reports every change of the state, until the returned function is called. */
  onState(listener: (state: State) => void): () => void {
    return this.#peer.onState(listener)
  }

  /** Resolves when the client is connected. Rejects if it is closed, or if its login is refused. */
  async ready(): Promise<void> {
    for (this.#peer.use(undefined); this.state.status !== 'connected'; this.#peer.use(undefined)) {
      await new Promise<void>((resolve) => {
        const stop = this.onState(() => resolve(stop()))
      })
    }
  }

  /** Calls a procedure, and resolves to its first result. */
  call<T = Value>(
    procedure: string,
    args?: readonly unknown[],
    options: CallOptions<Duration> = {},
    ...surplus: never[]
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      checkOptions(CALL_OPTIONS, options, surplus)
      startCall(this.#peer, procedure, args, options, false, (answer) => resolve(answer[3]?.[0]), reject)
    })
  }

  /** Calls a procedure, and resolves to all its positional and keyword results. */
  callForResult<Args extends readonly unknown[] = Value[]>(
    procedure: string,
    args?: readonly unknown[],
    options: CallOptions<Duration> = {},
    ...surplus: never[]
  ): Promise<Result<Args>> {
    return new Promise((resolve, reject) => {
      checkOptions(CALL_OPTIONS, options, surplus)
      const answered = (answer: Message) => resolve(new Result(answer[3] ?? [], answer[4]))
      startCall(this.#peer, procedure, args, options, false, answered, reject)
    })
  }

  /**
   * Calls a procedure, and yields its progressive results, followed by the final result if that has a value.
   * Leaving the loop early cancels the call.
   */
  stream<T = Value>(
    procedure: string,
    args?: readonly unknown[],
    options: CallOptions<Duration> = {},
    ...surplus: never[]
  ): AsyncIterableIterator<T> {
    let fail: ((uri: string, problem: string) => void) | undefined
    const results = new Handoff<T>(() => fail?.(CANCELED, 'The results are no longer read'))
    const answered = ([, , { progress }, values = []]: Message) => {
      if (progress || values.length > 0) {
        results.push(values[0])
      }
      if (!progress) {
        results.end()
      } else if (results.size > STREAM_BUFFER) {
        fail?.(LIMIT_EXCEEDED, `More than ${STREAM_BUFFER} progressive results are unread`)
      }
    }
    try {
      checkOptions(CALL_OPTIONS, options, surplus)
      fail = startCall(this.#peer, procedure, args, options, true, answered, (error) => results.end(error))
    } catch (error) {
      results.end(error as Error)
    }
    return results
  }

  /** Publishes an event, and resolves when the router has acknowledged it. */
  publish(
    topic: string,
    args?: readonly unknown[],
    options: PublishOptions = {},
    ...surplus: never[]
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      checkOptions(PUBLISH_OPTIONS, options, surplus)
      const { signal, acknowledge = true } = options
      const wampOptions: Dictionary = acknowledge ? { acknowledge } : {}
      set(
        wampOptions,
        'x_id',
        options.id ?? (acknowledge ? this.#idPrefix + ++this.#publications : undefined),
      )
      set(wampOptions, 'retain', options.retain)
      set(wampOptions, 'exclude_me', options.excludeMe)
      set(wampOptions, 'disclose_me', options.discloseMe)
      const message = [PUBLISH, 0, Object.assign(wampOptions, options.options), topic]
      withPayload(message, args, options.kwargs)
      this.#peer.use(signal, true)
      this.#peer.outbox.submit({ message, signal, resolve: () => resolve(), reject })
    })
  }

  /** Offers a procedure in this and every later session. */
  register<Args = Value[]>(
    uri: string,
    procedure: Procedure<Args>,
    options: RegisterOptions = {},
    ...surplus: never[]
  ): Promise<Registration> {
    return this.#peer.acquire(options, () => {
      checkOptions(REGISTER_OPTIONS, options, surplus)
      const { leases } = this.#peer
      const create = (key: string) => new Endpoint(leases, key, uri)
      const endpoint = leases.get(`register ${options.match ?? 'exact'} ${uri}`, create)
      return endpoint.register(procedure as Procedure, options)
    })
  }

  /**
   * Hands a topic's events to a handler, one at a time. If the handler returns a promise, the next event waits
   * for it. The handler sees each event of a durable topic once and in order, or `onGap` is called.
   */
  subscribe<Args = Value[]>(
    topic: string,
    handler: (event: WampEvent<Args>) => unknown,
    options: SubscribeOptions = {},
    ...surplus: never[]
  ): Promise<Subscription> {
    const receiver = { event: handler as Receiver['event'], isAwaited: () => true }
    return this.#peer.acquire(options, () => {
      checkOptions(SUBSCRIBE_OPTIONS, options, surplus)
      return this.#peer.subscribe(topic, receiver, options).started
    })
  }

  /** Subscribes at once, and yields the events. The loop ends with the subscription, and the reverse. */
  events<Args = Value[]>(
    topic: string,
    options: SubscribeOptions = {},
    ...surplus: never[]
  ): AsyncIterableIterator<WampEvent<Args>> {
    let subscriber: Subscriber | undefined
    const events = new Handoff<WampEvent>(() => void subscriber?.stop())
    const receiver: Receiver = {
      event(event) {
        events.push(event)
        return events.demand()
      },
      failed: (error) => events.end(error),
      ended: () => events.abandon(),
      isAwaited: () => events.isInLoop && !events.isReaderRunning,
    }
    this.#peer
      .acquire(options, () => {
        checkOptions(SUBSCRIBE_OPTIONS, options, surplus)
        subscriber = this.#peer.subscribe(topic, receiver, options)
        return subscriber.started
      })
      .catch((error) => events.end(options.signal?.aborted ? undefined : error))
    return events as AsyncIterableIterator<WampEvent<Args>>
  }

  /**
   * Ends all subscriptions and registrations, waits up to five seconds for running invocations, received events
   * and unfinished publications, and leaves the realm. Credentials, queued requests and positions are erased.
   */
  close(): Promise<void> {
    return this.#peer.close()
  }

  #closeOnAbort(signal: AbortSignal): void {
    const close = () => void this.close()
    signal.addEventListener('abort', close)
    this.onState(({ status }) => {
      if (status === 'closed' || status === 'failed') {
        signal.removeEventListener('abort', close)
      }
    })
    if (signal.aborted) {
      close()
    }
  }
}

function loginOf({ login, token, authid }: ClientOptions<Duration>): Login | undefined {
  if (login && (token !== undefined || authid !== undefined)) {
    throw new TypeError('login cannot be combined with token or authid')
  }
  if (token !== undefined) {
    return authid === undefined ? plain(['oauth2'], authid, token) : tokenOrTicket(authid, token)
  }
  return authid === undefined ? login : plain(['tls', 'trust'], authid, '')
}
