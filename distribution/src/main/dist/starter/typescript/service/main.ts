import { messages, post } from '../api'
import { app } from './connection'
import { limitRate } from './limit'

await post.register(
  app,
  async ({ id, text }, { details }) => {
    limitRate(details.caller_authid)
    // The node names the caller, so users cannot post in each other's names.
    const message = { author: details.caller_authid, text }
    // With an id, a repeated call stores only one message.
    await messages.publish(app, message, { id: `${id} ${message.author}` })
    return message
  },
  { invoke: 'roundrobin', discloseCaller: true },
)
console.log('The service is ready.')
