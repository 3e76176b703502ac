import { Client } from './client.js'
import { milliseconds } from './duration.js'
import type { WampError } from './errors.js'
import { checkOptions, HANDLE_OPTIONS, known } from './options.js'
import { Handle } from './protocol/handle.js'
import { Replica } from './protocol/replica.js'
import type { Duration, HandleOptions, Match, Value, WampEvent } from './types.js'

/** `stale` while the client is offline or reloads, and `incomplete` if a value may be missing or wrong. */
export type MapStatus = 'live' | 'stale' | 'incomplete' | 'ended'

/** A topic's URI, or a typed topic. */
export type MapKey = string | { readonly uri: string }

/** A typed topic, or any pattern with an optional function that reads its values. */
export interface MapSource<T, Sent = T> {
  readonly uri: string
  readonly match?: Match | undefined
  read?(event: WampEvent): Promise<[T, ...unknown[]]>
  /** Only supplies the type that `set` accepts. */
  publish?(this: never, client: never, payload: Sent): unknown
}

export interface WriteOptions<Time extends Duration = number> {
  /** A lower revision never replaces a higher one. */
  revision?: number | undefined
  /** Seconds after which the value expires. */
  ttl?: Time | undefined
  /** Whether to wait until the change is on two disks, or on one if its node is alone. True by default. */
  stored?: boolean | undefined
  signal?: AbortSignal | undefined
}

/** The retained values of a pattern, by topic. It follows the cluster across sessions. */
export interface LiveMap<T = Value, Sent = T> {
  /** One object that changes in place. */
  readonly values: ReadonlyMap<string, T>
  readonly status: MapStatus
  /** The topic that was written last. Its value may have been removed since. */
  readonly newest: string | undefined
  get(key: MapKey): T | undefined
  set(key: MapKey, value: Sent, options?: WriteOptions<Duration>): Promise<void>
  delete(key: MapKey, options?: Omit<WriteOptions, 'ttl'>): Promise<void>
  /** Reports all topics or only one, now and after each change, until the returned function is called. */
  onChange(listener: (topics: readonly string[]) => unknown, only?: string): () => void
  stop(): Promise<void>
}

const WRITE_OPTIONS = /* @__PURE__ */ known('revision|ttl|stored|signal')

/** Opens a live map, and resolves when its first snapshot is complete. */
export function watchMap<T = Value, Sent = T>(
  client: Client,
  source: MapSource<T, Sent>,
  options: HandleOptions = {},
): Promise<LiveMap<T, Sent>> {
  const peer = Client.peerOf(client)
  const { uri, match = 'exact' } = source
  return peer.acquire(options, () => {
    checkOptions(HANDLE_OPTIONS, options)
    if (typeof uri !== 'string') {
      throw new TypeError("A map needs a typed topic, or a pattern such as { uri: 'a.', match: 'prefix' }")
    }
    const replica = peer.leases.get(`map ${match} ${uri}`, (key) => new Replica(peer, key, uri, match))
    const map = new MapHandle(client, replica, source, options)
    return map.started.then(() => map)
  })
}

/** Writes a topic's retained value without watching it. A typed topic supplies the value's type. */
export function setRetained<Sent = Value>(
  client: Client,
  key: string | Pick<MapSource<unknown, Sent>, 'uri' | 'publish'>,
  value: Sent,
  options: WriteOptions<Duration> = {},
  ...surplus: never[]
): Promise<void> {
  return write(client, key, [value], options, surplus)
}

/** Removes a topic's retained value without watching it. */
export function deleteRetained(
  client: Client,
  key: MapKey,
  options: Omit<WriteOptions, 'ttl'> = {},
  ...surplus: never[]
): Promise<void> {
  return write(client, key, undefined, options, surplus)
}

async function write(
  client: Client,
  key: MapKey,
  args: [unknown] | undefined,
  given: WriteOptions<Duration>,
  surplus: unknown[],
): Promise<void> {
  checkOptions(WRITE_OPTIONS, given, surplus)
  const { revision, ttl, stored = true, signal } = given
  const seconds = typeof ttl === 'string' ? Math.ceil(milliseconds('ttl', ttl) / 1000) : ttl
  if (!Number.isInteger(revision ?? 0) || !Number.isInteger(seconds ?? 1) || (seconds ?? 1) < 1) {
    throw new TypeError('revision must be an integer, and ttl a positive integer')
  }
  const options = {
    x_retained_stored: stored,
    x_retained_remove: !args || undefined,
    x_retained_revision: revision,
    _retained_ttl: seconds,
  }
  await client.publish(topicOf(key), args, { retain: true, excludeMe: false, signal, options })
}

