// Live maps and their hooks against a packaged node. Faults in a cluster are in clients/scenarios.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { Window } from 'happy-dom'
import { createElement, StrictMode } from 'react'
import { z } from 'zod'
import { watchMap } from '../dist/index.js'
import { useLiveMap, useMapValue, useRetained } from '../dist/react.js'
import { cbor } from '../dist/serializers/cbor.js'
import { msgpack } from '../dist/serializers/msgpack.js'
import { startNode } from '../dist/testing/index.js'
import { topic } from '../dist/typed/index.js'
import { eventually, failure, range, summary } from './support/helpers.js'
import { HOME } from './support/home.js'
import { longTest } from './support/tiers.js'
import { World } from './support/world.js'

globalThis.window = new Window()
globalThis.document = window.document
globalThis.navigator ??= window.navigator
const { createRoot } = await import('react-dom/client')

let node
before(async () => {
  node = await startNode({ home: HOME, config: { limits: { 'retained-replay': 100 } } })
})
after(() => node.stop())

const prefix = (uri) => ({ uri, match: 'prefix' })

/** Returns a function that waits for the component's text. */
function mount(t, Component) {
  const element = document.createElement('div')
  const root = createRoot(element)
  t.after(() => root.unmount())
  root.render(createElement(StrictMode, null, createElement(Component)))
  return (text) => eventually(() => element.textContent === text)
}

test('a lifetime with a unit is rounded up to whole seconds', async () => {
  const app = await node.connect()
  const lifetimes = []
  await app.subscribe('offer', (event) => lifetimes.push(event.details._retained_ttl))
  await (await watchMap(app, prefix('offer'))).set('offer', 1, { ttl: '119001ms' })
  await eventually(() => lifetimes.includes(120))
})

test('a typed map is incomplete while a value is invalid', async () => {
  const app = await node.connect({ serializer: msgpack })
  const prices = topic('prices.{article}', { payload: z.number() })
  const tea = prices.at({ article: 'green.tea' })
  const errors = []
  const map = await watchMap(app, prices, { onError: ({ uri }) => errors.push(uri) })
  await map.set(tea, 3, { revision: 2 ** 40 })
  assert.equal(map.get(tea), 3)
  await map.set(tea, 'free')
  assert.deepEqual([map.status, map.values.size, errors], ['incomplete', 0, ['wamp.error.invalid_payload']])
  await map.delete(tea)
  assert.equal(map.status, 'live')
  await assert.rejects(map.set('tea', 1), /not a topic of the map/)
  await map.stop()
  assert.equal(map.status, 'ended')
})

test('useRetained loads more than the replay limit, follows removals, and copies no large map', async (t) => {
  const app = await node.connect({ serializer: cbor })
  const map = await watchMap(app, prefix('many.'))
  await Promise.all(range(0, 1100).map((number) => map.set(`many.${number}`, number)))
  await map.stop()
  let latest
  const shows = mount(t, () => {
    latest = useRetained(app, 'many.', { match: 'prefix' })
    return `${latest.loaded} ${[...latest.values].length} ${latest.values.get('many.7')}`
  })
  await shows('true 1100 7')
  const earlier = latest.values
  await app.publish('many.unretained', [1], { excludeMe: false })
  await map.delete('many.7')
  await shows('true 1099 undefined')
  assert.ok(earlier !== latest.values && earlier instanceof Map)
  assert.equal(earlier.size, 1099, 'a view')
})

test('the value of a pattern is its latest event', async (t) => {
  const app = await node.connect()
  for (const name of ['c', 'a', 'b']) {
    await app.publish(`latest.${name}`, [name], { retain: true })
  }
  const shows = mount(t, () => useRetained(app, 'latest.', { match: 'prefix' }).value)
  await shows('b')
  await app.publish('latest.a', ['again'], { retain: true })
  await shows('again')
})

const rendered = new Set()

function Row({ map, id }) {
  rendered.add(id)
  return useMapValue(map, id)
}

test('one change renders one row', async (t) => {
  const app = await node.connect()
  const writer = await watchMap(await node.connect(), prefix('rows.'))
  await Promise.all(range(0, 3).map((number) => writer.set(`rows.${number}`, number)))
  const shows = mount(t, () => {
    const { map, keys } = useLiveMap(app, prefix('rows.'))
    rendered.add('list')
    return keys.map((id) => createElement(Row, { key: id, map, id }))
  })
  await shows('012')
  rendered.clear()
  await writer.set('rows.1', 'x')
  await shows('0x2')
  assert.deepEqual([...rendered], ['rows.1'])
  await writer.delete('rows.0')
  await writer.set('rows.3', 3)
  await shows('x23')
})

longTest('stored writes survive a kill, and the reload reports no unchanged topic', async () => {
  const map = await watchMap(await node.connect(), prefix('kept.'))
  await map.set('kept.a', null)
  await map.delete('kept.b', { revision: 2 })
  const seen = []
  map.onChange((topics) => seen.push(`${map.status} ${topics}`))
  await node.restart('SIGKILL')
  await eventually(() => seen.length > 2)
  assert.deepEqual(seen, ['live kept.a', 'stale ', 'live '])
  assert.equal(
    summary(await failure(map.set('kept.b', 1, { revision: 1 }))),
    'starling.error.stale_revision no',
  )
})

test('with an older router, a map is incomplete, and refuses what that router would ignore', async () => {
  const world = new World()
  world.router.publish('old.a', [1], { retain: true })
  const [map] = await Promise.all([watchMap(world.client(), prefix('old.')), world.run(1000)])
  assert.deepEqual([map.status, ...map.values], ['incomplete', ['old.a', 1]])
  assert.equal(summary(await failure(map.delete('old.a'))), 'wamp.error.feature_not_supported no')
  await Promise.all([map.stop(), world.run(1000)])
  assert.equal(world.router.session.subscriptions.size, 0)
})
