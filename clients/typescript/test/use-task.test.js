// useTask against a cluster of packaged nodes. The last test kills one of them.
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { after, test } from 'node:test'
import { useState } from 'react'
import { z } from 'zod'
import { attachTask, password, startTask, WampError } from '../dist/index.js'
import { useTask } from '../dist/react.js'
import { startNode } from '../dist/testing/index.js'
import { procedure } from '../dist/typed/index.js'
import { eventually, range } from './support/helpers.js'
import { HOME } from './support/home.js'
import { mount } from './support/mount.js'
import { servePage } from './support/page.js'
import { longTest } from './support/tiers.js'

const realm = {
  uri: 'chat',
  users: ['ann', 'bob', 'root'].map((username) => ({ username, password: 'open sesame' })),
  sources: [{ usernames: 'all', authmethod: 'password' }],
  grants: [
    { permissions: ['wamp.call'], roles: ['ann'], uri: 'app.', match: 'prefix' },
    { permissions: ['wamp.register'], roles: ['bob'], uri: 'app.', match: 'prefix' },
    { permissions: ['wamp.call'], roles: ['root'], uri: 'starling.', match: 'prefix' },
  ],
}

async function freeAddress() {
  const server = createServer()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return `127.0.0.1:${port}`
}

const nodes = new Map()
after(() => Promise.all([...nodes.values()].map((node) => node.stop())))

async function addNode(name, bind, join) {
  const config = {
    node: { name },
    cluster: { name: 'tasks', secret: 'only-for-the-nodes-of-one-run', join, link: { silence: '20s' } },
    listeners: { cluster: { bind } },
    security: { 'pbkdf-iterations': 5000 },
    realms: [realm],
  }
  nodes.set(name, await startNode({ home: HOME, config }))
}

const seed = await freeAddress()
await addNode('a', seed)
await addNode('b', '127.0.0.1:0', [seed])

const connect = (name, user) =>
  nodes.get(name).connect({ login: password(user, 'open sesame'), backoff: { max: 250 }, onError() {} })
const [root, ann, bob] = [await connect('a', 'root'), await connect('a', 'ann'), await connect('b', 'bob')]

/** Makes a procedure durable, and waits until both nodes know. */
async function makeDurable(uri) {
  await root.call('starling.policy.load', [{ name: uri.replace('.', '-'), uri, durable: true }])
  const other = await connect('b', 'root')
  await eventually(async () =>
    (await other.call('starling.policy.list')).some((policy) => policy.uri === uri),
  )
}

test('useTask follows the current id, and is stale while offline', async (t) => {
  const echo = procedure('app.echo', {
    arguments: z.object({ word: z.string() }),
    progress: z.string().toUpperCase(),
  })
  await makeDurable(echo.uri)
  await echo.register(bob, async function* ({ word }, { signal }) {
    yield word
    return word === 'slow' ? await once(signal, 'abort') : word.length
  })
  const [slow, quick] = [await echo.start(ann, { word: 'slow' }), await echo.start(ann, { word: 'quick' })]
  const renders = new Set()
  const hook = mount(t, () => {
    const [id, setId] = useState()
    const task = useTask(ann, id, echo)
    for (const word of task.output) {
      renders.add(`${id} ${word}`)
    }
    return { ...task, setId }
  })
  const shows = (state, output) =>
    eventually(() => hook.current.state === state && `${hook.current.output}` === output)

  await shows(undefined, '')
  hook.current.setId(slow.id)
  await shows('running', 'SLOW')
  hook.current.setId(quick.id)
  await shows('completed', 'QUICK')
  assert.equal(hook.current.result, 5)
  hook.current.setId('0'.repeat(32))
  await eventually(() => hook.current.error?.uri === 'starling.error.no_such_task')
  hook.current.setId(slow.id)
  await shows('running', 'SLOW')

  nodes.get('a').goOffline()
  await eventually(() => hook.current.stale)
  nodes.get('a').goOnline()
  await eventually(() => !hook.current.stale)
  await hook.current.cancel()
  await shows('canceled', 'SLOW')
  assert.deepEqual([...renders], [`${slow.id} SLOW`, `${quick.id} QUICK`])
})

