import assert from 'node:assert/strict'
import { getEventListeners } from 'node:events'
import { test } from 'node:test'
import {
  addTestament,
  RequestError,
  Result,
  readHistory,
  reject,
  retryAfter,
  startTask,
  WampError,
} from '../dist/index.js'
import { procedure, topic } from '../dist/typed/index.js'
import { collect, failure, range, summary } from './support/helpers.js'
import { NO_ANSWER } from './support/router.js'
import { World } from './support/world.js'

async function start(worldOptions, clientOptions) {
  const world = new World(worldOptions)
  world.router.procedures.set('echo', (args) => [args]).set('hang', () => NO_ANSWER)
  const app = await world.connect({ token: 'ann', ...clientOptions })
  return { world, app, router: world.router }
}

test('trap 6: a message that is too large or not serializable fails alone', async () => {
  const { world, app } = await start({ welcome: { x_message_size: 1000 } })
  const circular = {}
  circular.self = circular
  const large = 'ü'.repeat(600)
  assert.equal(summary(await failure(app.call('echo', [large]))), 'wamp.error.payload_size_exceeded no')
  for (const args of [[circular], [1n], [new Map()], [Number.NaN], 'no array']) {
    assert.equal(summary(await failure(app.publish('news', args))), 'wamp.error.invalid_argument no')
  }
  await world.finish(app.register('large', () => large))
  assert.equal(summary(await world.finish(failure(app.call('large')))), 'wamp.error.runtime_error yes')
  assert.match(world.errors.at(-1).message, /the router accepts only 1000/)
  assert.equal(await world.finish(app.call('echo', ['u'.repeat(600)])), 'u'.repeat(600))

  await world.goOffline()
  const [queued, next] = [failure(app.call('echo', [large])), app.call('echo', [1])]
  world.goOnline()
  assert.equal(await world.finish(next), 1)
  assert.equal(summary(await queued), 'wamp.error.payload_size_exceeded no')
})

test('trap 10: every request ends during an outage, and says whether it may have run', async () => {
  for (const resumable of [true, false]) {
    const { world, app } = await start({ resumable })
    const sent = failure(app.call('hang'))
    await world.goOffline()
    const queued = failure(app.call('echo'))
    await world.run(31_000)
    assert.equal(summary(await sent), 'wamp.error.network_failure unknown')
    assert.equal(summary(await queued), 'wamp.error.timeout no')
  }
})

test('trap 11: the queue is limited in count, bytes and age', async () => {
  const { world, app, router } = await start({}, { queue: { count: 3, bytes: 1000, age: 5000 } })
  await world.goOffline()
  const old = failure(app.publish('news', ['x'.repeat(600)]))
  assert.equal(
    summary(await failure(app.publish('news', ['x'.repeat(600)]))),
    'starling.error.limit_exceeded no',
  )
  await world.run(4999)
  const fresh = [app.publish('news', [1]), app.publish('news', [2])]
  assert.equal(summary(await failure(app.publish('news', [3]))), 'starling.error.limit_exceeded no')
  await world.run(2)
  world.goOnline()
  world.wake()
  await world.finish(Promise.all(fresh))
  assert.equal(summary(await old), 'wamp.error.timeout no')
  assert.deepEqual(
    router.events.map(({ args }) => args[0]),
    [1, 2],
  )
})

test('trap 11: a silent connection cannot make the copies for resumption grow without limit', async () => {
  const world = new World()
  const { router } = world
  const app = await world.connect({ backlog: 8 << 20 })
  world.silence()
  const payload = ['x'.repeat(100_000)]
  const outcomes = await world.finish(
    Promise.allSettled(range(0, 300).map(() => app.publish('news', payload))),
  )
  const refused = outcomes.filter(({ reason }) => reason?.uri === 'starling.error.limit_exceeded')
  assert.equal(refused.length, 300 - 129 - 83)
  assert.equal(router.events.length, 129 + 83)
})

test('a queued request keeps the values that it was given', async () => {
  const { world, app } = await start()
  await world.goOffline()
  const order = { count: 1 }
  const result = app.call('echo', [order])
  order.count = 2
  world.goOnline()
  assert.deepEqual(await world.finish(result), { count: 1 })
})

