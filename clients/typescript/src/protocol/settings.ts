import { milliseconds } from '../duration.js'
import { asError } from '../errors.js'
import { json } from '../serializers/json.js'
import type { Backoff, ClientOptions, Duration, Gap, QueueLimits, Serializer } from '../types.js'
import type { Environment } from './environment.js'

/** A client's checked options with their defaults. It holds no credentials. */
export class Settings {
  readonly environment: Environment
  readonly urls: readonly string[]
  readonly realm: string
  readonly serializer: Serializer
  readonly resume: boolean
  readonly errorMessages: boolean
  readonly queue: QueueLimits
  readonly backlog: number
  readonly connectTimeout: number
  readonly silenceTimeout: number
  readonly onGap: (gap: Gap) => unknown
  readonly #backoff: Backoff
  readonly #onError: (error: Error) => void

  constructor(options: ClientOptions<Duration>, environment: Environment) {
    this.environment = environment
    this.urls = [options.url].flat()
    this.realm = options.realm
    this.serializer = options.serializer ?? json
    this.resume = options.resume ?? true
    this.errorMessages = options.errorMessages ?? false
    this.queue = {
      count: atLeast(0, 'queue.count', options.queue?.count ?? 1000),
      bytes: atLeast(0, 'queue.bytes', options.queue?.bytes ?? 8 << 20),
      age: timeOfAtLeast(0, 'queue.age', options.queue?.age ?? 30_000),
    }
    this.backlog = atLeast(0, 'backlog', options.backlog ?? (options.queue ? 0 : 128 << 20))
    this.connectTimeout = timeOfAtLeast(1, 'connectTimeout', options.connectTimeout ?? 10_000)
    this.silenceTimeout = timeOfAtLeast(1, 'silenceTimeout', options.silenceTimeout ?? 18_000)
    this.#backoff = {
      initial: timeOfAtLeast(1, 'backoff.initial', options.backoff?.initial ?? 250),
      max: timeOfAtLeast(1, 'backoff.max', options.backoff?.max ?? 10_000),
    }
    this.onGap = options.onGap ?? logGap
    this.#onError = options.onError ?? logError

    if (this.urls.length === 0 || !this.urls.every((url) => /^wss?:\/\/[^/]/.test(url))) {
      throw new TypeError('url must be a ws:// or wss:// URL, or a list of them')
    }
    if (typeof this.realm !== 'string' || !this.realm) {
      throw new TypeError('realm must be the URI of a realm')
    }
  }

  /** Returns the milliseconds to wait after a number of consecutive failures. */
  retryDelay(failures: number): number {
    return this.environment.random() * Math.min(this.#backoff.max, this.#backoff.initial * 2 ** failures)
  }

  /** Hands an error to the application, once the protocol has finished its current step. */
  report(thrown: unknown, onError = this.#onError): void {
    Promise.resolve(asError(thrown)).then(onError).catch(logError)
  }
}

export function atLeast(minimum: number, name: string, value: number): number {
  if (typeof value !== 'number' || !(value >= minimum)) {
    throw new TypeError(`${name} must be a number of at least ${minimum}`)
  }
  return value
}

/** Returns milliseconds. */
export function timeOfAtLeast(minimum: number, name: string, value: Duration): number {
  return atLeast(minimum, name, milliseconds(name, value))
}

function logGap({ topic, reason, missed }: Gap): void {
  console.warn(`WAMP: ${missed ?? 'an unknown number of'} events of ${topic} were missed (${reason})`)
}

function logError(error: unknown): void {
  console.error('WAMP:', error)
}
