import { byteLength } from '../bytes.js'
import { type Dispatched, RequestError, type WampError } from '../errors.js'
import type { Data, Stop } from './environment.js'
import {
  abortError,
  CALL,
  CANCEL,
  ERROR,
  errorOf,
  isReserved,
  LIMIT_EXCEEDED,
  type Message,
  NETWORK_FAILURE,
  RESULT,
  RUNTIME_ERROR,
  TIMEOUT,
} from './messages.js'
import { encode, type Session } from './session.js'
import type { Settings } from './settings.js'

/** The router remembers a deduplication id for two minutes. The rest is a margin for the way there. */
const DEDUPLICATION_WINDOW = 90_000

/** How long after a call's deadline the router can still end it. A shorter timeout is its own grace period. */
const TIMEOUT_GRACE_MAX = 1000

/** A WebSocket has no event for an emptied buffer. */
const BUSY_POLL_INTERVAL = 10

/** About what a waiting request takes in addition to its message. */
const REQUEST_BYTES = 512

/** A call or a publication, and the receiver of its outcome. */
export interface Submission {
  message: Message
  signal: AbortSignal | undefined
  timeout?: number | undefined
  /** Receives each progressive result and the final answer. It gets none if the message expects none. */
  resolve(answer?: Message): void
  reject(error: RequestError): void
}

class Request {
  readonly submission: Submission
  /** The encoded message. Later changes to the application's objects do not affect it. */
  data: Data = ''
  /** The session and the request id, while the request is open. */
  session: Session | undefined
  id: number | undefined
  /** When the request was first sent. */
  sentAt: number | undefined
  /** The identity under which the router recognizes a repeated publication. */
  identity: string | undefined
  wasLost = false
  hasProgress = false
  queuedBytes = 0
  queuedUntil = 0
  stopQueueTimeout: Stop | undefined
  stopTimeout: Stop | undefined
  stopAbort: Stop | undefined

  constructor(submission: Submission) {
    this.submission = submission
  }

  get isCall(): boolean {
    return this.submission.message[0] === CALL
  }

  get dispatched(): Dispatched {
    return this.hasProgress ? 'yes' : this.sentAt === undefined ? 'no' : 'unknown'
  }
}

/** Sends calls and publications in order, queues them while that is impossible, and ends every one of them. */
export class Outbox {
  readonly #settings: Settings
  readonly #onDrained: () => void
  #queued = new Set<Request>()
  #queuedBytes = 0
  readonly #sent = new Set<Request>()
  #publications = 0
  /** While the client is connected, requests wait only for their turn, and have no age limit. */
  #isOnline = false
  #stopPolling: Stop | undefined
  #session: Session | undefined
  /** The publications of retired sessions. New requests wait for them, so that none is overtaken. */
  #earlier: Request[] = []

  /** @param onDrained called when the last unfinished publication ends */
  constructor(settings: Settings, onDrained: () => void) {
    this.#settings = settings
    this.#onDrained = onDrained
  }

  get isBusy(): boolean {
    return this.#publications > 0
  }

  /** Returns a function that fails the request, unless it has ended. */
  submit(submission: Submission): (uri: string, problem: string) => void {
    const { message, signal } = submission
    const request = new Request(submission)
    this.#publications += request.isCall ? 0 : 1
    if (signal) {
      const abort = () => this.#cancel(request, abortError(signal, request.dispatched))
      signal.addEventListener('abort', abort)
      request.stopAbort = () => signal.removeEventListener('abort', abort)
    }
    this.#restartTimeout(request)
    try {
      const session = this.#sendable()
      if (signal?.aborted) {
        throw abortError(signal, 'no')
      } else if (session && this.#queued.size === 0) {
        this.#send(session, request, message)
      } else {
        this.#admit(request)
      }
    } catch (error) {
      this.#fail(request, error as RequestError)
    }
    return (uri, problem) => this.#cancel(request, new RequestError(uri, problem, request.dispatched))
  }

  /** Starts to use a session whose registrations and subscriptions are restored. Without one, requests wait. */
  open(session?: Session): void {
    this.#session = session
    this.#isOnline ||= session?.isAttached ?? false
    this.#earlier = [...this.#sent].filter((request) => !request.isCall && request.session !== session)
    this.flush()
  }