test('trap 12: registrations and subscriptions are restored before the queue is sent', async () => {
  const { world, app, router } = await start()
  await world.goOffline()
  const result = app.call('own')
  void app.register('own', () => 7)
  void app.subscribe('news', () => {})
  let answeredBefore
  router.refuse = (name) => {
    answeredBefore ??= name === 'CALL' ? world.time : undefined
  }
  world.goOnline()
  await world.until(() => router.received('SUBSCRIBE').length > 0)
  const restoredAt = world.time
  assert.equal(await world.finish(result), 7)
  assert.ok(answeredBefore >= restoredAt + 2, 'the call waits for a round trip')
})

test('trap 13: a publication is repeated with its id and in order, and a call only if idempotent', async () => {
  const { world, app, router } = await start()
  world.silence({ toRouter: false })
  const publications = [app.publish('news', [1]), app.publish('news', [2], { id: 'order-2' })]
  const [plain, idempotent] = [failure(app.call('echo', [1])), app.call('echo', [2], { idempotent: true })]
  await world.run(10)
  await world.goOffline()
  publications.push(app.publish('news', [3]))
  await world.run(20_000)
  world.goOnline()
  await world.finish(Promise.all([...publications, idempotent]))

  const sent = router.received('PUBLISH').map(([, , { x_id }, , [number]]) => ({ x_id, number }))
  assert.deepEqual(
    sent.map(({ number }) => number),
    [1, 2, 1, 2, 3],
  )
  assert.deepEqual(sent.slice(2, 4), [sent[0], { x_id: 'order-2', number: 2 }])
  assert.equal(router.events.length, 3)
  assert.equal(summary(await plain), 'wamp.error.network_failure unknown')
  assert.equal(router.received('CALL', 'echo').length, 3)
})

test('trap 13: a publication is not repeated if the router would not recognize it', async () => {
  const users = ['ann', 'eve']
  const cases = {
    'other router': [{ starling: false }, {}, 0],
    anonymous: [{}, { token: undefined }, 0],
    'other user': [{}, { token: () => users.shift() }, 0],
    'expired id': [{}, {}, 125_000],
  }
  for (const [name, [worldOptions, clientOptions, sleep]] of Object.entries(cases)) {
    const { world, app, router } = await start(worldOptions, clientOptions)
    world.silence({ toRouter: false })
    const publication = failure(app.publish('news', [1]))
    await world.run(10)
    world.freeze(sleep)
    world.crash()
    assert.equal((await world.finish(publication)).dispatched, 'unknown', name)
    await world.run(10_000)
    assert.equal(router.received('PUBLISH').length, 1, name)
  }
})

test('a refused publication says whether subscribers have received it', async () => {
  const { world, app, router } = await start()
  router.refuse = (_, topic) => topic
  for (const expected of ['wamp.error.unavailable no', 'starling.error.deferred yes']) {
    assert.equal(summary(await world.finish(failure(app.publish(expected.split(' ')[0])))), expected)
  }
})

test('a publication without acknowledgement resolves when it is sent', async () => {
  const { world, app, router } = await start()
  await app.publish('cursor', [1], { acknowledge: false })
  await world.run(10)
  assert.deepEqual(router.received('PUBLISH')[0][2], {})
})

test('trap 18: errors are Error subclasses, and handles that nobody awaits reject nothing', async () => {
  const { world, app, router } = await start()
  const error = await world.finish(failure(app.call('absent')))
  assert.ok(error instanceof Error && error instanceof WampError && error instanceof RequestError)
  assert.equal(summary(error), 'wamp.error.no_such_procedure no')

  // The test runner fails a test that leaves an unhandled rejection.
  await world.finish(app.subscribe('news', () => Promise.reject({ message: 'plain object' })))
  router.publish('news', [])
  router.refuse = () => 'wamp.error.not_authorized'
  app.events('secret')
  app.stream('secret')
  await world.run(10)
  await world.finish(app.close())
  assert.ok(world.errors[0] instanceof Error)
  assert.equal(world.errors[0].message, 'plain object')
})

test('aborting cancels a call, interrupts the callee, and leaves no listener', async () => {
  const { world, app } = await start()
  let invocation
  await world.finish(
    app.register('slow', (running) => {
      invocation = running
      return new Promise(() => {})
    }),
  )
  const controller = new AbortController()
  const { signal } = controller
  await world.finish(app.call('echo', [], { signal }))
  assert.equal(getEventListeners(signal, 'abort').length, 0)

  const call = failure(app.call('slow', [], { signal }))
  await world.until(() => invocation)
  controller.abort('enough')
  assert.equal(summary(await call), 'wamp.error.canceled unknown')
  assert.equal((await call).cause, 'enough')
  await world.until(() => invocation.signal.aborted)
  assert.equal(summary(await failure(app.call('echo', [], { signal }))), 'wamp.error.canceled no')
})

