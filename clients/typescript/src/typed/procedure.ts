import { Client } from '../client.js'
import { RequestError, WampError } from '../errors.js'
import { CALL_OPTIONS, checkOptions } from '../options.js'
import { startCall } from '../protocol/call.js'
import { CANCELED, INVALID_ARGUMENT, type Message } from '../protocol/messages.js'
import { type StartTaskOptions, startTask, type WithCheckpoint } from '../tasks/index.js'
import { Task } from '../tasks/task.js'
import type {
  CallOptions,
  Dictionary,
  Duration,
  Invocation,
  RegisterOptions,
  Registration,
  Value,
} from '../types.js'
import type { TypedError } from './error.js'
import {
  defined,
  type Input,
  jsonSchemaOf,
  type Output,
  resultSchemaOf,
  type Schema,
  singleValue,
  validate,
} from './schema.js'

const TYPED_CALL_OPTIONS = {
  ...CALL_OPTIONS,
  names: /^(signal|discloseMe|options|timeout|idempotent|onProgress)$/,
}

/** The arguments of a procedure that does not describe them. */
export interface RawArguments {
  args?: readonly unknown[]
  kwargs?: Dictionary
}

export interface ProcedureDefinition<
  Arguments extends Schema,
  Result extends Schema,
  Progress extends Schema,
> {
  title?: string
  description?: string
  /** The schema of one object that holds all arguments. */
  arguments?: Arguments
  /** The arguments that are sent by position, in order. The others are sent by keyword. */
  positional?: readonly (keyof Input<Arguments> & string)[]
  result?: Result
  progress?: Progress
  errors?: readonly TypedError<Value>[]
  hints?: { read_only?: boolean; destructive?: boolean; idempotent?: boolean; open_world?: boolean }
}

export interface TypedCallOptions<Progress, Time extends Duration = number>
  extends Omit<CallOptions<Time>, 'kwargs'> {
  /** Receives each progressive result, in order and before the final one. If it throws, the call is canceled. */
  onProgress?: ((progress: Progress) => void) | undefined
}

/** Returns the result. An async generator yields progressive results before it returns. */
export type Handler<Arguments, Result, Progress> = (
  args: Arguments,
  invocation: Invocation,
) => Result | PromiseLike<Result> | AsyncGenerator<Progress | WithCheckpoint<Progress>, Result>

/** The arguments can be omitted if none of them is required. */
type CallParameters<Arguments, Options> =
  Record<never, never> extends Arguments
    ? [args?: Arguments, options?: Options]
    : [args: Arguments, options?: Options]

/** A procedure with typed arguments and results. `procedure` creates one. The receiver validates each value. */
export class TypedProcedure<Arguments extends Schema, Result extends Schema, Progress extends Schema> {
  readonly uri: string
  readonly #definition: ProcedureDefinition<Arguments, Result, Progress>

  /** @internal */
  constructor(uri: string, definition: ProcedureDefinition<Arguments, Result, Progress>) {
    this.uri = uri
    this.#definition = definition
  }

