// Tasks are functions and not methods of the client, so that applications without them stay small.
import { Client } from '../client.js'
import { RequestError } from '../errors.js'
import { checkOptions, known } from '../options.js'
import { encode } from '../protocol/session.js'
import { timeOfAtLeast } from '../protocol/settings.js'
import { WithCheckpoint } from '../result.js'
import type { Dictionary, Duration, Invocation, Value } from '../types.js'
import { ask, backOff, isTemporary } from './requests.js'
import { Task, type TaskOptions, type TaskState, type TaskStatus } from './task.js'

export type { TaskUpdate } from './task.js'
export type { Task, TaskOptions, TaskState, TaskStatus, WithCheckpoint }

export interface StartTaskOptions<Time extends Duration = number> extends TaskOptions {
  kwargs?: Dictionary | undefined
  /** Starts with the same user, procedure and key return the same task. The default is random. */
  key?: string | undefined
  /** Milliseconds before the first attempt. A negative delay means now. */
  delay?: Time | undefined
}

export interface ListTasksOptions extends TaskOptions {
  procedure?: string | undefined
  state?: TaskState | undefined
  /** 100 by default. */
  limit?: number | undefined
  /** The `next` of the previous page. */
  after?: string | undefined
}

export interface TaskAttempt<Checkpoint = Value> {
  readonly id: string
  /** Counted from 1. */
  readonly attempt: number
  /** The last checkpoint that an earlier attempt has saved. */
  readonly checkpoint?: Checkpoint
}

const START_OPTIONS = /* @__PURE__ */ known('kwargs|key|delay|signal')

/** Starts a task, and resolves when it is stored. It retries during an outage, and never creates a second task. */
export async function startTask<Result = Value, Progress = Value>(
  client: Client,
  procedure: string,
  args: readonly unknown[] = [],
  options: StartTaskOptions<Duration> = {},
  ...surplus: never[]
): Promise<Task<Result, Progress>> {
  checkOptions(START_OPTIONS, options, surplus)
  const { kwargs = {}, key = randomKey(), delay, signal } = options
  const { serializer } = Client.peerOf(client).leases.settings
  // A retry must send the same arguments, even if the application has changed its objects.
  const call = serializer.decode(encode(serializer, [procedure, args, kwargs])) as unknown[]
  const keywords = {
    key,
    delay: delay === undefined ? delay : Math.max(0, Math.ceil(timeOfAtLeast(-Infinity, 'delay', delay))),
  }
  const start = async () =>
    new Task(client, (await ask(client, 'start', call, { kwargs: keywords, signal })).id)
  let failures = 0
  try {
    for (;;) {
      const task = await start().catch((error) => (isTemporary(error) ? undefined : Promise.reject(error)))
      if (task) {
        return task
      }
      await backOff(client, failures++, signal)
    }
  } catch (error) {
    // An earlier request may have stored the task.
    throw failures > 0 && error instanceof RequestError
      ? new RequestError(error.uri, error.message, 'unknown', error)
      : error
  }
}

/** Returns the handle of an existing task, without asking the router. */
export function attachTask<Result = Value, Progress = Value>(
  client: Client,
  id: string,
): Task<Result, Progress> {
  return new Task(client, id)
}

/** Lists the tasks that the user can see, newest first. */
export function listTasks(
  client: Client,
  { signal, ...kwargs }: ListTasksOptions = {},
): Promise<{ tasks: TaskStatus[]; next: string | null }> {
  return ask(client, 'list', [], { kwargs, signal })
}

/** Returns the task that a worker is running, or undefined in an ordinary call. */
export function taskOf<Checkpoint = Value>({
  details,
}: Pick<Invocation, 'details'>): TaskAttempt<Checkpoint> | undefined {
  return details.x_task
}

/** Returns a progressive result for a worker to yield. A later attempt continues after it, and gets the checkpoint. */
export function withCheckpoint<Progress>(value: Progress, checkpoint: unknown): WithCheckpoint<Progress> {
  return new WithCheckpoint(value, checkpoint)
}

/** Anonymous users share their keys, so a key must not be guessable. */
function randomKey(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-')
}
