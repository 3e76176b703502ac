import { RequestError, type WampError } from '../errors.js'
import type { Dictionary, Gap, Match, SubscribeOptions, WampEvent } from '../types.js'
import type { Handle } from './handle.js'
import { Lease, type Leases } from './leases.js'
import {
  INVALID_ARGUMENT,
  isReserved,
  type Message,
  NO_SUCH_HISTORY,
  SUBSCRIBE,
  UNSUBSCRIBE,
} from './messages.js'
import type { Session } from './session.js'
import { type Receiver, Subscriber } from './subscriber.js'

export type ChannelsById = Map<number, Pick<Channel, 'topic' | 'receive' | 'revoked'>>

let separateChannels = 0

/**
 * The router's subscription to one topic and match policy. The handlers of a topic share it, and its position.
 * A handler that needs another position gets a separate channel.
 *
 * A WebSocket cannot slow its sender down. If a handler of a durable topic falls behind, the channel therefore
 * unsubscribes, and continues from its position when the handler has caught up.
 */
export class Channel extends Lease<Subscriber> {
  readonly topic: string
  readonly #match: Match
  readonly #byId: ChannelsById
  #isSeparate = false
  #id = 0
  /** Where the next SUBSCRIBE starts: the application's `after`, and then the last received position. */
  #position: string | undefined
  #isPaused = false

  constructor(leases: Leases, key: string, topic: string, match: Match, byId: ChannelsById) {
    super(leases, key)
    this.topic = topic
    this.#match = match
    this.#byId = byId
  }

  subscribe(receiver: Receiver, options: SubscribeOptions): Subscriber {
    const { includeOwn } = options
    const after = (options.after !== 'latest' && options.after) || (includeOwn ? 'now' : undefined)
    if (!this.#isSeparate && (includeOwn || (this.handles.size > 0 && after && after !== this.#position))) {
      const create = (key: string) => new Channel(this.leases, key, this.topic, this.#match, this.#byId)
      const separate = this.leases.get(`${++separateChannels}`, create)
      separate.#isSeparate = true
      this.sync() // Discards this channel if it is unused.
      return separate.subscribe(receiver, options)
    }
    if (this.handles.size === 0) {
      this.#position = after
    }
    const subscriber = new Subscriber(this.leases.settings, this, receiver, options)
    if (this.#isPaused || (this.isHeld && !this.isStale && !options.retained)) {
      this.#start(subscriber)
    }
    this.add(subscriber)
    return subscriber
  }

  override remove(handle: Handle): void {
    super.remove(handle)
    this.continueIfDrained()
  }

  continueIfDrained(): void {
    if (this.#isPaused && [...this.handles].every((subscriber) => subscriber.load <= 1 / 2)) {
      this.#isPaused = false
      this.sync()
    }
  }

  receive(message: Message, size: number): void {
    if (this.isStale) {
      return
    }
    const [, , publication, details, args = [], kwargs = {}] = message
    if (details.x_retained_end) {
      this.#endReplay(kwargs.omitted ?? 0)
      return
    }
    if (details.x_gap && !details.x_place) {
      this.#reportDrop(kwargs)
      return
    }
    const position = details.x_place
    const retained = details.retained === true
    const topic = details.topic ?? this.topic
    const event: WampEvent = { topic, args, kwargs, position, publication, retained, details }
    const gap = this.#gapBefore(details)
    for (const subscriber of this.handles) {
      if (!subscriber.isStarted) {
        continue
      }
      if (gap) {
        subscriber.reportGap(gap)
      }
      if (!details.x_gap && (!retained || subscriber.retained === 'replaying')) {
        subscriber.offer(event, size)
      }
      this.#isPaused ||= position !== undefined && subscriber.load >= 1
    }
    this.#position = position ?? this.#position
    if (this.#isPaused) {
      this.isStale = true
      this.sync()
    }
  }

  override revoked(error: WampError): void {
    if (error.uri === NO_SUCH_HISTORY) {
      this.released() // The next SUBSCRIBE finds out whether another history has the position.
      this.sync()
    } else {
      super.revoked(error)
    }
  }

  protected acquire(session: Session): void {
    const subscribers = [...this.handles]
    const isNew = !this.isHeld
    const getRetained = subscribers.some(({ retained }) => (isNew ? retained : retained === 'wanted'))
    if (this.#isPaused || !(isNew || getRetained)) {
      return
    }
    const options: Dictionary = this.#match === 'exact' ? {} : { match: this.#match }
    if (this.#isSeparate) {
      if (!session.supports('separate')) {
        const problem = `This router cannot read ${this.topic} at a separate position`
        this.revoked(new RequestError(INVALID_ARGUMENT, problem, 'no'))
        return
      }
      if (!isNew) {
        this.isStale = true // Repeating the SUBSCRIBE would create a second subscription.
        this.sync()
        return
      }
      options.x_separate = true
      options.x_include_own = subscribers[0]?.options.includeOwn
    }
    if (getRetained) {
      options.x_retained_once = subscribers.some((each) => each.options.after) || undefined
      options.get_retained = true
      options.x_retained_end = session.supports('retained_end') || undefined
    }
    if (isNew) {
      const asksForPosition = session.supports('subscribe_details') && !isReserved(this.topic)
      options.x_after = this.#position ?? (asksForPosition ? 'latest' : undefined)
      options.x_gaps = session.supports('gaps') || undefined
      options.x_history_gaps = session.supports('history_gaps') || undefined
      options.x_details = asksForPosition || undefined
    }
    this.ask(
      session,
      [SUBSCRIBE, 0, options, this.topic],
      (answer) => {
        if (isNew) {
          this.#adoptPosition(session, answer[3]?.x_place)
        }
        this.#startAll(getRetained)
      },
      (error) => this.#recover(error),
    )
  }

  protected override granted(answer: Message): void {
    this.#id = answer[2]
    this.#byId.set(this.#id, this)
  }

  protected releaseRequest(): Message {
    return [UNSUBSCRIBE, 0, this.#id]
  }

  protected override released(): void {
    if (this.isHeld && this.#position === undefined) {
      this.#expectGap('disconnected', (subscriber) => subscriber.isStarted)
    }
    this.#byId.delete(this.#id)
    this.#id = 0
    super.released()
  }

  #adoptPosition(session: Session, position: string | undefined): void {
    if (this.#position !== undefined && !session.isStarling) {
      this.#expectGap('disconnected') // Other routers ignore a position.
      this.#position = undefined
    }
    // Other routers send no position. "now" would later mean another moment, and hide a gap.
    this.#position = position ?? (this.#position === 'now' ? undefined : this.#position)
  }

  #startAll(isReplaying: boolean): void {
    for (const subscriber of this.handles) {
      if (isReplaying && subscriber.retained) {
        subscriber.retained = 'replaying'
      }
      this.#start(subscriber)
      if (subscriber.nextGap) {
        subscriber.reportGap({ topic: this.topic, reason: subscriber.nextGap, missed: undefined })
        subscriber.nextGap = undefined
      }
    }
  }

