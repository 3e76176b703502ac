import type { Dictionary, Value } from './types.js'

/** The whole result of a call. A procedure returns one to send several values or keyword arguments. */
export class Result<Args extends readonly unknown[] = Value[]> {
  readonly args: Args
  readonly kwargs: Dictionary

  constructor(args: Args, kwargs: Dictionary = {}) {
    this.args = args
    this.kwargs = kwargs
  }
}

/** A progressive result with a task's checkpoint. `withCheckpoint` creates one. */
export class WithCheckpoint<Progress> {
  readonly value: Progress
  readonly #checkpoint: unknown

  /** @internal */
  constructor(value: Progress, checkpoint: unknown) {
    this.value = value
    this.#checkpoint = checkpoint
  }

  /** @internal An ordinary caller must not see the checkpoint. */
  resultFor(details: Dictionary): unknown {
    const { args, kwargs } = this.value instanceof Result ? this.value : new Result([this.value])
    return details.x_task ? new Result(args, { ...kwargs, x_checkpoint: this.#checkpoint }) : this.value
  }
}
