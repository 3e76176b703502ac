// Pages, and hooks that lose a permission, against a packaged node.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { password, readHistory } from '../dist/index.js'
import { useHistory, usePresence, useRetained, useSubscription } from '../dist/react.js'
import { msgpack } from '../dist/serializers/msgpack.js'
import { startNode } from '../dist/testing/index.js'
import { eventually, range } from './support/helpers.js'
import { HOME } from './support/home.js'
import { mount } from './support/mount.js'

const realm = (uri, ...usernames) => ({
  uri,
  users: usernames.map((username) => ({ username, password: 'open sesame' })),
  sources: [{ usernames: 'all', authmethod: 'password' }],
})
const permissions = [
  'wamp.call',
  'wamp.publish',
  'wamp.subscribe',
  'starling.presence.join',
  'starling.presence.watch',
]
const grant = (user, uri) => ({ permissions, roles: [user], uri, match: 'prefix' })
const master = { ...realm('starling.master', 'root'), grants: [grant('root', 'starling.')] }
const node = await startNode({
  home: HOME,
  config: { realms: [master], security: { 'pbkdf-iterations': 5000 } },
})
after(() => node.stop())

const connect = (user, options) =>
  node.connect({
    realm: 'chat',
    login: password(user, 'open sesame'),
    backoff: { max: 250 },
    onError() {},
    ...options,
  })
const root = await connect('root', { realm: master.uri })
await root.call('starling.realm.create', [
  { ...realm('chat', 'ann', 'bob'), grants: [grant('ann', 'room.'), grant('bob', 'room.')] },
])
await root.call('starling.history.set', ['chat', { uri: 'room.', match: 'prefix', durable: true }])
const [ann, bob] = [await connect('ann'), await connect('bob', { serializer: msgpack })]

const numbers = ({ events = [] }) => events.map(({ args }) => args[0])
const shows = (hook, expected) => eventually(() => `${numbers(hook.current)}` === `${expected}`)
const publish = (app, topic, values) => Promise.all(values.map((value) => app.publish(topic, [value])))

test('two lists of one topic show their last events, then new and older ones', async (t) => {
  await publish(bob, 'room.a', range(0, 30))
  const chat = mount(t, () => useHistory(ann, 'room.a'))
  const preview = mount(t, () => useHistory(ann, 'room.a', { last: 2, keep: 3 }))
  await shows(chat, range(10, 30))
  await shows(preview, [28, 29])

  await publish(ann, 'room.a', range(30, 35))
  await Promise.all([chat.current.loadOlder(), chat.current.loadOlder()])
  await shows(chat, range(0, 35))
  assert.equal(chat.current.hasOlder, false)
  await shows(preview, [32, 33, 34])
  await preview.current.loadOlder()
  await shows(preview, range(30, 35))
})

test('hooks show a lost permission, and recover when it returns', async (t) => {
  const seen = []
  await bob.publish('room.b', [1], { retain: true })
  const chat = mount(t, () => useHistory(ann, 'room.b'))
  const live = mount(t, () =>
    useSubscription(ann, 'room.b', ({ args }) => seen.push(args[0]), { after: 'earliest' }),
  )
  const state = mount(t, () => useRetained(ann, 'room.title'))
  const room = mount(t, () => usePresence(ann, 'room.b', {}))
  const hooks = [chat, live, state, room]
  await bob.publish('room.title', ['old'], { retain: true })
  await shows(chat, [1])
  await eventually(() => seen.length === 1 && state.current.value && room.current.members?.length === 1)

  await root.call('starling.grant.revoke', ['chat', grant('ann', 'room.')])
  await eventually(() => hooks.every(({ current }) => current.error?.uri === 'wamp.error.not_authorized'))
  assert.deepEqual(
    [chat.current.events, live.current.subscribed, state.current.loaded, room.current.members],
    [[], false, false, []],
  )

  await bob.publish('room.b', [2])
  await bob.publish('room.title', ['new'], { retain: true })
  await root.call('starling.grant.create', ['chat', grant('ann', 'room.')])
  await shows(chat, [1, 2])
  await eventually(
    () => seen.includes(2) && state.current.value === 'new' && room.current.members.length === 1,
  )
  await eventually(() => hooks.every(({ current }) => !current.error))
  assert.deepEqual(seen, [1, 2])
})

test('an erased event is left out, and an unreadable one spoils no page', async () => {
  const encode = (message) => JSON.stringify(message).replace('"huge"', '1e400')
  const writer = await connect('ann', { serializer: { protocol: 'wamp.2.json', encode, decode: JSON.parse } })
  await publish(writer, 'room.c', [1, 2, 'huge', 4])
  const { publication } = (await readHistory(bob, 'room.c')).events[1]
  await root.call('starling.history.erase', ['chat'], { kwargs: { publication } })
  const page = await readHistory(bob, 'room.c')
  assert.deepEqual([numbers(page), page.incomplete], [[1, 4], true])
})

test('large events make a page shorter, and none is skipped', async () => {
  for (const number of range(0, 5)) {
    await bob.publish('room.d', [number, 'x'.repeat(400_000)])
  }
  const pages = [await readHistory(ann, 'room.d')]
  while (pages[0].hasOlder) {
    pages.unshift(await pages[0].older())
  }
  assert.ok(pages.length > 1)
  assert.deepEqual(pages.flatMap(numbers), range(0, 5))
})

test('hooks recover when a deleted history is added again', async (t) => {
  await root.call('starling.grant.create', ['chat', grant('ann', 'notes')])
  const add = () => root.call('starling.history.set', ['chat', { uri: 'notes', durable: true }])
  await add()
  let loads = 0
  const chat = mount(t, () => useHistory(ann, 'notes'))
  mount(t, () => useSubscription(ann, 'notes', () => {}, { load: () => loads++ }))
  await eventually(() => chat.current.loaded && loads === 1)

  await root.call('starling.history.delete', ['chat', 'notes'], { kwargs: { force: true } })
  await eventually(() => chat.current.error?.uri === 'starling.error.no_such_history' && loads > 1)
  await add()
  await eventually(() => chat.current.loaded && !chat.current.error)
  await ann.publish('notes', [1])
  await shows(chat, [1])
})

test('a list starts again after a gap', async (t) => {
  await root.call('starling.history.set', ['chat', { uri: 'room.short', durable: true, events: 2 }])
  let openGate
  let gate
  const app = await connect('ann', {
    resume: false,
    login: password('ann', async () => (await gate) ?? 'open sesame'),
  })
  await bob.publish('room.short', [0])
  const chat = mount(t, () => useHistory(app, 'room.short'))
  await shows(chat, [0])
  gate = new Promise((resolve) => {
    openGate = resolve
  })
  node.cutConnections()
  await publish(bob, 'room.short', range(1, 6))
  openGate()
  await shows(chat, [4, 5])
})
