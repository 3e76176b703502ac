import assert from 'node:assert/strict'
import { test } from 'node:test'
import { WampError } from '../dist/index.js'
import { failure, range, recorder, summary } from './support/helpers.js'
import { NO_ANSWER } from './support/router.js'
import { World } from './support/world.js'

const statuses = (world) => world.states.map(({ status }) => status)

test('trap 1: reconnects for ever through all URLs, with jitter and a bounded delay', async () => {
  const world = new World()
  const url = ['ws://a', 'ws://b']
  const app = await world.connect({ url })
  world.faults.set('ws://a', 'refuse').set('ws://b', 'refuse')
  world.crash()
  await world.run(3_600_000)

  const delays = world.attempts.slice(1).map(({ time }, index) => time - world.attempts[index].time)
  assert.ok(Math.max(...delays) <= 10_001)
  assert.ok(delays.length < 1000 && new Set(delays).size > 300)
  assert.deepEqual(new Set(world.attempts.slice(-2).map((attempt) => attempt.url)), new Set(url))

  world.faults.delete('ws://b')
  await world.finish(app.ready())
  assert.equal(app.state.session.url, 'ws://b')
})

test('a router that ends every session at once is not hammered', async () => {
  const world = new World()
  const app = await world.connect()
  app.onState(({ status }) => status === 'connected' && world.router.endSessions('wamp.close.killed'))
  world.cut()
  await world.run(60_000)
  assert.ok(world.attempts.length > 5 && world.attempts.length < 30, `${world.attempts.length} attempts`)
})

test('trap 2: an attempt that hangs is abandoned', async () => {
  const world = new World()
  world.faults.set('ws://a', 'stall')
  const app = await world.connect({ url: ['ws://a', 'ws://b'] })
  assert.equal(app.state.session.url, 'ws://b')
  assert.ok(world.time < 11_000)
  assert.equal(world.wires.size, 1)
})

test('trap 2: a token function that hangs or throws fails only its attempt', async () => {
  const world = new World()
  const answers = [() => new Promise(() => {}), () => assert.fail('issuer is down'), () => 7, () => 'ann']
  const app = await world.connect({ token: () => answers.shift()() })
  assert.equal(app.state.session.authid, 'ann')
  assert.match(world.states[2].error.message, /issuer is down/)
})

test('the session has the authextra of WELCOME', async () => {
  const app = await new World({ welcome: { authextra: { name: 'Ann' } } }).connect()
  assert.deepEqual(app.state.session.authextra, { name: 'Ann' })
  assert.deepEqual((await new World().connect()).state.session.authextra, {})
})

test('the first failure to connect is reported once, without the secrets in the URL', async () => {
  const world = new World()
  const url = 'ws://ann:secret@a/ws?key=secret'
  world.faults.set(url, 'refuse')
  void world.client({ url }).ready()
  await world.run(60_000)
  assert.deepEqual(
    world.errors.map(({ message }) => message),
    ['The connection to ws://a/ws failed: reset. Retrying.'],
  )
})

test('a silent connection is replaced within 20 s, whenever the silence starts', async () => {
  for (const offset of range(0, 20)) {
    const world = new World()
    const app = await world.connect()
    await world.run(offset * 700)
    const start = world.time
    world.silence()
    await world.until(() => world.states.at(-1).resumed)
    assert.ok(world.time - start < 20_000)
    assert.equal(app.state.status, 'connected')
  }
})

test('an idle connection stays open, with any router', async () => {
  for (const starling of [true, false]) {
    const world = new World({ starling })
    await world.connect()
    await world.run(1_000_000)
    assert.deepEqual(statuses(world), ['connecting', 'connected'])
  }
})

test('trap 3: a late timer is not a dead connection', async () => {
  const world = new World()
  world.maxLatency = 500
  await world.connect()
  for (const _ of range(0, 200)) {
    await world.run(1000 + world.random() * 9000)
    world.freeze(60_000)
  }
  await world.run(1000)
  assert.deepEqual(statuses(world), ['connecting', 'connected'])
})

test('trap 4: waking up probes the connection, and skips the delay before an attempt', async () => {
  const world = new World()
  const app = await world.connect()
  world.silence()
  const start = world.time
  world.wake()
  await world.until(() => app.state.status === 'reconnecting')
  assert.equal(world.time - start, 9000)

  await world.goOffline()
  await world.run(100_000)
  world.goOnline()
  world.wake()
  await world.run(10)
  assert.equal(app.state.status, 'connected')
})

