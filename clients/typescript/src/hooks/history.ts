import { useCallback } from 'react'
import type { Client } from '../client.js'
import { readHistory } from '../history.js'
import { atLeast } from '../protocol/settings.js'
import type { HandleOptions, Match, Value, WampEvent } from '../types.js'
import { batched, type Start, useHandle } from './handle.js'

export interface HistoryHookOptions {
  match?: Match | undefined
  /** The size of a page. 20 by default. */
  last?: number | undefined
  /** Above this number, new events push the oldest ones out of the list. 1,000 by default. */
  keep?: number | undefined
}

export interface History<Args = Value[]> {
  /** Oldest first. */
  events: readonly WampEvent<Args>[]
  loaded: boolean
  hasOlder: boolean
  loadingOlder: boolean
  /** Whether events may be missing, for example because a node was unreachable. */
  incomplete: boolean
  error: Error | undefined
  /** Adds the previous page to `events`. A failure appears in `error`. */
  loadOlder(): Promise<void>
}

const EMPTY: History<never> = {
  events: [],
  loaded: false,
  hasOlder: false,
  loadingOlder: false,
  incomplete: false,
  error: undefined,
  loadOlder: async () => {},
}

/** Returns the last events of a durable topic, followed by the new ones, including the client's own. */
export function useHistory<Args = Value[]>(
  client: Client,
  topic: string | null,
  { match, last, keep }: HistoryHookOptions = {},
): History<Args> {
  const start = useCallback<Start<History<Args>>>(
    async (handleOptions, show) => {
      if (topic !== null) {
        await watch(client, topic, { match, last, keep, ...handleOptions }, show)
      }
    },
    [client, topic, match, last, keep],
  )
  const { value, error } = useHandle(client, start, EMPTY)
  return { ...value, error: error ?? value.error }
}

async function watch<Args>(
  client: Client,
  topic: string,
  options: HistoryHookOptions & HandleOptions,
  show: (history: History<Args>) => void,
): Promise<void> {
  let keep = atLeast(1, 'keep', options.keep ?? 1000)
  const { match, last, signal, onError, onEnd } = options
  const first = await readHistory<Args>(client, topic, { match, last, signal })
  let { before, hasOlder, incomplete } = first
  let events = [...first.events]
  let loading: Promise<void> | undefined
  let error: Error | undefined
  let isReplaced = false

  const render = batched(() => {
    const evicted = loading ? undefined : events.splice(0, events.length - keep).pop()
    if (evicted?.position) {
      before = evicted.position
      hasOlder = true
    }
    if (!isReplaced) {
      show({
        events: [...events],
        loaded: true,
        hasOlder,
        loadingOlder: !!loading,
        incomplete,
        error,
        loadOlder,
      })
    }
  })
  const prependOlder = async () => {
    try {
      const page = await readHistory<Args>(client, topic, { match, last, signal, before })
      events = page.events.concat(events)
      keep += page.events.length
      before = page.before
      hasOlder = page.hasOlder
      incomplete ||= page.incomplete
      error = undefined
    } catch (failure) {
      error = failure as Error
    }
    loading = undefined
    render()
  }
  const loadOlder = () => {
    loading ??= prependOlder()
    render()
    return loading
  }
  const append = (event: WampEvent<Args>) => {
    if (event.position) {
      events.push(event)
      render()
    }
  }
  const subscription = await first.follow(append, {
    onError,
    onEnd,
    onGap({ reason }) {
      incomplete = true
      if (reason === 'unreadable') {
        render()
      } else {
        isReplaced = true // The list would have a hole, so it starts again with the newest page.
        void subscription.unsubscribe()
        watch(client, topic, options, show).catch((failure) => signal?.aborted || onEnd?.(failure))
      }
    },
  })
  render()
}
