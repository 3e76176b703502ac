import { connect, password } from '@starling-wamp/client'
import { messages, post } from '../api'

const { APP_URL, APP_PASSWORD } = process.env
if (!APP_URL || !APP_PASSWORD) throw new Error('Set APP_URL and APP_PASSWORD')
const app = await connect({ url: APP_URL, realm: 'app', login: password('service', APP_PASSWORD) })
process.once('SIGTERM', () => app.close().then(() => process.exit())) // Running calls finish first.

await post.register(
  app,
  async ({ id, text }, { details }) => {
    // The node names the caller, so users cannot post in each other's names.
    const message = { author: details.caller_authid, text }
    // With an id, a repeated call stores only one message.
    await messages.publish(app, message, { id: `${id} ${message.author}` })
    return message
  },
  { invoke: 'roundrobin', discloseCaller: true },
)
console.log('The service is ready.')
