import { RequestError, WampError } from '../errors.js'
import type { HandleOptions, Login, State, SubscribeOptions } from '../types.js'
import { Channel, type ChannelsById } from './channel.js'
import { Connection, type ConnectionListener } from './connection.js'
import type { Stop } from './environment.js'
import type { Handle } from './handle.js'
import { Invocations } from './invocations.js'
import { Leases } from './leases.js'
import {
  abortError,
  CANCELED,
  ERROR,
  EVENT,
  INTERRUPT,
  INVOCATION,
  type Message,
  TIMEOUT,
  UNAVAILABLE,
  UNREGISTERED,
  UNSUBSCRIBED,
} from './messages.js'
import { Outbox } from './outbox.js'
import type { Session } from './session.js'
import type { Settings } from './settings.js'
import type { Receiver, Subscriber } from './subscriber.js'

/** How long closing waits for running work, and then for the router's GOODBYE. */
const DRAIN_TIMEOUT = 5000
const GOODBYE_TIMEOUT = 2000

/** The client's state machine. It routes the connection's messages to the parts that handle them. */
export class Peer implements ConnectionListener {
  state: State = { status: 'idle' }
  readonly leases: Leases
  readonly outbox: Outbox
  readonly channels: ChannelsById = new Map()

  readonly #settings: Settings
  readonly #connection: Connection
  readonly #invocations = new Map<Session, Invocations>()
  readonly #listeners = new Set<(state: State) => void>()
  /** The handles that still have events to handle while the client closes. */
  readonly #finishing = new Set<Handle>()
  #url = ''
  #isRestored = false
  /** Why the client accepts no new work. */
  #endReason: WampError | undefined
  #closing: Promise<void> | undefined
  #onProgress: (() => void) | undefined

  constructor(settings: Settings, login: Login | undefined) {
    this.#settings = settings
    this.leases = new Leases(settings)
    this.outbox = new Outbox(settings, () => this.#onProgress?.())
    this.#connection = new Connection(settings, login, this)
  }

  onState(listener: (state: State) => void): Stop {
    const own = (state: State) => listener(state) // The same function can be added twice.
    this.#listeners.add(own)
    return () => void this.#listeners.delete(own)
  }

  /**
   * Checks that the client accepts new work, and connects at the first use.
   *
   * @param mayFinishWork whether a running handler may still do this while the client closes
   */
  use(signal: AbortSignal | undefined, mayFinishWork = false): void {
    if (this.#endReason && !(mayFinishWork && this.#isWorking())) {
      throw new RequestError(this.#endReason.uri, this.#endReason.message, 'no')
    }
    if (signal?.aborted) {
      throw abortError(signal, 'no')
    }
    if (this.state.status === 'idle') {
      this.#setState({ status: 'connecting' })
      this.#connection.start()
    }
  }

  /** Opens a handle. It is not async, so that the application has the handle before its handler first runs. */
  acquire<T>({ signal }: HandleOptions, open: () => Promise<T>): Promise<T> {
    try {
      this.use(signal)
      return open()
    } catch (error) {
      return Promise.reject(error)
    }
  }

  subscribe(topic: string, receiver: Receiver, options: SubscribeOptions): Subscriber {
    const { match = 'exact' } = options
    const create = (key: string) => new Channel(this.leases, key, topic, match, this.channels)
    return this.leases.get(`subscribe ${match} ${topic}`, create).subscribe(receiver, options)
  }

  close(): Promise<void> {
    this.#closing ??= this.#endReason ? Promise.resolve() : this.#close()
    return this.#closing
  }

  attached(session: Session, url: string, resumed: boolean): void {
    this.#url = url
    if (!resumed) {
      const retired = this.leases.session
      this.#releaseSession()
      this.#invocations.set(session, new Invocations(this.#settings, () => this.#onProgress?.()))
      this.leases.restore(session, () => {
        retired?.drain(true)
        this.#ready(session, false)
      })
      return
    }
    for (const lease of this.leases.all()) {
      lease.resumed()
    }
    if (this.#isRestored) {
      this.#ready(session, true)
    }
  }

  interrupted(error: WampError): void {
    const { state } = this
    this.outbox.interrupted()
    if (state.status === 'connecting' && !state.error && error.uri !== CANCELED) {
      // Otherwise a wrong URL would look like a program that hangs.
      this.#settings.report(new WampError(error.uri, `${error.message}. Retrying.`, { cause: error.cause }))
    }
    this.#setState({ status: state.status === 'connecting' ? 'connecting' : 'reconnecting', error })
  }

  sessionEnded(session: Session): void {
    if (session === this.leases.session) {
      this.#releaseSession()
    }
    this.#invocations.get(session)?.sessionEnded()
    this.#invocations.delete(session)
    this.outbox.sessionEnded(session)
    this.#onProgress?.()
  }

  refused(error: WampError): void {
    if (this.state.status !== 'connecting') {
      this.#settings.report(error)
    }
    this.#endReason = error
    this.outbox.close(error)
    for (const lease of this.leases.all()) {
      lease.revoked(error)
    }
    this.#setState({ status: 'failed', error })
  }

  acknowledged(): void {
    this.outbox.flush()
  }

  received(session: Session, message: Message, size: number): void {
    const [type, id, third] = message
    if (type === INVOCATION) {
      this.#invoke(session, message)
    } else if (type === INTERRUPT) {
      this.#invocations.get(session)?.interrupt(id)
    } else if (session !== this.leases.session) {
      if (type !== EVENT) {
        session.answer(message)
        this.outbox.flush()
      }
    } else if (type === EVENT) {
      this.channels.get(id)?.receive(message, size)
    } else if (type === UNSUBSCRIBED && id === 0) {
      const channel = this.channels.get(third.subscription)
      channel?.revoked(revocation(third.reason, `subscription to ${channel.topic}`))
    } else if (type === UNREGISTERED && id === 0) {
      const endpoint = session.endpoints.get(third.registration)
      endpoint?.revoked(revocation(third.reason, `registration of ${endpoint.uri}`))
    } else {
      session.answer(message)
    }
  }

  #releaseSession(): void {
    this.#isRestored = false
    this.leases.sessionEnded()
    this.outbox.open()
  }

  #isWorking(): boolean {
    return this.#finishing.size > 0 || [...this.#invocations.values()].some(({ isBusy }) => isBusy)
  }