test('a timeout applies to a queued call, and restarts with each progressive result', async () => {
  const { world, app } = await start()
  await world.finish(
    app.register('ticks', async function* () {
      for (const delay of [900, 900, 2100]) {
        yield world.sleep(delay).then(() => delay)
      }
    }),
  )
  const ticks = app.stream('ticks', [], { timeout: 1000 })
  assert.equal((await world.finish(ticks.next())).value, 900)
  assert.equal((await world.finish(ticks.next())).value, 900)
  assert.equal(summary(await world.finish(failure(ticks.next()))), 'wamp.error.timeout yes')

  await world.goOffline()
  const queued = failure(app.call('echo', [], { timeout: 1000 }))
  await world.run(1001)
  assert.equal(summary(await queued), 'wamp.error.timeout no')
})

test("a timeout is left to Starling, and the client's own timer is up to a second later", async () => {
  for (const [starling, timeout, limit] of [
    [true, 5000, 6000],
    [true, 100, 200],
    [false, 5000, 5000],
  ]) {
    const { world, app, router } = await start({ starling })
    const call = failure(app.call('hang', [], { timeout }))
    await world.run(limit - 1)
    assert.equal(router.received('CANCEL').length, 0)
    await world.run(100)
    assert.equal(router.received('CANCEL').length, 1)
    assert.equal(summary(await call), 'wamp.error.timeout unknown')
  }
})

test("the router's timeout after a progressive result says that the call has run", async () => {
  const { world, app, router } = await start()
  router.procedures.set('stalls', (_, session, id) => {
    router.send(session, [50, id, { progress: true }, [1]])
    router.send(session, [8, 48, id, {}, 'wamp.error.timeout'])
    return NO_ANSWER
  })
  const error = await world.finish(failure(collect(app.stream('stalls', [], { timeout: 5000 }))))
  assert.equal(summary(error), 'wamp.error.timeout yes')
})

test('a sent call times out at its deadline if the connection is lost', async () => {
  const { world, app } = await start()
  let error
  failure(app.call('hang', [], { timeout: 5000 })).then((thrown) => {
    error = thrown
  })
  await world.goOffline()
  await world.run(5001)
  assert.equal(summary(error), 'wamp.error.timeout unknown')
})

test('results can be empty, several, keywords or a stream', async () => {
  const { world, app } = await start()
  await world.finish(app.register('whole', ({ args, kwargs }) => new Result(args, kwargs)))
  await world.finish(
    app.register('count', async function* () {
      yield* [1, 2]
      return 3
    }),
  )
  assert.equal(await world.finish(app.call('whole')), undefined)
  assert.deepEqual(
    await world.finish(app.callForResult('whole', [1, 2], { kwargs: { a: 3 } })),
    new Result([1, 2], { a: 3 }),
  )
  assert.deepEqual(await world.finish(collect(app.stream('count'))), [1, 2, 3])
  assert.equal(await world.finish(app.call('count')), 3)
})

test('leaving a stream stops a generator that never waits', async () => {
  const { world, app } = await start()
  let isStopped = false
  await world.finish(
    app.register('endless', async function* () {
      try {
        for (;;) yield 1
      } finally {
        isStopped = true
      }
    }),
  )
  const results = app.stream('endless')
  await world.finish(results.next())
  await results.return()
  await world.until(() => isStopped)
  assert.deepEqual(world.errors, [])
})

test('a stream that is not read is canceled at its limit', async () => {
  const { world, app, router } = await start()
  router.procedures.set('flood', (_, session, id) => {
    for (const number of range(0, 10_010)) {
      router.send(session, [50, id, { progress: true }, [number]])
    }
    return NO_ANSWER
  })
  const results = app.stream('flood')
  await world.run(100)
  assert.equal(router.received('CANCEL').length, 1)
  assert.equal(summary(await failure(collect(results))), 'starling.error.limit_exceeded yes')
})

