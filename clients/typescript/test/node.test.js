// What the simulation assumes about the router, checked against a packaged node. Faults in a cluster are in
// clients/scenarios.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import WebSocket from 'ws'
import { addTestament, password, Result, reject, uri } from '../dist/index.js'
import { joinRoom, watchRoom } from '../dist/presence.js'
import { cbor } from '../dist/serializers/cbor.js'
import { msgpack } from '../dist/serializers/msgpack.js'
import { startNode } from '../dist/testing/index.js'
import { collect, eventually, failure, range, recorder, summary } from './support/helpers.js'
import { HOME } from './support/home.js'
import { longTest } from './support/tiers.js'

const USER = 'ann@example.com'
const OWN = { excludeMe: false }
const everything = ['wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe']
const realms = [
  // A strict realm aborts the session at any violation of the protocol.
  {
    uri: 'test',
    security_enabled: false,
    conformance: 'strict',
    event_history: [{ uri: 'durable.', match: 'prefix', durable: true }],
    consumers: [
      { name: 'packing', topic: 'durable.parcels', procedure: 'pack', timeout: '1h' },
      {
        name: 'once',
        topic: 'durable.parcels',
        procedure: 'pack',
        timeout: '1h',
        attempts: 1,
        dead_letter: 'durable.unpacked',
      },
      {
        name: 'billing',
        topic: 'durable.orders',
        procedure: 'bill',
        attempts: 2,
        dead_letter: 'durable.dead',
      },
    ],
  },
  {
    uri: 'secure',
    users: [{ username: USER, password: 'open sesame' }],
    sources: [{ usernames: 'all', authmethod: 'password' }],
    grants: [{ permissions: everything, roles: 'all', uri: 'user.{authid}.', match: 'prefix' }],
  },
]

// A developer's shell can be set up for another cluster.
Object.assign(process.env, { STARLING_AUTHID: 'root', STARLING__NODE__NAME: 'production' })

let node
before(async () => {
  node = await startNode({
    home: HOME,
    config: { realms, limits: { 'resume-timeout': '1h' }, security: { 'pbkdf-iterations': 5000 } },
  })
})
after(() => node.stop())

async function connect(t, options) {
  const app = await node.connect(options)
  t.after(() => app.close())
  return app
}

test("the node and its commands ignore the shell's settings", async () => {
  const { stdout } = await node.run('status')
  assert.doesNotMatch(stdout, /production/)
})

test('trap 17: ids and values cross between all serializers and transports', async (t) => {
  const values = [2 ** 31, 2 ** 32, 2 ** 53, 12345678.5, 0.0005, null, [], 'a\0ü', Uint8Array.of(0, 255)]
  const variants = [{}, { serializer: msgpack }, { serializer: cbor, WebSocket }]
  const apps = await Promise.all(variants.map((options) => connect(t, options)))
  for (const [index, callee] of apps.entries()) {
    const registration = await callee.register(
      `echo.${index}`,
      ({ args, kwargs }) => new Result(args, kwargs),
    )
    for (const caller of apps) {
      const result = await caller.callForResult(`echo.${index}`, values, { kwargs: { values } })
      assert.deepEqual(result, new Result(values, { values }))
    }
    await registration.unregister()
    assert.equal(summary(await failure(callee.call(`echo.${index}`))), 'wamp.error.no_such_procedure no')
  }
})

test('patterns, shared registrations, streams and disclosure', async (t) => {
  const [first, second] = [await connect(t), await connect(t)]
  await first.register('shared', () => 1, { invoke: 'roundrobin' })
  await second.register('shared', () => 2, { invoke: 'roundrobin' })
  assert.equal((await first.call('shared')) + (await first.call('shared')), 3)

  async function* describe({ procedure, details }) {
    yield procedure
    return details.caller
  }
  await first.register('any..thing', describe, { match: 'wildcard' })
  assert.deepEqual(
    await collect(second.stream('any.such.thing', [], { discloseMe: true, timeout: 60_000 })),
    ['any.such.thing', second.state.session.id],
  )
})

test('a password login, with a URI that matches the grant for {authid}', async (t) => {
  const app = await connect(t, { realm: 'secure', login: password(USER, 'open sesame') })
  await app.publish(uri`user.${USER}.inbox`)
  assert.equal(summary(await failure(app.publish('user.eve.inbox'))), 'wamp.error.not_authorized no')
  assert.equal((await failure(app.call('user.eve.inbox'))).uri, 'wamp.error.not_authorized')
  assert.equal((await failure(node.connect({ realm: 'absent' }))).uri, 'wamp.error.no_such_realm')
})

test('a slow reader gets a backlog that is far larger than its buffer', async (t) => {
  const app = await connect(t)
  await Promise.all(range(0, 1000).map((number) => app.publish('durable.backlog', [number], OWN)))
  const seen = []
  for await (const { args } of app.events('durable.backlog', {
    after: 'earliest',
    buffer: 50,
    onGap: assert.fail,
  })) {
    await new Promise(setImmediate)
    if (seen.push(args[0]) === 1000) break
  }
  assert.deepEqual(seen, range(0, 1000))
})