  /** Starts the age limit of the requests that were waiting for their turn. */
  interrupted(): void {
    this.#isOnline = false
    for (const request of this.#queued) {
      if (request.queuedUntil === Infinity) {
        this.#limitAge(request, this.#settings.queue.age)
      }
    }
  }

  flush(): void {
    const { environment, serializer } = this.#settings
    for (const request of this.#queued) {
      const session = this.#sendable()
      if (!session) {
        this.#pollWhileBusy()
        return
      }
      // The queue's timer is late if the process was suspended.
      if (environment.now() > request.queuedUntil) {
        this.#expire(request)
      } else if (request.wasLost && !request.isCall && request.identity !== identityOf(session)) {
        this.#lose(request)
      } else {
        this.#dequeue(request)
        try {
          this.#send(session, request, serializer.decode(request.data) as Message)
        } catch (error) {
          const { uri, message } = error as RequestError
          this.#fail(request, new RequestError(uri, message, request.dispatched))
        }
      }
    }
  }

  /** Fails a session's open requests. Those that are safe to repeat go to the front of the queue instead. */
  sessionEnded(session: Session): void {
    const now = this.#settings.environment.now()
    const later = this.#queued
    this.#queued = new Set()
    for (const request of [...this.#sent].filter((request) => request.session === session)) {
      this.#sent.delete(request)
      request.wasLost = true
      if (request.identity !== undefined) {
        this.#enqueue(request, (request.sentAt as number) + DEDUPLICATION_WINDOW - now)
      } else if (request.submission.message[2].x_idempotent && !request.hasProgress) {
        this.#enqueue(request, this.#settings.queue.age)
      } else {
        this.#lose(request)
      }
    }
    for (const request of later) {
      this.#queued.add(request)
    }
    this.open(this.#session === session ? undefined : this.#session)
  }

  cancelQueuedCalls(reason: WampError): void {
    this.#failAll(
      [...this.#queued].filter(({ isCall }) => isCall),
      reason,
    )
  }

  close(reason: WampError): void {
    this.#stopPolling?.()
    this.#failAll([...this.#sent, ...this.#queued], reason)
  }

  #failAll(requests: Request[], { uri, message }: WampError): void {
    for (const request of requests) {
      this.#fail(request, new RequestError(uri, message, request.dispatched))
    }
  }

  #sendable(): Session | undefined {
    const mustWait = this.#session?.isBusy || this.#earlier.some((request) => this.#sent.has(request))
    return mustWait ? undefined : this.#session
  }

