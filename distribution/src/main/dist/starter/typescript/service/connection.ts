import { connect, password, WampError } from '@starling-wamp/client'

const { APP_URL, APP_PASSWORD } = process.env
if (!APP_URL || !APP_PASSWORD) throw new Error('Set APP_URL and APP_PASSWORD')

// With several URLs, the service moves to another node when its node fails.
const url = APP_URL.split(',').map((each) => each.trim())
export const app = await connect({ url, realm: 'app', login: password('service', APP_PASSWORD) })
process.once('SIGTERM', () => app.close().then(() => process.exit())) // Running calls finish first.

/** Callers see only a WampError whose URI starts with `app.`. Other errors go to the log. */
export function hideErrors<Args extends unknown[], Value>(procedure: (...args: Args) => Promise<Value>) {
  return async (...args: Args) => {
    try {
      return await procedure(...args)
    } catch (error) {
      if (error instanceof WampError && error.uri.startsWith('app.')) throw error
      console.error(error)
      throw new WampError('app.error.internal', 'Something went wrong.')
    }
  }
}
