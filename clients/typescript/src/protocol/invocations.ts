import { asError, RequestError, WampError } from '../errors.js'
import { Result, WithCheckpoint } from '../result.js'
import type { Dictionary, Invocation, Procedure, Value } from '../types.js'
import {
  CANCELED,
  ERROR,
  INVOCATION,
  isReserved,
  type Message,
  NETWORK_FAILURE,
  RUNTIME_ERROR,
  withPayload,
  YIELD,
} from './messages.js'
import type { Session } from './session.js'
import type { Settings } from './settings.js'

/** A generator pauses after this many results, so that one that never waits cannot block the event loop. */
const RESULTS_PER_TURN = 256
const BUSY_POLL_INTERVAL = 20

/** What a procedure sees of its call. */
class RunningInvocation implements Invocation {
  readonly procedure: string
  readonly args: Value[]
  readonly kwargs: Dictionary
  readonly details: Dictionary
  #controller: AbortController | undefined

  constructor(registered: string, [, , , details, args = [], kwargs = {}]: Message) {
    this.procedure = details.procedure ?? registered
    this.args = args
    this.kwargs = kwargs
    this.details = details
  }

  /** Created on demand, because a signal costs more than the rest of a call. */
  get signal(): AbortSignal {
    this.#controller ??= new AbortController()
    return this.#controller.signal
  }

  /** The signal's listeners run after the protocol has finished its step. */
  abort(reason: WampError): void {
    queueMicrotask(() => {
      this.#controller ??= new AbortController()
      this.#controller.abort(reason)
    })
  }
}

/** Runs the procedures that the router invokes in one session, and answers each invocation exactly once. */
export class Invocations {
  readonly #settings: Settings
  readonly #onDrained: () => void
  /** The unanswered invocations. */
  readonly #running = new Map<number, RunningInvocation>()
  readonly #interrupted = new WeakSet<RunningInvocation>()

  /** @param onDrained called when the last running invocation is answered */
  constructor(settings: Settings, onDrained: () => void) {
    this.#settings = settings
    this.#onDrained = onDrained
  }

  get isBusy(): boolean {
    return this.#running.size > 0
  }

  async run(session: Session, message: Message, registered: string, procedure: Procedure): Promise<void> {
    const id = message[1]
    const invocation = new RunningInvocation(registered, message)
    this.#running.set(id, invocation)
    await undefined // The protocol finishes its step first.
    try {
      let outcome: Value = procedure(invocation)
      if (typeof outcome?.then === 'function') {
        outcome = await outcome
      }
      if (typeof outcome?.[Symbol.asyncIterator] === 'function') {
        outcome = await this.#stream(session, id, invocation, outcome[Symbol.asyncIterator]())
      }
      session.send(yieldOf(id, {}, outcome))
    } catch (thrown) {
      this.#sendError(session, id, invocation, asError(thrown))
    }
    if (this.#running.get(id) === invocation) {
      this.#running.delete(id)
      if (this.#running.size === 0) {
        this.#onDrained()
      }
    }
  }

  /** The answer is still sent when the procedure ends, because a consumer waits for it to keep its order. */
  interrupt(id: number): void {
    const invocation = this.#running.get(id)
    if (invocation) {
      this.#abort(invocation, new WampError(CANCELED, 'The call was canceled'))
    }
  }

  sessionEnded(): void {
    for (const invocation of this.#running.values()) {
      this.#abort(invocation, new WampError(NETWORK_FAILURE, 'The session has ended'))
    }
    this.#running.clear()
  }

  #abort(invocation: RunningInvocation, reason: WampError): void {
    this.#interrupted.add(invocation)
    invocation.abort(reason)
  }

  /** Sends progressive results if the caller wants them, and returns the final one. */
  async #stream(
    session: Session,
    id: number,
    invocation: RunningInvocation,
    results: AsyncIterator<unknown>,
  ): Promise<unknown> {
    try {
      for (let count = 1; !this.#interrupted.has(invocation); count++) {
        const { done, value } = await results.next()
        if (done) {
          return value
        }
        if (invocation.details.receive_progress && !this.#interrupted.has(invocation)) {
          const result = value instanceof WithCheckpoint ? value.resultFor(invocation.details) : value
          session.send(yieldOf(id, { progress: true }, result))
        }
        if (count % RESULTS_PER_TURN === 0) {
          await this.#pause(1)
        }
        while (session.isBusy && !this.#interrupted.has(invocation)) {
          await this.#pause(BUSY_POLL_INTERVAL)
        }
      }
      throw new WampError(CANCELED, 'The call was canceled')
    } finally {
      await results.return?.()
    }
  }

  #pause(milliseconds: number): Promise<void> {
    return new Promise((resolve) => this.#settings.environment.after(milliseconds, resolve))
  }

  #sendError(session: Session, id: number, invocation: RunningInvocation, error: Error): void {
    const send = (uri: string, args: unknown[], kwargs?: Dictionary) =>
      session.send(withPayload([ERROR, INVOCATION, id, {}, uri], args, kwargs))
    // The failure of a nested request must not look like the router's verdict on this call. After
    // "unavailable" or "dispatched: no", this call would be run again.
    const isDeliberate =
      error instanceof WampError && !(error instanceof RequestError && isReserved(error.uri))
    const { x_task, x_consumer } = invocation.details
    const isShown = this.#settings.errorMessages || x_task || x_consumer
    try {
      if (isDeliberate) {
        const { dispatched: _, ...kwargs } = error.kwargs
        send(error.uri, error.args, kwargs)
      } else if (this.#interrupted.has(invocation)) {
        send(CANCELED, [isShown ? error.message : 'The call was canceled'])
      } else {
        this.#settings.report(error)
        send(RUNTIME_ERROR, [isShown ? error.message : 'the procedure failed'])
      }
    } catch (unsendable) {
      send(RUNTIME_ERROR, [asError(unsendable).message])
    }
  }
}

function yieldOf(id: number, options: Dictionary, outcome: unknown): Message {
  if (outcome instanceof Result) {
    return withPayload([YIELD, id, options], outcome.args, outcome.kwargs)
  }
  return outcome === undefined ? [YIELD, id, options] : [YIELD, id, options, [outcome]]
}
