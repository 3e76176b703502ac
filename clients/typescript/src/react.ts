// React hooks. They use the client only in effects, so rendering on a server opens no connection. They never
// close a given client, and each effect has its own handle, so strict mode's second mount changes nothing.
import { useCallback, useEffect, useSyncExternalStore } from 'react'
import type { Client } from './client.js'
import { type Start, useHandle, useLatest } from './hooks/handle.js'
import { joinRoom, watchRoom } from './presence.js'
import type { TypedEvent, TypedTopic } from './typed/topic.js'
import type { Dictionary, Gap, Match, Member, Membership, State, Value, WampEvent } from './types.js'

export { type History, type HistoryHookOptions, useHistory } from './hooks/history.js'
export { type LoginHookOptions, type LoginState, useLogin } from './hooks/login.js'
export { type Retained, useLiveMap, useMapValue, useRetained } from './hooks/map.js'
export { type TaskView, useTask } from './hooks/task.js'

const IDLE: State = { status: 'idle' }

/** Returns the client's state, and connects the client if it is idle. */
export function useConnectionState(client: Client): State {
  const subscribe = useCallback(
    (onChange: () => void) => {
      const stop = client.onState(onChange)
      client.ready().catch(() => {}) // The state reports the failure.
      return stop
    },
    [client],
  )
  return useSyncExternalStore(
    subscribe,
    () => client.state,
    () => IDLE,
  )
}

export interface SubscriptionHookOptions {
  match?: Match | undefined
  /** Read when the subscription starts. A change does not restart it. */
  after?: string | null | undefined
  onGap?: ((gap: Gap) => unknown) | undefined
  /** Loads the component's state before the first event, and after each gap. */
  load?: (() => unknown) | undefined
}

/** Calls the latest handler with each event while the component is mounted. A null topic subscribes to nothing. */
export function useSubscription<Args = Value[]>(
  client: Client,
  topic: string | null,
  handler: (event: WampEvent<Args>) => unknown,
  options: SubscriptionHookOptions = {},
): { subscribed: boolean; error: Error | undefined } {
  const { match } = options
  const latest = useLatest({ handler, options })
  const start = useCallback<Start<boolean>>(
    async (handleOptions, setSubscribed, memory) => {
      const { after, onGap, load } = latest.current.options
      const { previous } = memory
      if (topic !== null) {
        memory.previous = await client.subscribe<Args>(topic, (event) => latest.current.handler(event), {
          ...handleOptions,
          match,
          after: previous ? previous.position : after,
          onGap: onGap && ((gap) => latest.current.options.onGap?.(gap)),
          load: load && (() => latest.current.options.load?.()),
        })
        setSubscribed(true)
        if (previous && !previous.position) {
          const gap: Gap = { topic, reason: 'disconnected', missed: undefined }
          Promise.resolve(gap).then(latest.current.options.onGap).catch(handleOptions.onError)
        }
      }
    },
    [client, topic, match, latest],
  )
  const { value, error } = useHandle(client, start, false)
  return { subscribed: value, error }
}

/** Like `useSubscription`, for a typed topic. The subscription restarts only if the topic's URI changes. */
export function useTopic<Uri extends string, Received>(
  client: Client,
  topic: Pick<TypedTopic<Uri, never, Received>, 'uri' | 'match' | 'read'> | null,
  handler: (payload: Received, event: TypedEvent<Uri>) => unknown,
  options: Omit<SubscriptionHookOptions, 'match'> = {},
): { subscribed: boolean; error: Error | undefined } {
  const onEvent = async (event: WampEvent) => topic && handler(...(await topic.read(event)))
  return useSubscription(client, topic?.uri ?? null, onEvent, { ...options, match: topic?.match })
}

const NO_MEMBERS: readonly never[] = []

/** Returns the members of a room. With a state, the client is also a member while the component is mounted. */
export function usePresence<MemberState extends Dictionary = Dictionary>(
  client: Client,
  room: string | null,
  state?: MemberState,
): { members: readonly Member<MemberState>[]; loaded: boolean; error: Error | undefined } {
  const watch = useCallback<Start<readonly Member<MemberState>[]>>(
    async (handleOptions, show) => {
      if (room !== null) {
        await watchRoom<MemberState>(client, room, ({ members }) => show(members), handleOptions)
      }
    },
    [client, room],
  )
  const watched = useHandle(client, watch, NO_MEMBERS)
  const joinError = useMembership(client, state ? room : null, state, watched.recoveries)
  return { members: watched.value, loaded: watched.value !== NO_MEMBERS, error: watched.error ?? joinError }
}

function useMembership(
  client: Client,
  room: string | null,
  state: Dictionary | undefined,
  recoveries: number,
): Error | undefined {
  const latest = useLatest(state)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a lost permission ends a membership without notice
  const join = useCallback<Start<Membership | undefined>>(
    async (handleOptions, setMembership) => {
      if (room !== null) {
        setMembership(await joinRoom(client, room, latest.current, handleOptions))
      }
    },
    [client, room, latest, recoveries],
  )
  const { value: membership, error } = useHandle(client, join, undefined)
  // Compared by content, because an object literal is new in every render.
  const content = JSON.stringify(state)
  useEffect(() => {
    if (content !== undefined) {
      membership?.update(latest.current ?? {})
    }
  }, [membership, content, latest])
  return error
}
