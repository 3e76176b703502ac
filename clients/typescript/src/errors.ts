import type { Dictionary, Duration, Value } from './types.js'

/** Whether a failed request has had an effect. Only `no` is always safe to retry. */
export type Dispatched = 'no' | 'yes' | 'unknown'

export interface WampErrorOptions {
  /** The message alone by default. */
  args?: Value[] | undefined
  kwargs?: Dictionary | undefined
  cause?: unknown
}

/** An error with a WAMP URI. A procedure throws one to give its caller that URI. */
export class WampError extends Error {
  override name = 'WampError'
  readonly uri: string
  readonly args: Value[]
  readonly kwargs: Dictionary
  /** Set if a request of this client has failed. */
  readonly dispatched: Dispatched | undefined

  constructor(uri: string, message = uri, options: WampErrorOptions = {}) {
    super(message, options.cause === undefined ? {} : { cause: options.cause })
    this.uri = uri
    this.args = options.args ?? [message]
    this.kwargs = options.kwargs ?? {}
  }
}

/** A request of this client has failed. */
export class RequestError extends WampError {
  override name = 'RequestError'
  override readonly dispatched: Dispatched

  constructor(uri: string, message: string, dispatched: Dispatched, options?: WampErrorOptions) {
    super(uri, message, options)
    this.dispatched = dispatched
  }
}

/** Returns the error that makes a consumer's event a dead letter, or fails a task, at once. Throw it in a worker. */
export function reject(message: string): WampError {
  return new WampError('starling.error.reject', message)
}

/**
 * Returns the error that makes the router retry an event or a task after a delay. Throw it in a worker. A number
 * means seconds.
 */
export function retryAfter(
  after: Duration,
  message = `retry after ${after}${typeof after === 'number' ? ' s' : ''}`,
): WampError {
  return new WampError('starling.error.retry', message, { kwargs: { after } })
}

export function asError(thrown: unknown): Error {
  return thrown instanceof Error ? thrown : new Error(String((thrown as Error | null)?.message ?? thrown))
}
