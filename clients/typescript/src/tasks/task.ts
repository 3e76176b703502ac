import type { Client } from '../client.js'
import { RequestError } from '../errors.js'
import type { Dictionary, Value } from '../types.js'
import { ask, backOff, isTemporaryForFollower } from './requests.js'

export type TaskState = 'waiting' | 'running' | 'completed' | 'failed' | 'canceled'

export interface TaskStatus {
  readonly id: string
  readonly procedure: string
  readonly owner: string
  readonly state: TaskState
  /** 0 before the first attempt. */
  readonly attempt: number
  /** Times in ISO 8601. */
  readonly created: string
  readonly updated: string
  /** Why the task is waiting. */
  readonly waiting?: { readonly reason: string; readonly message: string }
  /** The error of the latest failed attempt. */
  readonly last_error?: { readonly uri: string; readonly message?: string }
  /** Set if both sides of a network partition have ended the task. */
  readonly conflict?: boolean
}

export interface TaskUpdate<Progress = Value> {
  /** It is `running` until a finished task's last output has arrived. */
  readonly state: TaskState
  readonly attempt: number
  /** All progressive results so far. It becomes shorter when a new attempt discards some. */
  readonly output: readonly Progress[]
  /** The number of leading items that are unchanged since the previous update. */
  readonly kept: number
}

export interface TaskOptions {
  /** Stops waiting. It never cancels the task. */
  signal?: AbortSignal | undefined
}

/** @internal */
export type Reader = (kind: 'result' | 'progress', args?: Value[], kwargs?: Dictionary) => Value

/** A call that outlives its caller. The handle holds no resources, and works across sessions and nodes. */
export class Task<Result = Value, Progress = Value> {
  readonly id: string
  readonly #client: Client
  readonly #read: Reader

  /** @internal */
  constructor(client: Client, id: string, read: Reader = (_, args) => args?.[0]) {
    this.#client = client
    this.id = id
    this.#read = read
  }

  status({ signal }: TaskOptions = {}): Promise<TaskStatus> {
    return ask(this.#client, 'get', [this.id], { signal })
  }

  /** Cancels the task, unless it has ended. The returned state says which happened. */
  cancel({ signal }: TaskOptions = {}): Promise<TaskStatus> {
    return ask(this.#client, 'cancel', [this.id], { signal })
  }

  /** Waits for the task to end. Rejects with its error if it has failed or was canceled. */
  async result({ signal }: TaskOptions = {}): Promise<Result> {
    let page = await this.#page(undefined, signal)
    while (!page.done) {
      page = await this.#page(page.position, signal)
    }
    return this.#outcome(page.task)
  }

  /** Yields the output so far, and again after each change. After the last update, it throws a failed task's error. */
  async *follow({ signal }: TaskOptions = {}): AsyncGenerator<TaskUpdate<Progress>, void> {
    for await (const { update, outcome } of this.steps(signal)) {
      yield update
      await outcome?.()
    }
  }

  /** @internal Only the last step has an outcome. The reader pulls each page, so a slow one causes no backlog. */
  async *steps(signal: AbortSignal | undefined, onOutage?: () => void) {
    const output: Progress[] = []
    for (let page: Value; !page?.done; ) {
      page = await this.#page(page?.position, signal, onOutage)
      const { task, done, offset: kept } = page
      output.length = kept
      for (const { args, kwargs } of page.output) {
        output.push(await this.#read('progress', args, kwargs))
      }
      const state = done || task.state === 'waiting' ? task.state : 'running'
      const update: TaskUpdate<Progress> = { state, attempt: task.attempt, output: [...output], kept }
      const outcome = done ? () => this.#outcome(task) : undefined
      yield { update, isBehind: !done && output.length < task.output_count, outcome, updated: task.updated }
    }
  }

  async #page(
    after: string | undefined,
    signal: AbortSignal | undefined,
    onOutage?: () => void,
  ): Promise<Value> {
    for (let failures = 0; ; failures++) {
      try {
        const wait = failures > 0 ? 0 : undefined // Shows at once that an outage is over.
        return await ask(this.#client, 'follow', [this.id], { kwargs: { after, wait }, signal })
      } catch (error) {
        if (!isTemporaryForFollower(error as RequestError)) {
          throw error
        }
      }
      onOutage?.()
      await backOff(this.#client, failures, signal)
    }
  }

  async #outcome({ result, error }: Value): Promise<Result> {
    if (error) {
      const { uri, args = [], kwargs } = error
      throw new RequestError(uri, typeof args[0] === 'string' ? args[0] : uri, 'yes', { args, kwargs })
    }
    return this.#read('result', result.args, result.kwargs)
  }
}
