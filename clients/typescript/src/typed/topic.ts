import { Client } from '../client.js'
import { WampError } from '../errors.js'
import { checkOptions, PUBLISH_OPTIONS, SUBSCRIBE_OPTIONS } from '../options.js'
import type { PublishOptions, SubscribeOptions, Subscription, WampEvent } from '../types.js'
import { component } from '../uri.js'
import { type Schema, singleValue, validate } from './schema.js'

export interface TopicDefinition<Payload extends Schema> {
  payload?: Payload
}

type ParameterName<Uri extends string> = Uri extends `${string}{${infer Name}}${infer Rest}`
  ? Name | ParameterName<Rest>
  : never

/** The values of the `{name}` components in a URI. */
export type TopicParameters<Uri extends string> = { [Name in ParameterName<Uri>]: string }

export interface TypedEvent<Uri extends string> extends WampEvent {
  parameters: TopicParameters<Uri>
}

const PARAMETER = /^\{(.+)\}$/s

/** A topic with a typed payload. `topic` creates one. `Open` names the parameters that have no value yet. */
export class TypedTopic<Uri extends string, Sent, Received = Sent, Open = ParameterName<Uri>> {
  /** The URI, in which each open parameter is an empty component. */
  readonly uri: string
  readonly match: 'exact' | 'wildcard'
  /** The parameters that have no value yet. */
  readonly open: readonly Open[]
  readonly #template: Uri
  readonly #payload: Schema | undefined
  readonly #values: ReadonlyMap<string, unknown>

  /** @internal */
  constructor(template: Uri, payload: Schema | undefined, values: ReadonlyMap<string, unknown> = new Map()) {
    const open: string[] = []
    const components = template.split('.').map((part, index) => {
      const name = PARAMETER.exec(part)?.[1]
      if (name === undefined) {
        return part
      }
      if (!values.has(name)) {
        open.push(name)
        return ''
      }
      const value = values.get(name)
      if (value === undefined || value === null) {
        // Treating it as open would subscribe to the events of every value.
        throw new TypeError(`The parameter ${name} of ${template} is ${value}`)
      }
      return component(String(value), index)
    })
    this.uri = components.join('.')
    this.match = open.length > 0 ? 'wildcard' : 'exact'
    this.open = open as Open[]
    this.#template = template
    this.#payload = payload
    this.#values = values
  }

  /** Returns this topic with values for some or all parameters. Each value becomes one URI component. */
  at<Name extends Open & string>(
    parameters: Record<Name, string>,
  ): TypedTopic<Uri, Sent, Received, Exclude<Open, Name>> {
    const unknown = Object.keys(parameters).find((name) => !this.open.includes(name as Open))
    if (unknown !== undefined) {
      throw new TypeError(`${this.#template} has no open parameter ${unknown}`)
    }
    const values = new Map([...this.#values, ...Object.entries(parameters)])
    return new TypedTopic(this.#template, this.#payload, values)
  }

  /** Publishes an event. Every parameter needs a value from `at`. */
  async publish(
    this: { readonly uri: string; readonly open: readonly never[] },
    client: Client,
    payload: Sent,
    options?: Omit<PublishOptions, 'kwargs'>,
    ...surplus: never[]
  ): Promise<void> {
    checkOptions(PUBLISH_OPTIONS, options, surplus)
    if (this.open.length > 0) {
      throw new TypeError(`Give ${this.open.join(' and ')} a value with at() before you publish`)
    }
    await client.publish(this.uri, payload === undefined ? [] : [payload], options)
  }

  /** Subscribes to every value of the open parameters. An invalid event is skipped and reported to `onError`. */
  subscribe(
    client: Client,
    handler: (payload: Received, event: TypedEvent<Uri>) => unknown,
    options?: Omit<SubscribeOptions, 'match'>,
    ...surplus: never[]
  ): Promise<Subscription> {
    let isInHandler = false
    const event = async (received: WampEvent) => {
      const values = await this.read(received)
      isInHandler = true
      try {
        return handler(...values)
      } finally {
        isInHandler = false
      }
    }
    const peer = Client.peerOf(client)
    const receiver = { event, isAwaited: () => !isInHandler }
    const matching = { ...options, match: this.match }
    return peer.acquire(matching, () => {
      checkOptions(SUBSCRIBE_OPTIONS, options, surplus)
      return peer.subscribe(this.uri, receiver, matching).started
    })
  }

  /** Validates an event of this topic, and returns its payload and its parameters. */
  async read(event: WampEvent): Promise<[payload: Received, event: TypedEvent<Uri>]> {
    const refuse = (problem: string) =>
      new WampError('wamp.error.invalid_payload', `Invalid event of ${event.topic}: ${problem}`)
    const payload = await validate(this.#payload, singleValue(event.args, event.kwargs), refuse)
    const components = event.topic.split('.')
    const parameters = this.#template.split('.').flatMap((part, index) => {
      const name = PARAMETER.exec(part)?.[1]
      return name === undefined ? [] : [[name, unescaped(components[index] ?? '')]]
    })
    return [payload, { ...event, parameters: Object.fromEntries(parameters) }]
  }
}

function unescaped(text: string): string {
  try {
    return text === '%' ? '' : decodeURIComponent(text)
  } catch {
    return text // The publisher did not escape its value.
  }
}