test('a second handler gets the retained event, and the first one keeps its position', async (t) => {
  const app = await connect(t)
  const [first, second] = [recorder(), recorder()]
  await app.subscribe('durable.price', first.handler)
  await app.publish('durable.price', [1], { ...OWN, retain: true })
  await eventually(() => first.seen.length === 1)
  await app.subscribe('durable.price', second.handler, {
    retained: true,
    onRetainedEnd: () => second.seen.push('end'),
  })
  await eventually(() => second.seen.length === 2)
  await app.publish('durable.price', [2], OWN)
  await eventually(() => second.seen.length === 3)
  assert.deepEqual(
    [first.seen, second.seen],
    [
      [1, 2],
      [1, 'end', 2],
    ],
  )
})

test('a testament is published for each lost connection, and when the client closes', async (t) => {
  const app = await connect(t)
  const { seen, handler } = recorder()
  await (await connect(t)).subscribe('durable.wills', handler)
  await addTestament(app, 'durable.wills', ['gone'])
  await (await addTestament(app, 'durable.wills', ['removed'])).remove()
  await addTestament(app, 'durable.wills', ['offline'], { scope: 'detached' })
  node.goOffline()
  await eventually(() => app.state.status === 'reconnecting')
  node.goOnline()
  await eventually(() => seen.length === 1)
  await (await addTestament(app, 'durable.wills', ['removed'], { scope: 'detached' })).remove()
  await app.close()
  await eventually(() => seen.includes('gone'))
  assert.deepEqual(seen, ['offline', 'offline', 'gone'])
})

test('presence reports a join, an update and a leave', async (t) => {
  const [watcher, app] = [await connect(t), await connect(t)]
  const watch = await watchRoom(watcher, 'room', () => {})
  const color = () => watch.members[0]?.sessions[0].state.color
  const membership = await joinRoom(app, 'room', { color: 'red' })
  await eventually(() => color() === 'red')
  membership.update({ color: 'blue' })
  await eventually(() => color() === 'blue')
  await membership.leave()
  await eventually(() => watch.members.length === 0)
})

test("a worker's message reaches the dead letter", async (t) => {
  const app = await connect(t, { onError() {} })
  await app.register('bill', ({ args: [order] }) => {
    throw order === 1 ? new Error('printer jam') : reject('no such customer')
  })
  const letters = []
  await app.subscribe('durable.dead', ({ kwargs }) => letters.push(kwargs.dead_letter.message))
  await Promise.all([1, 2].map((order) => app.publish('durable.orders', [order])))
  await eventually(() => letters.length === 2)
  assert.deepEqual(letters, [
    'wamp.error.runtime_error: printer jam',
    'starling.error.reject: no such customer',
  ])
})

longTest('the test node can silence and cut connections, and restart', async (t) => {
  const app = await connect(t, { silenceTimeout: 4000 })
  const { seen, handler, onGap } = recorder()
  await app.subscribe('durable.faults', handler, { onGap })
  const faults = [() => node.silenceConnections(), () => node.cutConnections(), () => node.restart('SIGKILL')]
  for (const [index, fault] of faults.entries()) {
    const before = app.state
    await fault()
    await eventually(() => app.state !== before && app.state.status === 'connected')
    await app.publish('durable.faults', [index], OWN)
  }
  await eventually(() => seen.length === 3)
  assert.deepEqual(seen, [0, 1, 2])
})

test('a node that cannot start says why', async () => {
  await assert.rejects(startNode({ home: 'absent' }), /Set STARLING_HOME/)
  await assert.rejects(startNode({ home: HOME, config: { limitz: {} } }), /limitz/)
})

test("a node reports its listeners' addresses", () => {
  assert.equal(node.consoleUrl, `http://${node.address('admin-http')}/console`)
  assert.throws(() => node.address('mqtt'), /no listener mqtt, only .*admin-http/)
})

longTest('20,000 concurrent publications all succeed', async () => {
  const app = await node.connect()
  const payload = ['x'.repeat(1000)]
  await Promise.all(range(0, 20_000).map(() => app.publish('burst', payload)))
})

test('a large message arrives in fragments with each serializer', async () => {
  const value = { text: 'ü'.repeat(50_001), bytes: new Uint8Array(40_000).fill(1) }
  for (const serializer of [undefined, cbor, msgpack]) {
    for (const resume of [true, false]) {
      const app = await node.connect({ serializer, resume })
      await app.register('large', ({ args }) => args[0])
      assert.deepEqual(await app.call('large', [value]), value)
      await app.close()
    }
  }
})

test("a crashed worker's event goes to its replacement at once, unless it has no attempt left", async () => {
  const seen = []
  const crashing = await node.connect({ backoff: { initial: 1e12, max: 1e12 } })
  await crashing.register('pack', () => new Promise(() => seen.push('first')), { invoke: 'roundrobin' })
  await crashing.publish('durable.parcels')
  await eventually(() => seen.length === 2)
  node.cutConnections()
  const replacement = await node.connect()
  await replacement.subscribe('durable.unpacked', () => seen.push('dead letter'))
  await replacement.register('pack', () => seen.push('second'), { invoke: 'roundrobin' })
  await eventually(() => seen.includes('second'))
  assert.deepEqual(seen, ['first', 'first', 'second'])
})
