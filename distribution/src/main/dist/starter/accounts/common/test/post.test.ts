import assert from 'node:assert/strict'
import { test } from 'node:test'
import { password as passwordLogin, watchMap } from '@starling-wamp/client'
import { type Message, post, sendMail } from '../api'
import { port, startBackend } from '../dev/backend'

test('a customer signs up, posts, and leaves with their messages', { timeout: 300_000 }, async (t) => {
  const { node, accounts, stop } = await startBackend()
  t.after(stop)

  function send(route: string, body: object, cookie = '') {
    const headers = { 'content-type': 'application/json', origin: `http://localhost:${port}`, cookie }
    return fetch(accounts.url + route, { method: 'POST', headers, body: JSON.stringify(body) })
  }
  const password = 'open sesame'
  async function signUp(name: string) {
    const response = await send('/sign-up/email', { name, email: `${name}@example.com`, password })
    const [cookie] = response.headers.getSetCookie()[0].split(';')
    const session = await fetch(`${accounts.url}/get-session`, { headers: { cookie } })
    const token = session.headers.get('set-auth-jwt') ?? ''
    return { cookie, token, client: await node.connect({ realm: 'app', token }) }
  }

  const ann = await signUp('ann')
  const list = await watchMap<Message>(ann.client, { uri: 'app.messages.', match: 'prefix' })
  const until = (holds: () => unknown) =>
    holds() || new Promise((done) => list.onChange(() => holds() && done(true)))

  await post.call(ann.client, { id: '1', text: 'Hello' })
  await post.call(ann.client, { id: '1', text: 'Hello' })
  await until(() => list.get('app.messages.1')?.mailed)
  assert.deepEqual([...list.values.values()], [{ id: 1, author: 'ann', text: 'Hello', mailed: true }])
  await assert.rejects(sendMail.call(ann.client, { id: 1 }), { uri: 'wamp.error.not_authorized' })

  // A name that a customer chooses gives no permissions, and fits into the list.
  const other = await signUp('service')
  await assert.rejects(
    other.client.register('app.post', () => {}),
    { uri: 'wamp.error.not_authorized' },
  )
  const tooLong = await send('/sign-up/email', { name: 'x'.repeat(51), email: 'x@example.com', password })
  assert.equal(tooLong.status, 400)

  await post.call(other.client, { id: '1', text: 'Goodbye' })
  await until(() => list.values.size === 2)
  assert.ok((await send('/delete-user', { password }, other.cookie)).ok)
  await until(() => list.values.size === 1)

  // A deleted customer's last token is valid for a moment, but the database refuses their message.
  const late = await node.connect({ realm: 'app', token: other.token })
  await assert.rejects(post.call(late, { id: '2', text: 'Back' }), { args: ['the procedure failed'] })

  // The sample user needs no sign-up.
  const ada = await node.connect({ realm: 'app', login: passwordLogin('ada', password) })
  await post.call(ada, { id: '1', text: 'Hi' })
  await until(() => [...list.values.values()].some(({ author }) => author === 'ada'))
})
