// Task handles against a scripted router, in simulated time.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { z } from 'zod'
import { attachTask, Result, startTask, withCheckpoint } from '../dist/index.js'
import { procedure } from '../dist/typed/index.js'
import { collect, failure, summary } from './support/helpers.js'
import { World } from './support/world.js'

async function start(x_extensions = ['tasks']) {
  const world = new World({ welcome: { x_extensions } })
  const { router } = world
  const refuse = (...errors) => {
    router.refuse = () => errors.shift()
  }
  const serve = (...pages) => router.procedures.set('starling.task.follow', () => [[pages.shift()]])
  return { world, router, refuse, serve, app: await world.connect({ token: 'ann' }) }
}

const page = (offset, values, task, done = false) => ({
  offset,
  output: values.map((value) => ({ args: [value] })),
  position: `after ${values}`,
  done,
  task,
})

test('a start is repeated with the same key and arguments', async () => {
  const { world, router, refuse, app } = await start()
  router.procedures.set('starling.task.start', () => [[{ id: 't' }]])
  refuse('wamp.error.unavailable')
  const args = [1]
  const started = startTask(app, 'export', args)
  args[0] = 2
  assert.equal((await world.finish(started)).id, 't')
  await world.finish(startTask(app, 'export', [1]))
  const [first, repeated, other] = router.received('CALL', 'starling.task.start').map((call) => call.slice(4))
  assert.deepEqual(repeated, first)
  assert.notEqual(other[1].key, first[1].key)

  refuse('wamp.error.unavailable', 'starling.error.limit_exceeded')
  assert.equal(
    summary(await world.finish(failure(startTask(app, 'export')))),
    'starling.error.limit_exceeded unknown',
  )
})

test('a follower outlasts the queue, drops discarded output, and ends with the error', async () => {
  const { world, router, serve, app } = await start()
  const failed = { state: 'failed', attempt: 2, error: { uri: 'app.error.full', args: ['no room'] } }
  serve(
    page(0, ['a', 'b'], { state: 'running', attempt: 1 }),
    page(1, ['c'], failed),
    page(2, ['d'], failed, true),
  )
  const updates = attachTask(app, 't').follow()
  const first = await world.finish(updates.next())
  await world.goOffline()
  const second = updates.next()
  await world.run(300_000)
  world.goOnline()
  assert.deepEqual((await world.finish(second)).value, {
    state: 'running',
    attempt: 2,
    output: ['a', 'c'],
    kept: 1,
  })
  assert.equal(router.received('CALL', 'starling.task.follow')[1][5].after, 'after a,b')
  assert.deepEqual(first.value.output, ['a', 'b'])
  assert.equal((await world.finish(updates.next())).value.state, 'failed')
  assert.equal((await failure(updates.next())).message, 'no room')
})

test('aborting or closing ends a wait during an outage, and leaves no timer', async () => {
  const { world, router, app } = await start()
  router.refuse = () => 'wamp.error.unavailable'
  const controller = new AbortController()
  const aborted = failure(attachTask(app, 't').result({ signal: controller.signal }))
  const closed = failure(startTask(app, 'export'))
  await world.run(60_000)
  controller.abort()
  assert.equal((await aborted).uri, 'wamp.error.canceled')
  await world.finish(app.close())
  assert.equal(summary(await closed), 'wamp.error.canceled unknown')
  assert.equal(world.resources, 0)
})

test('a router without tasks gives a clear error', async () => {
  const { world, refuse, app } = await start([])
  for (const uri of ['wamp.error.no_such_procedure', 'wamp.error.not_authorized']) {
    refuse(uri)
    assert.equal((await world.finish(failure(startTask(app, 'export')))).message, 'The router has no tasks')
  }
})

test('a typed handle validates the output and the result', async () => {
  const { world, serve, app } = await start()
  const last = page(0, [7], { state: 'completed', result: { args: ['2030-01-01T00:00:00Z'] } }, true)
  serve(last, last)
  const task = procedure('export', { result: z.date(), progress: z.string() }).attach(app, 't')
  assert.deepEqual(await world.finish(task.result()), new Date('2030-01-01'))
  assert.equal((await world.finish(failure(collect(task.follow())))).uri, 'wamp.error.invalid_payload')
})

test('an ordinary caller sees no checkpoint', async () => {
  const { world, router, app } = await start()
  await world.finish(
    app.register('export', async function* () {
      yield withCheckpoint(new Result(['a'], { part: 1 }), 1)
    }),
  )
  await world.finish(collect(app.stream('export')))
  assert.deepEqual(router.received('YIELD')[0].slice(3), [['a'], { part: 1 }])
})
