import { useCallback } from 'react'
import { Client } from '../client.js'
import { attachTask, type Task, type TaskState } from '../tasks/index.js'
import type { HandleOptions, Value } from '../types.js'
import { type Start, useHandle, useLatest } from './handle.js'

export interface TaskView<Result = Value, Progress = Value> {
  /** Undefined until the task is loaded. */
  state: TaskState | undefined
  attempt: number
  /** All progressive results so far. It becomes shorter when a new attempt discards some. */
  output: readonly Progress[]
  result: Result | undefined
  /** The task's own error, or the reason why it cannot be read. */
  error: Error | undefined
  /** Whether the task may be ahead of this view, for example because the client is offline. */
  stale: boolean
  /** Cancels the task. Unmounting does not. */
  cancel(): Promise<void>
}

type Shown<Result, Progress> = Omit<TaskView<Result, Progress>, 'cancel'>

const EMPTY: Shown<never, never> = {
  state: undefined,
  attempt: 0,
  output: [],
  result: undefined,
  error: undefined,
  stale: false,
}

/** The longest pause between two checks of an unsuccessful task, in multiples of the longest reconnect delay. */
const RECHECK_DELAYS = 6
/** A completed task rarely changes, so its pauses double up to this multiple. */
const COMPLETED_DELAYS_MAX = 360

/** Follows a task while the component is mounted. A typed procedure supplies the types, and validates the values. */
export function useTask<Result = Value, Progress = Value>(
  client: Client,
  id: string | null | undefined,
  procedure?: { attach(client: Client, id: string): Task<Result, Progress> },
): TaskView<Result, Progress> {
  const latest = useLatest(procedure)
  const start = useCallback<Start<Shown<Result, Progress>>>(
    async (options, show) => {
      if (id) {
        await watch(client, latest.current?.attach(client, id) ?? attachTask(client, id), options, show)
      }
    },
    [client, id, latest],
  )
  const cancel = useCallback(async () => {
    if (id) {
      await attachTask(client, id).cancel()
    }
  }, [client, id])
  const { value, error } = useHandle(client, start, EMPTY)
  return { ...value, error: error ?? value.error, cancel }
}

/** Resolves when the task is first shown. */
function watch<Result, Progress>(
  client: Client,
  task: Task<Result, Progress>,
  { signal, onEnd }: HandleOptions,
  show: (shown: Shown<Result, Progress>) => void,
): Promise<void> {
  const { settings } = Client.peerOf(client).leases
  let shown: Shown<Result, Progress> = EMPTY
  let endedAt: string | undefined
  let stopTimer: (() => void) | undefined
  const render = (change?: Partial<typeof shown>) => {
    shown = { ...shown, ...change }
    const isCutOff = client.state.status !== 'connected' && shown.state !== 'completed'
    show({ ...shown, stale: shown.stale || isCutOff })
  }
  const stopListening = client.onState(() => render())
  signal?.addEventListener('abort', () => {
    stopListening()
    stopTimer?.()
  })
  const end = (error: Error) => signal?.aborted || onEnd?.(error)

  const follow = async (onShown?: () => void) => {
    const steps = task.steps(signal, () => render({ stale: true }))
    for await (const { update, isBehind, outcome, updated } of steps) {
      endedAt = updated
      const { state, attempt, output } = update
      const ending = await outcome?.().then(
        (result) => ({ result }),
        (error) => ({ error }),
      )
      render({ ...EMPTY, state, attempt, output, stale: isBehind, ...ending })
      onShown?.()
    }
    recheckLater()
  }
  // An operator can retry a failed or canceled task, and a healed network partition can replace any outcome.
  const recheckLater = (delays = RECHECK_DELAYS) => {
    if (!signal?.aborted) {
      const delay = delays * settings.retryDelay(Infinity)
      stopTimer = settings.environment.after(delay, () => recheck(delays).catch(end))
    }
  }
  const recheck = async (delays: number) => {
    const isCompleted = shown.state === 'completed'
    const isUnchanged = await task.status({ signal }).then(
      ({ state, updated }) => state === shown.state && updated === endedAt,
      // A result stays after its task has expired. Otherwise, following retries or reports the error.
      () => isCompleted,
    )
    const next = isCompleted ? Math.min(2 * delays, COMPLETED_DELAYS_MAX) : delays
    return isUnchanged ? recheckLater(next) : follow()
  }
  return new Promise((resolve, reject) => {
    follow(resolve).catch((error) => (shown.state ? end(error) : reject(error)))
  })
}
