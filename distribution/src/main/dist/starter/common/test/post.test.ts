import assert from 'node:assert/strict'
import { test } from 'node:test'
import { password, readHistory } from '@starling-wamp/client'
import { messages, post } from '../api'
import { startBackend } from '../dev/backend'

test("a message is stored once, and only in its author's name", async (t) => {
  const { node, stop } = await startBackend()
  t.after(stop)
  const ada = await node.connect({ realm: 'app', login: password('ada', 'open sesame') })

  await post.call(ada, { id: '1', text: 'Hello' })
  await post.call(ada, { id: '1', text: 'Hello' })
  await assert.rejects(post.call(ada, { id: '2', text: '' }), { uri: 'wamp.error.invalid_argument' })
  await assert.rejects(messages.publish(ada, { author: 'bob', text: 'Hi' }), {
    uri: 'wamp.error.not_authorized',
  })

  const { events } = await readHistory(ada, messages.uri)
  const stored = events.map((event) => event.args[0])
  assert.deepEqual(stored, [{ author: 'ada', text: 'Hello' }])

  // A user who posts too fast is refused. Other users are not.
  const bob = await node.connect({ realm: 'app', login: password('bob', 'open sesame') })
  async function flood() {
    for (let i = 0; i < 100; i++) await post.call(bob, { id: `${i}`, text: 'Spam' })
  }
  await assert.rejects(flood, { uri: 'app.error.too_fast' })
  await post.call(ada, { id: 'later', text: 'Still here' })

  // The service logs why it cannot publish, but the caller does not learn it.
  const grant = ['--role=services', '--permission=wamp.publish', '--uri=app.', '--match=prefix']
  await node.run('grant', 'revoke', 'app', ...grant)
  await assert.rejects(post.call(ada, { id: '3', text: 'Hi' }), { args: ['the procedure failed'] })
})