  #invoke(session: Session, message: Message): void {
    const endpoint = session.endpoints.get(message[2])
    if (endpoint) {
      this.#invocations
        .get(session)
        ?.run(session, message, endpoint.uri, endpoint.procedure)
        .catch((error) => this.#settings.report(error))
    } else {
      session.send([
        ERROR,
        INVOCATION,
        message[1],
        {},
        UNAVAILABLE,
        ['The procedure is no longer registered'],
      ])
    }
  }

  #ready(session: Session, resumed: boolean): void {
    const { authid, authrole, authextra } = session.details
    this.#isRestored = true
    this.#setState({
      status: 'connected',
      session: { id: session.id, authid, authrole, authextra: authextra ?? {}, url: this.#url },
      resumed,
    })
    this.outbox.open(session)
  }

  async #close(): Promise<void> {
    const reason = new RequestError(CANCELED, 'The client is closed', 'no')
    this.#endReason = reason
    const leases = this.leases.all().filter(({ endsFirst }) => endsFirst)
    for (const handle of leases.flatMap(({ handles }) => [...handles])) {
      this.#finish(handle, reason)
    }
    const isAttached = this.#connection.session?.isAttached
    if (!isAttached && !this.#isWorking()) {
      this.outbox.cancelQueuedCalls(reason)
    }
    if (isAttached || this.#isWorking() || this.outbox.isBusy) {
      const released = Promise.all(leases.map((lease) => lease.settled()))
      await this.#within(
        DRAIN_TIMEOUT,
        released.then(() => this.#drained()),
      )
      for (const handle of this.#finishing) {
        handle.report(new WampError(TIMEOUT, 'The client has closed before all received events were handled'))
        handle.end(reason)
      }
      await this.#within(GOODBYE_TIMEOUT, this.#connection.leave())
    }
    this.outbox.close(reason)
    this.#connection.stop()
    for (const lease of this.leases.all()) {
      lease.end(reason)
    }
    this.#setState({ status: 'closed' })
  }

  #finish(handle: Handle, reason: WampError): void {
    const finished = handle.finish(reason)
    if (finished) {
      this.#finishing.add(handle)
      void finished.then(() => {
        this.#finishing.delete(handle)
        this.#onProgress?.()
      })
    }
  }

  async #drained(): Promise<void> {
    while (this.#isWorking() || this.outbox.isBusy) {
      await new Promise<void>((resolve) => {
        this.#onProgress = resolve
      })
    }
  }

  #within(milliseconds: number, work: Promise<unknown>): Promise<void> {
    return new Promise((resolve) => {
      const stopTimer = this.#settings.environment.after(milliseconds, resolve)
      void work.then(stopTimer).then(resolve)
    })
  }

  /** Listeners run after the protocol has finished its step, so they can do anything with the client. */
  #setState(state: State): void {
    this.state = state
    for (const listener of this.#listeners) {
      Promise.resolve()
        .then(() => (this.#listeners.has(listener) ? listener(state) : undefined))
        .catch((error) => this.#settings.report(error))
    }
  }
}

function revocation(reason: string | undefined, subject: string): WampError {
  const message = `The router has revoked the ${subject}`
  // The specification allows any text as the reason.
  return reason === undefined || /^[^\s.]+(\.[^\s.]+)+$/.test(reason)
    ? new WampError(reason ?? CANCELED, message)
    : new WampError(CANCELED, `${message}: ${reason}`)
}
