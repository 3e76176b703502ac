// Pages are a module of their own, so that applications without them stay small.
import type { Client } from './client.js'
import { checkOptions, known } from './options.js'
import type { Dictionary, Match, SubscribeOptions, Subscription, Value, WampEvent } from './types.js'

export interface HistoryOptions {
  match?: Match | undefined
  /** Maximum number of events in a page. 20 by default. */
  last?: number | undefined
  /** Where the page ends: a position or a time. By default, it ends with the newest event. */
  before?: string | undefined
  signal?: AbortSignal | undefined
}

export interface HistoryPage<Args = Value[]> {
  /** Oldest first. */
  readonly events: readonly WampEvent<Args>[]
  /** The positions at the two ends of the page. */
  readonly before: string
  readonly after: string
  readonly hasOlder: boolean
  /** Whether events may be missing, for example because a node is unreachable. */
  readonly incomplete: boolean
  /** Reads the page before this one. */
  older(): Promise<HistoryPage<Args>>
  /** Subscribes to all events after this page, including the client's own. */
  follow(
    handler: (event: WampEvent<Args>) => unknown,
    options?: Omit<SubscribeOptions, 'match' | 'after'>,
  ): Promise<Subscription>
}

const HISTORY_OPTIONS = /* @__PURE__ */ known('match|last|before|signal')

/** Reads the newest events of a durable topic. */
export async function readHistory<Args = Value[]>(
  client: Client,
  topic: string,
  options: HistoryOptions = {},
): Promise<HistoryPage<Args>> {
  checkOptions(HISTORY_OPTIONS, options)
  const { match, last, signal } = options
  const kwargs = { match, last, before: options.before }
  const page = await client.call('starling.topic.history', [topic], { kwargs, signal, idempotent: true })
  const { before, after } = page
  // Null stands for arguments that this client's serializer cannot carry.
  const readable = page.events.filter((event: Dictionary) => event.args !== null && event.kwargs !== null)
  return {
    events: readable.map((event: Dictionary) => ({ args: [], kwargs: {}, retained: false, ...event })),
    before,
    after,
    hasOlder: page.has_older,
    incomplete: page.incomplete || readable.length < page.events.length,
    older: () => readHistory(client, topic, { ...options, before }),
    follow: (handler, more) =>
      client.subscribe(topic, handler, { includeOwn: true, signal, ...more, match, after }),
  }
}
