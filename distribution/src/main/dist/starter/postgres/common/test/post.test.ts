import assert from 'node:assert/strict'
import { test } from 'node:test'
import { password, watchMap } from '@starling-wamp/client'
import { type Message, post, sendMail } from '../api'
import { startBackend } from '../dev/backend'

test('a message is stored once, listed and mailed', { timeout: 300_000 }, async (t) => {
  const { node, database, stop } = await startBackend()
  t.after(stop)
  const ada = await node.connect({ realm: 'app', login: password('ada', 'open sesame') })
  const list = await watchMap<Message>(ada, { uri: 'app.messages.', match: 'prefix' })
  const until = (holds: () => unknown) =>
    holds() || new Promise((done) => list.onChange(() => holds() && done(true)))

  // The task's first attempt fails, so only a retry can mark the message as mailed.
  await database.execute(`CREATE SEQUENCE attempts;
    ALTER TABLE messages ADD CONSTRAINT fails_once CHECK (NOT mailed OR nextval('attempts') > 1)`)
  await post.call(ada, { id: '1', text: 'Hello' })
  await post.call(ada, { id: '1', text: 'Hello' })
  await until(() => list.get('app.messages.1')?.mailed)
  assert.deepEqual([...list.values.values()], [{ id: 1, author: 'ada', text: 'Hello', mailed: true }])
  await assert.rejects(sendMail.call(ada, { id: 1 }), { uri: 'wamp.error.not_authorized' })

  // After a restore, Starling lacks the newest rows and their tasks.
  await database.execute(`ALTER TABLE messages DISABLE TRIGGER publish;
    INSERT INTO messages (author, text) VALUES ('bob', 'Missed');
    ALTER TABLE messages ENABLE TRIGGER publish;
    CALL republish();
    CALL republish()`)
  await until(() => [...list.values.values()].some(({ author, mailed }) => author === 'bob' && mailed))

  // A row whose topic changes leaves its old topic.
  await database.execute('UPDATE messages SET id = DEFAULT WHERE id = 1')
  await until(() => !list.get('app.messages.1') && list.values.size === 2)

  await database.execute("DELETE FROM messages WHERE author = 'bob'; TRUNCATE messages")
  await until(() => list.values.size === 0)
  const tasks = await node.run('task', 'list', 'app')
  assert.equal(tasks.stdout.match(/app\.send_mail/g)?.length, 2, 'each message has one mail task')

  // A user who posts too fast is refused. Other users are not.
  const bob = await node.connect({ realm: 'app', login: password('bob', 'open sesame') })
  async function flood() {
    for (let i = 0; i < 100; i++) await post.call(bob, { id: `${i}`, text: 'Spam' })
  }
  await assert.rejects(flood, { uri: 'app.error.too_fast' })
  await post.call(ada, { id: 'later', text: 'Still here' })

  // The service logs the database's error, but the caller does not learn it.
  await database.execute('DROP TABLE messages CASCADE')
  await assert.rejects(post.call(ada, { id: '2', text: 'Hi' }), { args: ['the procedure failed'] })
})
