import { connect, password } from '@starling-wamp/client'

const { APP_URL, APP_PASSWORD } = process.env
if (!APP_URL || !APP_PASSWORD) throw new Error('Set APP_URL and APP_PASSWORD')

// With several URLs, the service moves to another node when its node fails.
const url = APP_URL.split(',').map((each) => each.trim())
export const app = await connect({ url, realm: 'app', login: password('service', APP_PASSWORD) })
process.once('SIGTERM', () => app.close().then(() => process.exit())) // Running calls finish first.