test('only the message of a WampError reaches the caller', async () => {
  const { world, app } = await start()
  const cases = [
    [new RangeError('sold out'), 'wamp.error.runtime_error', ['the procedure failed'], {}],
    ['sold out', 'wamp.error.runtime_error', ['the procedure failed'], {}],
    [new WampError('shop.closed', 'later', { kwargs: { at: 9 } }), 'shop.closed', ['later'], { at: 9 }],
    [reject('no such customer'), 'starling.error.reject', ['no such customer'], {}],
    [retryAfter(90, 'rate limit'), 'starling.error.retry', ['rate limit'], { after: 90 }],
  ]
  await world.finish(app.register('fail', ({ args }) => Promise.reject(cases[args[0]][0])))
  for (const [index, [, ...expected]] of cases.entries()) {
    const { uri, args, kwargs } = await world.finish(failure(app.call('fail', [index])))
    assert.deepEqual([uri, args, kwargs], expected)
  }
  assert.equal(world.errors.length, 2)
})

test('a misplaced, unknown or missing restriction is refused', async () => {
  const { world, app } = await start()
  const receivers = { eligible_authid: ['ada'] }
  const requests = [
    app.publish('news', [], receivers),
    app.publish('news', [], {}, receivers),
    app.publish('news', [], undefined, receivers),
    app.publish('news', [], ['ada']),
    app.publish('news', [], { options: { eligible_authid: undefined } }),
    app.publish('news', [], { options: Promise.resolve(receivers) }),
    topic('news').publish(app, 1, {}, receivers),
    addTestament(app, 'news', [], receivers),
    addTestament(app, 'news', [], { options: { eligible: null } }),
    app.call('echo', [], {}, { timeout: 1 }),
    app.stream('echo', [], { time: 1 }).next(),
    procedure('echo').call(app, {}, { time: 1 }),
    app.register('own', () => {}, { disclose_caller: true }),
    app.subscribe('news', () => {}, { get_retained: true }),
    startTask(app, 'echo', [], { timeout: 1 }),
    readHistory(app, 'news', { limit: 1 }),
  ]
  const outcomes = await world.finish(Promise.allSettled(requests))
  assert.deepEqual(
    outcomes.map(({ reason }) => reason?.name),
    requests.map(() => 'TypeError'),
  )
  assert.throws(() => world.client({ ca: 'PEM' }), /Unknown option ca/)
})

test('a method can be the callback of a collection', async () => {
  const { world, app } = await start()
  const results = [[1], [2]].map(app.call.bind(app, 'echo'))
  assert.deepEqual(await world.finish(Promise.all(results)), [1, 2])
  const news = topic('news')
  await world.finish(Promise.all([1, 2].map(news.publish.bind(news, app))))
  const echo = procedure('echo')
  assert.equal(await world.finish([{ args: [3] }].map(echo.call.bind(echo, app))[0]), 3)
})

test('the failure of a nested call does not tell the caller that its own call has not run', async () => {
  const { world, app } = await start()
  await world.finish(app.register('outer', () => app.call('absent')))
  assert.equal(summary(await world.finish(failure(app.call('outer')))), 'wamp.error.runtime_error yes')
})

test('an invocation of a lost session is aborted, and its result is not sent in the next one', async () => {
  const { world, app, router } = await start()
  let signal
  await world.finish(
    app.register('slow', (invocation) => {
      signal = invocation.signal
      return world.sleep(5000)
    }),
  )
  const call = failure(app.call('slow'))
  await world.until(() => signal)
  world.crash()
  await world.run(10_000)
  await call
  assert.equal(signal.reason.uri, 'wamp.error.network_failure')
  assert.deepEqual(router.received('YIELD'), [])
})

test('a duration can have a unit', async () => {
  const { world, app } = await start(
    {},
    {
      queue: { age: '2s' },
      connectTimeout: '1m',
      silenceTimeout: '1h',
      backoff: { initial: '100ms', max: '1s' },
    },
  )
  assert.match(
    (await world.finish(failure(app.call('hang', [], { timeout: '5s' })))).message,
    /after 5000 ms/,
  )
  for (const timeout of ['5', '-5s', '1.5s', '1h30m', '5M', '0s']) {
    await assert.rejects(async () => app.call('echo', [], { timeout }), /timeout must be/)
  }
  assert.deepEqual([retryAfter(5).kwargs, retryAfter('2m').kwargs], [{ after: 5 }, { after: '2m' }])

  await world.goOffline()
  const queued = failure(app.call('echo'))
  await world.run(2001)
  assert.equal(summary(await queued), 'wamp.error.timeout no')
})