function topicOf(key: MapKey): string {
  return typeof key === 'string' ? key : key.uri
}

class MapHandle<T, Sent> extends Handle implements LiveMap<T, Sent> {
  readonly values = new Map<string, T>()
  status: MapStatus = 'stale'

  readonly #client: Client
  readonly #replica: Replica
  readonly #source: MapSource<T, Sent>
  readonly #listeners = new Map<string | undefined, Set<(topics: readonly string[]) => void>>()
  readonly #outdated: Set<string>
  readonly #unreadable = new Set<string>()
  readonly #stopState: () => void
  #updating: Promise<void> | undefined

  constructor(client: Client, replica: Replica, source: MapSource<T, Sent>, options: HandleOptions) {
    super(Client.peerOf(client).leases.settings, replica, options, undefined)
    this.#client = client
    this.#replica = replica
    this.#source = source
    this.#outdated = new Set(replica.events.keys())
    this.#stopState = client.onState(() => this.changed())
    replica.add(this)
    this.changed()
  }

  get newest(): string | undefined {
    return this.#replica.newest
  }

  get(key: MapKey): T | undefined {
    return this.values.get(topicOf(key))
  }

  async set(key: MapKey, value: Sent, options?: WriteOptions<Duration>, ...surplus: never[]): Promise<void> {
    await setRetained(this.#client, this.#checked(key), value, options, ...surplus)
    await this.#updating
  }

  async delete(key: MapKey, options?: WriteOptions, ...surplus: never[]): Promise<void> {
    await deleteRetained(this.#client, this.#checked(key), options, ...surplus)
    await this.#updating
  }

  onChange(listener: (topics: readonly string[]) => unknown, only?: string): () => void {
    const guarded = (topics: readonly string[]) =>
      new Promise((resolve) => resolve(listener(topics))).catch((error) => this.report(error))
    const listeners = this.#listeners.get(only) ?? new Set()
    this.#listeners.set(only, listeners.add(guarded))
    void guarded(only === undefined ? [...this.values.keys()] : [only])
    return () => void (listeners.delete(guarded) && listeners.size === 0 && this.#listeners.delete(only))
  }

  override end(reason: WampError): void {
    super.end(reason)
    this.#stopState()
    this.changed()
  }

  changed(topic?: string): void {
    if (topic !== undefined) {
      this.#outdated.add(topic)
    }
    this.#updating ??= this.#update()
  }

  #checked(key: MapKey): string {
    const topic = topicOf(key)
    if (!matches(this.#source, topic)) {
      throw new TypeError(`${topic} is not a topic of the map ${this.#source.uri}`)
    }
    return topic
  }

  async #update(): Promise<void> {
    await undefined // The protocol finishes its step first.
    const topics = new Set<string>()
    for (const topic of this.#outdated) {
      this.#outdated.delete(topic)
      if (await this.#read(topic)) {
        topics.add(topic)
      }
    }
    this.#updating = undefined
    const before = this.status
    const isCurrent = this.#replica.isLoaded && this.#client.state.status === 'connected'
    const isExact = !this.#replica.fallback && !this.#replica.isNodeIncomplete && this.#unreadable.size === 0
    this.status = this.isEnded ? 'ended' : !isCurrent ? 'stale' : isExact ? 'live' : 'incomplete'
    if (isCurrent) {
      this.start()
    }
    for (const only of topics.size > 0 || this.status !== before ? [...topics, undefined] : []) {
      for (const listener of this.#listeners.get(only) ?? []) {
        listener(only === undefined ? [...topics] : [only])
      }
    }
  }

  /** Returns whether the topic's value has changed. */
  async #read(topic: string): Promise<boolean> {
    const event = this.#replica.events.get(topic)
    this.#unreadable.delete(topic)
    try {
      if (event) {
        this.values.set(topic, (this.#source.read ? await this.#source.read(event) : event.args)[0])
        return true
      }
      if (event === null) {
        throw new Error(`The value of ${topic} cannot be received`)
      }
    } catch (error) {
      this.#unreadable.add(topic)
      this.report(error)
    }
    return this.values.delete(topic)
  }
}

function matches({ uri, match }: Pick<MapSource<unknown>, 'uri' | 'match'>, topic: string): boolean {
  const parts = uri.split('.')
  const blanked = topic.split('.').map((part, index) => (parts[index] === '' ? '' : part))
  return match === 'prefix' ? topic.startsWith(uri) : blanked.join('.') === uri
}
