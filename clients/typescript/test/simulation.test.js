// Random faults and random use, with the guarantees checked at the end. SEED=n repeats one run, and SEEDS=n
// runs more of them.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { range } from './support/helpers.js'
import { World } from './support/world.js'

const count = Number(process.env.SEEDS ?? (process.env.STARLING_E2E_SMALL ? 15 : 60))
const seeds = process.env.SEED ? [Number(process.env.SEED)] : range(1, 1 + count)
const URLS = ['ws://a', 'ws://b']

test('under seeded faults, events arrive once and in order, and every request ends truthfully', async () => {
  for (const seed of seeds) {
    await simulate(seed).catch((cause) => {
      throw new Error(`SEED=${seed} fails: ${cause.message}`, { cause })
    })
  }
})

async function simulate(seed) {
  const world = new World({ seed, resumable: seed % 4 !== 0 })
  const { router, pick } = world
  world.maxLatency = pick([1, 50, 800])
  const app = await world.connect({ url: URLS, token: () => 'ann' })

  const readers = [
    await read(world, app, 'durable.orders', { buffer: pick([2, 20]), delay: pick([0, 300]) }),
    await read(world, app, 'durable.orders', {}),
    await read(world, app, 'news', { buffer: 5, delay: pick([0, 300]) }),
  ]
  const runs = []
  await world.finish(app.register('work', ({ args: [number] }) => void runs.push(number)))

  const requests = []
  const track = (kind, send) => {
    const request = { kind, number: requests.length }
    requests.push(request)
    send([request.number]).then(
      () => Object.assign(request, { dispatched: 'yes' }),
      ({ dispatched }) => Object.assign(request, { dispatched }),
    )
  }
  const toggled = new Map()
  const toggle = (name, open) => {
    toggled.get(name)?.abort()
    if (!toggled.delete(name)) {
      const controller = new AbortController()
      toggled.set(name, controller)
      open({ signal: controller.signal }).catch(({ uri }) => {
        if (!controller.signal.aborted) {
          // The model lets a session with a silent connection hold its procedure for any time.
          assert.equal(uri, 'wamp.error.procedure_already_exists')
          toggled.delete(name)
        }
      })
    }
  }
  const published = { 'durable.orders': 0, news: 0 }
  const publish = (topic) => router.publish(topic, [published[topic]++])

  const uses = [
    () => range(0, pick([1, 10])).map(() => publish('durable.orders')),
    () => range(0, pick([1, 10])).map(() => publish('news')),
    () => track('call', (args) => app.call('work', args)),
    () => track('publication', (args) => app.publish('sales', args)),
    () => toggle('subscription', (options) => app.subscribe('toggled', () => {}, options)),
    () => toggle('registration', (options) => app.register('toggled', () => {}, options)),
  ]
  const faults = [
    () => world.cut(),
    () => world.crash(),
    () => world.silence(),
    () => world.silence({ toRouter: false }),
    () => world.faults.set(pick(URLS), pick(['refuse', 'stall'])),
    () => world.goOnline(),
    () => world.goOnline(),
    () => world.freeze(pick([1000, 40_000, 130_000])),
    () => world.wake(),
    () => router.endSessions('wamp.close.system_shutdown'),
    () => {
      router.evicted = Math.max(router.evicted, router.events.length - pick([5, 500]))
    },
  ]
  for (const _ of range(0, 200)) {
    pick(world.random() < 0.15 ? faults : uses)()
    await world.run(pick([0, 0, 1, 30, 500, 4000]))
  }

  // A node notices a dead connection in the end.
  world.goOnline()
  await world.run(60_000)
  for (const session of [...router.sessions].filter(({ id }) => id !== app.state.session.id)) {
    router.disconnected(session.wire)
  }
  await world.run(120_000)
  publish('durable.orders')
  publish('news')
  await world.run(10_000)

  for (const reader of readers) {
    checkEvents(reader, published[reader.topic])
  }
  const sales = router.events.filter(({ topic }) => topic === 'sales').map(({ args }) => args[0])
  checkRequests(requests, { call: runs, publication: sales })
  const { subscriptions, registrations } = [...router.sessions].find(({ id }) => id === app.state.session.id)
  assert.equal(subscriptions.size, toggled.has('subscription') ? 3 : 2)
  assert.equal(registrations.size, toggled.has('registration') ? 2 : 1)
  assert.deepEqual(
    world.errors.filter(({ uri }) => uri !== 'wamp.error.procedure_already_exists'),
    [],
  )

  await world.finish(app.close())
  assert.equal(world.resources, 0)
}

async function read(world, app, topic, { buffer, delay }) {
  const seen = []
  const handler = ({ args: [number] }) => {
    seen.push(number)
    return delay ? world.sleep(delay) : undefined
  }
  await world.finish(app.subscribe(topic, handler, { buffer, onGap: (gap) => seen.push(gap) }))
  return { topic, seen }
}

/** Each number follows the one before it, unless a gap notice stands between them and accounts for the rest. */
function checkEvents({ topic, seen }, count) {
  let expected = 0
  let isExact = true
  for (const item of seen) {
    if (typeof item === 'number') {
      assert.ok(isExact ? item === expected : item >= expected, `${topic}: ${item} instead of ${expected}`)
      expected = item + 1
      isExact = true
    } else {
      assert.ok(topic === 'news' || item.reason === 'expired', `${topic} has the gap ${item.reason}`)
      expected += item.missed ?? 0
      isExact &&= item.missed !== undefined
    }
  }
  assert.equal(expected, count, `${topic} has caught up`)
}

function checkRequests(requests, effects) {
  for (const { kind, number, dispatched } of requests) {
    const times = effects[kind].filter((effect) => effect === number).length
    const allowed = { yes: [1], no: [0], unknown: [0, 1] }[dispatched] ?? []
    assert.ok(
      allowed.includes(times),
      `${kind} ${number} has dispatched=${dispatched} and ran ${times} times`,
    )
  }
  assert.deepEqual(
    effects.publication,
    effects.publication.toSorted((a, b) => a - b),
  )
}