test('trap 5: listeners and handlers that throw or use the client do not disturb it', async () => {
  const world = new World()
  const app = await world.connect()
  const seen = []
  app.onState(({ status }) => {
    void app.subscribe(`news.${status}`, () => {})
    throw new Error('listener')
  })
  await world.finish(
    app.subscribe('durable.orders', ({ args: [number] }) => {
      seen.push(number)
      throw new Error('handler')
    }),
  )
  world.router.publish('durable.orders', [1])
  await world.run(10)
  world.crash()
  world.router.publish('durable.orders', [2])
  await world.run(5000)
  assert.deepEqual(seen, [1, 2])
  assert.equal(world.router.session.subscriptions.size, 3)
  assert.deepEqual(new Set(world.errors.map(({ message }) => message)), new Set(['listener', 'handler']))
})

test('trap 5: a handler can close the client', async () => {
  const world = new World()
  const app = await world.connect()
  await world.finish(app.subscribe('news', () => app.close()))
  world.router.publish('news', [])
  await world.until(() => app.state.status === 'closed')
  assert.equal(world.resources, 0)
})

test('a resumed session completes its open calls, and loses no event', async () => {
  const world = new World()
  const app = await world.connect()
  const { seen, handler, onGap } = recorder()
  await world.finish(app.subscribe('news', handler, { onGap }))
  world.router.procedures.set('echo', (args) => [args])
  world.silence({ toRouter: false })
  const results = Promise.all(range(0, 200).map((number) => app.call('echo', [number])))
  await world.run(10)
  world.cut()
  world.router.publish('news', ['missed'])
  assert.deepEqual(await world.finish(results), range(0, 200))
  await world.run(10)
  assert.deepEqual(seen, ['missed'])
  assert.equal(world.router.received('CALL', 'echo').length, 200)
  assert.equal(world.router.session.acknowledged, 192)
})

test('a router that ignores the resume token does not turn the client into a guest', async () => {
  const world = new World()
  const app = await world.connect({ token: 'ann' })
  const hello = world.router.HELLO.bind(world.router)
  world.router.HELLO = (wire, [type, realm, details]) =>
    hello(wire, [type, realm, { ...details, x_resume_token: '' }])
  world.cut()
  await world.run(5000)
  assert.deepEqual([app.state.resumed, app.state.session.authid], [false, 'ann'])
})

test('an invalid message ends the session, is reported, and the client recovers', async () => {
  for (const invalid of ['{', 'null', '[2,1,{}]', '["x"]']) {
    const world = new World()
    const app = await world.connect()
    world.router.session.wire.deliver(invalid)
    await world.run(5000)
    assert.deepEqual(world.errors.map(summary), ['wamp.error.protocol_violation undefined'])
    assert.equal(app.state.resumed, false)
  }
})

test('trap 7: each login fetches a token', async () => {
  const world = new World()
  let issued = 0
  await world.connect({ token: async () => `ann:${++issued}` })
  world.router.endSessions('starling.credential.expired')
  await world.run(5000)
  assert.equal(world.router.session.credential, 'ann:2')
})

test('trap 7: a final refusal is a state, and ends all requests and handles', async () => {
  const world = new World()
  const app = await world.connect({ token: () => 'ann' })
  const events = failure(app.events('news').next())
  await world.run(10)
  await world.goOffline()
  const call = failure(app.call('echo'))
  world.router.refuseLogin = () => 'wamp.error.authentication_denied'
  world.goOnline()
  await world.until(() => app.state.status === 'failed')
  assert.equal(world.router.received('AUTHENTICATE').length, 1 + 3)
  assert.equal(summary(await call), 'wamp.error.authentication_denied no')
  assert.equal((await events).uri, 'wamp.error.authentication_denied')
  assert.equal(summary(await failure(app.publish('news'))), 'wamp.error.authentication_denied no')
  assert.equal(world.resources, 0)
})

test('a wrong fixed secret is tried once, and a temporary refusal again', async () => {
  const world = new World()
  const refusals = ['starling.error.limit_exceeded', 'wamp.error.authentication_denied']
  world.router.refuseLogin = () => refusals.shift()
  const error = await failure(world.connect({ token: 'ann' }))
  assert.ok(error instanceof WampError)
  assert.equal(error.uri, 'wamp.error.authentication_denied')
  assert.equal(world.attempts.length, 2)
})

test('a token is renewed before it expires, and again after a failure', async () => {
  const world = new World({ welcome: { x_expires_in: 100_000 } })
  const renewals = []
  world.router.procedures.set('starling.session.renew', ([token]) => {
    renewals.push([Math.round(world.time / 1000), token])
    return [[], { expires_in: 100_000 }]
  })
  let issued = 0
  const token = () => (++issued === 3 ? Promise.reject(new Error('issuer is down')) : `ann:${issued}`)
  await world.connect({ token })
  await world.run(200_000)
  assert.deepEqual(renewals, [
    [80, 'ann:2'],
    [170, 'ann:4'],
  ])
  assert.deepEqual(statuses(world), ['connecting', 'connected'])
})