  #pollWhileBusy(): void {
    if (this.#session?.isAttached && this.#queued.size > 0) {
      this.#stopPolling ??= this.#settings.environment.after(BUSY_POLL_INTERVAL, () => {
        this.#stopPolling = undefined
        this.flush()
      })
    }
  }

  #admit(request: Request): void {
    const { queue, backlog, serializer } = this.#settings
    request.data = encode(serializer, request.submission.message)
    const count = this.#queued.size + 1
    const bytes = this.#queuedBytes + byteLength(request.data)
    const fitsBacklog = this.#isOnline && bytes + count * REQUEST_BYTES <= backlog
    if (!fitsBacklog && (count > queue.count || bytes > queue.bytes)) {
      throw new RequestError(LIMIT_EXCEEDED, 'The queue of unsent requests is full', 'no')
    }
    this.#enqueue(request, fitsBacklog ? Infinity : queue.age)
    this.#pollWhileBusy()
  }

  #enqueue(request: Request, maxAge: number): void {
    request.queuedBytes = byteLength(request.data)
    this.#limitAge(request, maxAge)
    this.#queued.add(request)
    this.#queuedBytes += request.queuedBytes
  }

  #limitAge(request: Request, maxAge: number): void {
    const { environment } = this.#settings
    request.queuedUntil = environment.now() + maxAge
    if (maxAge < Infinity) {
      request.stopQueueTimeout = environment.after(maxAge, () => this.#expire(request))
    }
  }

  #dequeue(request: Request): void {
    if (this.#queued.delete(request)) {
      this.#queuedBytes -= request.queuedBytes
      request.stopQueueTimeout?.()
    }
  }

  #send(session: Session, request: Request, message: Message): void {
    const { x_retained_stored, x_retained_remove, x_retained_revision } = message[2]
    if (
      (x_retained_stored || x_retained_remove || x_retained_revision) &&
      !session.supports('retained_state')
    ) {
      throw new RequestError('wamp.error.feature_not_supported', 'The router has no live state', 'no')
    }
    if (!request.isCall && !message[2].acknowledge) {
      session.request(message)
      this.#finish(request)
      request.submission.resolve()
      return
    }
    request.data = session.request(message, (answer) => this.#answered(request, answer))
    request.session = session
    request.id = message[1]
    request.sentAt ??= this.#settings.environment.now()
    request.identity = request.isCall ? undefined : identityOf(session)
    this.#sent.add(request)
  }

  #answered(request: Request, answer: Message): void {
    if (!this.#sent.has(request)) {
      return
    }
    if (answer[0] === ERROR) {
      const dispatched = request.isCall ? callOutcome(answer) : publicationOutcome(answer)
      const mayHaveRunBefore = dispatched === 'no' && request.wasLost
      const isTimeoutAfterProgress = request.hasProgress && answer[4] === TIMEOUT
      const known = isTimeoutAfterProgress ? 'yes' : mayHaveRunBefore ? 'unknown' : dispatched
      this.#fail(request, errorOf(answer, known))
      return
    }
    if (answer[0] === RESULT && answer[2].progress) {
      request.hasProgress = true
      this.#restartTimeout(request)
    } else {
      this.#finish(request)
    }
    request.submission.resolve(answer)
  }

  #restartTimeout(request: Request): void {
    const { timeout } = request.submission
    if (!timeout) {
      return
    }
    const { environment } = this.#settings
    const cancel = () =>
      this.#cancel(request, new RequestError(TIMEOUT, `No result after ${timeout} ms`, request.dispatched))
    request.stopTimeout?.()
    request.stopTimeout = environment.after(timeout, () => {
      // Starling counts its own timeouts against a callee, so its timer must expire first.
      if (request.session?.isAttached && request.session.isStarling) {
        request.stopTimeout = environment.after(Math.min(timeout, TIMEOUT_GRACE_MAX), cancel)
      } else {
        cancel()
      }
    })
  }

  #cancel(request: Request, error: RequestError): void {
    if (this.#sent.has(request) && request.isCall) {
      request.session?.send([CANCEL, request.id, { mode: 'killnowait' }])
    }
    if (this.#sent.has(request) || this.#queued.has(request)) {
      this.#fail(request, error)
    }
  }

  #expire(request: Request): void {
    this.#fail(
      request,
      new RequestError(TIMEOUT, 'The router was unreachable for too long', request.dispatched),
    )
  }

  #lose(request: Request): void {
    const problem = 'The session was lost before the router answered'
    this.#fail(request, new RequestError(NETWORK_FAILURE, problem, request.dispatched))
  }

  #fail(request: Request, error: RequestError): void {
    this.#dequeue(request)
    this.#finish(request)
    request.submission.reject(error)
  }

  #finish(request: Request): void {
    this.#sent.delete(request)
    request.stopTimeout?.()
    request.stopAbort?.()
    if (!request.isCall && --this.#publications === 0) {
      this.#onDrained()
    }
  }
}

/** Only Starling deduplicates publications, and only those of one logged-in user. */
function identityOf({ isStarling, details }: Session): string | undefined {
  return isStarling && details.authmethod !== 'anonymous' ? details.authid : undefined
}

function callOutcome([, , , , uri, , kwargs]: Message): Dispatched {
  if (['no', 'yes', 'unknown'].includes(kwargs?.dispatched)) {
    return kwargs.dispatched
  }
  // Both routers and callees send the standard errors.
  return isReserved(uri) && uri !== RUNTIME_ERROR ? 'unknown' : 'yes'
}

function publicationOutcome([, , , , uri]: Message): Dispatched {
  return uri === 'starling.error.deferred' || uri === 'starling.error.kafka_failed' ? 'yes' : 'no'
}