  /** Calls the procedure, and resolves to its result. */
  call(
    client: Client,
    ...[named, options = {}, ...surplus]: CallParameters<
      Input<Arguments>,
      TypedCallOptions<Output<Progress>, Duration>
    >
  ): Promise<Output<Result>> {
    const { result, progress, hints } = this.#definition
    const { onProgress, idempotent = hints?.idempotent } = options
    return new Promise((resolve, reject) => {
      checkOptions(TYPED_CALL_OPTIONS, options, surplus)
      const { args, kwargs } = this.#split(named ?? {})
      // Validators can be asynchronous, so each answer waits for the previous one.
      let turn = Promise.resolve()
      const inTurn = (step: () => void | Promise<void>) => {
        turn = turn.then(step)
        turn.catch((error) => {
          reject(error)
          cancel(CANCELED, 'A progressive result was refused')
        })
      }
      const answered = ([, , details, values, keywords]: Message) =>
        inTurn(async () =>
          details.progress
            ? onProgress?.(await this.#read(progress, values, keywords))
            : resolve(await this.#read(result, values, keywords)),
        )
      const failed = (error: unknown) => inTurn(() => reject(error))
      const peer = Client.peerOf(client)
      const cancel = startCall(
        peer,
        this.uri,
        args,
        { ...options, kwargs, idempotent },
        !!onProgress,
        answered,
        failed,
      )
    })
  }

  /** Starts the procedure as a task, as `startTask` does. */
  async start(
    client: Client,
    ...[named, options]: CallParameters<Input<Arguments>, Omit<StartTaskOptions<Duration>, 'kwargs'>>
  ): Promise<Task<Output<Result>, Output<Progress>>> {
    const { args, kwargs } = this.#split(named ?? {})
    return this.attach(client, (await startTask(client, this.uri, args, { ...options, kwargs })).id)
  }

  /** Returns the handle of an existing task of this procedure. */
  attach(client: Client, id: string): Task<Output<Result>, Output<Progress>> {
    return new Task(client, id, (kind, args, kwargs) => this.#read(this.#definition[kind], args, kwargs))
  }

  /** Serves the procedure, and gives the router its description. Invalid arguments never reach the handler. */
  register(
    client: Client,
    handler: Handler<Output<Arguments>, Input<Result>, Input<Progress>>,
    options: Omit<RegisterOptions, 'match'> = {},
  ): Promise<Registration> {
    const serve = async (invocation: Invocation) =>
      handler(await validate(this.#definition.arguments, this.#join(invocation), invalidArgument), invocation)
    const description = this.#describe()
    const described = Object.keys(description).length > 0 && { x_description: description }
    return client.register(this.uri, serve, { ...options, options: { ...described, ...options.options } })
  }

  #read(schema: Schema | undefined, args?: Value[], kwargs?: Dictionary): Promise<Value> {
    const refuse = (problem: string) =>
      new RequestError('wamp.error.invalid_payload', `Invalid result of ${this.uri}: ${problem}`, 'yes')
    const value = singleValue(args, kwargs)
    const read = validate(schema, value, refuse)
    // WAMP has no undefined, which is what a schema such as z.void() expects.
    return value === null ? read.catch(() => validate(schema, undefined, refuse)).catch(() => read) : read
  }

  /** After a missing positional argument, the later ones are sent by keyword. */
  #split(named: object): RawArguments {
    if (!this.#definition.arguments) {
      return named
    }
    const kwargs = defined(named)
    const args = []
    for (const name of this.#definition.positional ?? []) {
      if (!Object.hasOwn(kwargs, name)) {
        break
      }
      args.push(kwargs[name])
      delete kwargs[name]
    }
    return { args, kwargs }
  }

  #join({ args, kwargs }: Invocation): object {
    if (!this.#definition.arguments) {
      return { args, kwargs }
    }
    const { positional = [] } = this.#definition
    const named = args.map((value, index) => {
      const name = positional[index]
      if (name === undefined) {
        throw invalidArgument(
          `expected at most ${positional.length} positional arguments, found ${args.length}`,
        )
      }
      if (Object.hasOwn(kwargs, name)) {
        throw invalidArgument(`/${name}: given both by position and by keyword`)
      }
      return [name, value]
    })
    return { ...Object.fromEntries(named), ...kwargs }
  }

  #describe(): Dictionary {
    const { title, description, positional, hints, errors, ...schemas } = this.#definition
    const argumentSchema = jsonSchemaOf(schemas.arguments)
    return defined({
      title,
      description,
      arguments: argumentSchema,
      positional: argumentSchema && positional,
      result: resultSchemaOf(schemas.result),
      progress: jsonSchemaOf(schemas.progress),
      errors: errors && Object.fromEntries(errors.map((error) => [error.uri, error.describe()])),
      hints,
    })
  }
}

function invalidArgument(problem: string): WampError {
  return new WampError(INVALID_ARGUMENT, problem)
}