test('useTask shows a failure, and then the retry by an operator', async (t) => {
  await makeDurable('app.flaky')
  let runs = 0
  await bob.register('app.flaky', async function* () {
    yield ++runs
    if (runs === 1) {
      throw new WampError('app.error.full')
    }
  })
  const { id } = await startTask(ann, 'app.flaky')
  const hook = mount(t, () => useTask(ann, id))
  await eventually(() => hook.current.state === 'failed')
  assert.deepEqual([hook.current.output, hook.current.error.uri], [[1], 'app.error.full'])
  await root.call('starling.realm.task.retry', [id])
  await eventually(() => hook.current.state === 'completed')
  assert.deepEqual([hook.current.output, hook.current.error], [[2], undefined])
})

test('useTask keeps a result that it cannot read again, and shows one that replaces it', async (t) => {
  await makeDurable('app.side')
  await bob.register('app.side', async function* ({ args: [side] }) {
    yield side
    return side
  })
  const winner = await startTask(ann, 'app.side', ['winner'])
  await winner.result()
  const { id } = await startTask(ann, 'app.side', ['loser'], { delay: 10 })
  // After a network partition, the same id has another outcome with the same attempt number.
  let stored = id
  let checks = 0
  const reader = await nodes
    .get('a')
    .connect({ login: password('ann', 'open sesame'), backoff: { initial: 5, max: 5 } })
  const call = reader.call.bind(reader)
  t.mock.method(reader, 'call', (uri, _, options) => {
    checks += stored === 'expired' ? 1 : 0
    return call(uri, [stored], options)
  })
  const hook = mount(t, () => useTask(reader, id))
  t.after(() => reader.close())
  await eventually(() => hook.current.result === 'loser')

  stored = 'expired'
  await eventually(() => checks >= 2)
  assert.deepEqual([hook.current.result, hook.current.error], ['loser', undefined])
  stored = winner.id
  await eventually(() => hook.current.result === 'winner')
  assert.deepEqual(hook.current.output, ['winner'])
})

async function openPage(t, urls) {
  const { address, context } = await servePage(t, 'answer')
  const page = await context.newPage()
  const texts = []
  await page.exposeFunction('record', (text) => texts.push(text))
  await page.addInitScript(() => {
    const observer = new MutationObserver(() => window.record(document.querySelector('p')?.textContent ?? ''))
    observer.observe(document, { subtree: true, childList: true, characterData: true })
  })
  await page.goto(`${address}?${new URLSearchParams(urls.map((url) => ['url', url]))}`)
  return { page, texts }
}

longTest(
  'useTask shows exactly 600 words in Chromium after reloads, a killed worker and a killed node',
  async (t) => {
    await makeDurable('app.answer')
    const urls = [...nodes.values()].map(({ url }) => url)
    const { page, texts } = await openPage(t, urls)
    const words = (count) =>
      range(1, count + 1)
        .map((number) => `word${number}`)
        .join(' ')
    const shows = (count) =>
      page.waitForFunction((text) => document.querySelector('p')?.textContent === text, words(count), {
        polling: 50,
      })
    const startWorker = (stall) => {
      const worker = fork(new URL('answer/worker.js', import.meta.url), [stall, ...urls])
      t.after(() => worker.kill('SIGKILL'))
      return worker
    }

    await page.getByText('Ask').click()
    await page.getByText('waiting').waitFor()
    // The page and the workers use the node that runs the task, until that node is killed.
    const rows = await root.call('starling.realm.task.status')
    const owner = rows.find((row) => row.procedure === 'app.answer').node
    const survivor = owner === 'a' ? 'b' : 'a'
    nodes.get(survivor).goOffline()
    await page.reload()
    const first = startWorker(230)
    await shows(230)
    await page.reload()
    await shows(230)

    first.kill('SIGKILL')
    startWorker(470)
    await shows(470)

    nodes.get(survivor).goOnline()
    const killed = nodes.get(owner)
    nodes.delete(owner)
    await killed.stop()
    await page.getByText('completed').waitFor()
    assert.equal(await page.textContent('p'), words(600))
    await page.reload()
    await shows(600)

    assert.ok(texts.includes(words(230)))
    assert.deepEqual(
      texts.filter((text) => !words(600).startsWith(text)),
      [],
    )
    const task = attachTask(await connect(survivor, 'ann'), new URL(page.url()).hash.slice(1))
    assert.equal(await task.result(), 450, 'the last attempt starts at the last checkpoint')
  },
)