test('trap 8: a subscription made while the token is being fetched is sent once', async () => {
  const world = new World()
  const app = world.client({ token: () => world.sleep(1000).then(() => 'ann') })
  void app.ready()
  await world.run(500)
  await world.finish(app.subscribe('news', () => {}))
  await world.run(5000)
  assert.equal(world.router.received('SUBSCRIBE').length, 1)
})

test('trap 9: a closed client sends nothing more, and the next one inherits nothing', async () => {
  const world = new World()
  const ann = await world.connect({ token: () => 'ann' })
  await world.finish(ann.subscribe('durable.orders', assert.fail))
  await world.goOffline()
  const queued = failure(ann.publish('secret'))
  await world.finish(ann.close())
  assert.equal(summary(await queued), 'wamp.error.canceled no')
  assert.equal(summary(await failure(ann.subscribe('news', () => {}))), 'wamp.error.canceled no')
  assert.equal(world.resources, 0)

  world.router.log = []
  world.goOnline()
  await world.connect({ token: () => 'eve' })
  await world.run(5000)
  assert.equal(world.router.log.length, 2)
  assert.doesNotMatch(JSON.stringify(world.router.log), /ann|secret|durable/)
})

test('closing finishes running invocations, with their nested calls', async () => {
  const world = new World()
  const [worker, caller] = [await world.connect(), await world.connect()]
  world.router.procedures.set('price', () => [[7]])
  await world.finish(worker.register('slow', () => world.sleep(3000).then(() => worker.call('price'))))
  const result = caller.call('slow')
  await world.run(100)
  const closed = worker.close()
  await world.run(100)
  assert.equal((await world.finish(failure(caller.call('slow')))).uri, 'wamp.error.no_such_procedure')
  await world.finish(closed)
  assert.equal(await world.finish(result), 7)
  assert.equal(world.router.sessions.size, 1)
})

test('closing waits for publications, but not for calls or a silent router', async () => {
  const world = new World()
  const app = await world.connect()
  world.router.procedures.set('hang', () => NO_ANSWER)
  const [call, publication] = [failure(app.call('hang')), app.publish('news')]
  await world.finish(app.close())
  await publication
  assert.equal(summary(await call), 'wamp.error.canceled unknown')

  const other = await world.connect()
  world.silence()
  const lost = failure(other.publish('news'))
  await world.finish(other.close())
  assert.equal(summary(await lost), 'wamp.error.canceled unknown')
  assert.ok(world.time < 8000)
  assert.equal(world.resources, 0)
})

test('a signal ends the wait for an unreachable router', async () => {
  const world = new World()
  await world.goOffline()
  const controller = new AbortController()
  world.after(5000, () => controller.abort())
  assert.equal((await failure(world.connect({ signal: controller.signal }))).uri, 'wamp.error.canceled')
  assert.equal(world.resources, 0)
})

test('invalid options are refused at once, and an unused client holds nothing', () => {
  const world = new World()
  const invalid = [
    { url: [] },
    { url: 'http://a' },
    { realm: '' },
    { queue: { count: -1 } },
    { silenceTimeout: 0 },
  ]
  for (const options of [...invalid, { token: 'a', login: {} }]) {
    assert.throws(() => world.client(options), TypeError)
  }
  assert.equal(world.client().state.status, 'idle')
  assert.equal(world.resources, 0)
})

test('a token that is a ticket is not presented as an OAuth 2 token', async () => {
  const world = new World()
  const ticket = `${Buffer.from('{"alg":"ES256","typ":"ticket+jwt"}').toString('base64url')}.e30.c2ln`
  await world.connect({ token: () => ticket, authid: 'ann' })
  assert.deepEqual(world.router.session.wire.hello.authmethods, ['ticket'])
  assert.equal(world.router.received('AUTHENTICATE').length, 1)
})

test("a new session of another user gets none of the first user's requests", async () => {
  const world = new World()
  let user = 'ann'
  const app = await world.connect({ token: () => user, resume: false })
  await world.goOffline()
  const publication = failure(app.publish('news', ['from ann']))
  user = 'bob'
  world.goOnline()
  await world.run(20_000)
  assert.deepEqual(world.router.received('PUBLISH'), [])
  assert.equal(summary(await publication), 'wamp.error.authentication_denied no')
  assert.equal(app.state.status, 'failed')
  assert.equal(world.resources, 0)
})
