import { WampError } from '@starling-wamp/client'

const CALLS_PER_MINUTE = 30

const calls = new Map<string, number>()
setInterval(() => calls.clear(), 60_000).unref()

/** Counts a user's call, and throws if they have made too many. Each copy of the service counts separately. */
export function limitRate(user: string) {
  const count = (calls.get(user) ?? 0) + 1
  calls.set(user, count)
  if (count > CALLS_PER_MINUTE) {
    throw new WampError('app.error.too_fast', 'That was too fast. Please try again in a minute.')
  }
}