  #start(subscriber: Subscriber): void {
    subscriber.position ??= this.#position
    subscriber.start()
  }

  /** Continues from the closest position if the saved one is gone. */
  #recover(error: RequestError): void {
    const needsHistory = this.#position === 'earliest' || this.#position === 'now'
    if (error.uri === 'starling.error.events_forgotten' && error.kwargs.after) {
      this.#expectGap('expired')
      this.#position = error.kwargs.after
    } else if (error.uri === NO_SUCH_HISTORY && this.#position !== undefined && !needsHistory) {
      this.#expectGap('deleted')
      this.#position = undefined
    } else {
      const concerned = [...this.handles].filter(({ retained }) => !this.isHeld || retained === 'wanted')
      this.refused(error, concerned)
    }
  }

  #expectGap(reason: Gap['reason'], concerns = (_: Subscriber) => true): void {
    for (const subscriber of [...this.handles].filter(concerns)) {
      subscriber.nextGap ??= reason
      subscriber.wantRetained()
    }
  }

  #gapBefore({
    x_missed: missed,
    x_deleted: deleted,
    x_missed_unknown: isUnknown,
  }: Dictionary): Gap | undefined {
    if (!missed && !isUnknown && deleted === undefined) {
      return undefined
    }
    const reason = deleted === undefined ? 'expired' : 'deleted'
    return { topic: this.topic, reason, missed: isUnknown ? undefined : (missed ?? 0) }
  }

  #reportDrop({ reason: cause, missed }: Dictionary): void {
    const reason = cause === 'undeliverable' ? 'unreadable' : cause
    for (const subscriber of this.handles) {
      if (subscriber.isStarted) {
        // An unreadable event would be just as unreadable in a replay.
        subscriber.reportGap({ topic: this.topic, reason, missed }, reason !== 'unreadable')
      }
    }
  }

  #endReplay(omitted: number): void {
    for (const subscriber of this.handles) {
      if (subscriber.retained === 'replaying') {
        subscriber.retained = undefined
        subscriber.notify(() => subscriber.options.onRetainedEnd?.({ omitted }))
      }
    }
  }
}
