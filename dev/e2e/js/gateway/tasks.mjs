// Follows tasks with Chromium's EventSource and with the official MCP SDK: node tasks.mjs URL
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { after, test } from 'node:test'
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client'
import { createTaskSessionFromClient } from '@modelcontextprotocol/ext-tasks/client'
import WebSocket from 'ws'
import { launch } from '../lib/browser.mjs'
import { Inbox } from '../lib/wait.mjs'

globalThis.WebSocket ??= WebSocket
const autobahn = createRequire(import.meta.url)('autobahn')

const router = new URL(process.argv[2])
const attempts = new Inbox()
let taken = 0
const nextAttempt = async () => (await attempts.take(++taken, 60_000))[taken - 1]

const worker = new autobahn.Connection({ url: `ws://${router.host}/ws`, realm: 'jobs', max_retries: 0, on_user_error: () => {} })
const session = await new Promise(resolve => {
  worker.onopen = resolve
  worker.open()
})
await session.register(
  'jobs.answer',
  (_args, _kwargs, { progress }) => new Promise((resolve, reject) => attempts.put({ progress, resolve, reject })),
  { x_description: { description: 'Answers slowly.' } },
)

test('an EventSource has the right text after a lost connection and a retry, and then stops', async t => {
  const sockets = []
  const proxy = createServer(socket => {
    sockets.push(socket)
    pipeline(socket, connect(router.port, router.hostname), socket, () => {})
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  const browser = await launch()
  t.after(() => browser.close().then(() => proxy.close()))
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(`http://127.0.0.1:${proxy.address().port}/jobs/`)
  await page.evaluate(async () => {
    const { events_url } = await (await fetch('/jobs/answers', { method: 'POST' })).json()
    let items = []
    globalThis.source = new globalThis.EventSource(events_url)
    globalThis.source.onmessage = ({ data }) => {
      const { offset, output } = JSON.parse(data)
      items = items.slice(0, offset).concat(output)
      globalThis.document.body.textContent = items.map(item => item.args[0]).join(' ')
    }
  })

  const first = await nextAttempt()
  first.progress(['Birds'], { x_checkpoint: 1 })
  first.progress(['swim'])
  await page.getByText('Birds swim').waitFor()
  sockets.forEach(socket => socket.destroy())
  first.reject(new autobahn.Error('wamp.error.unavailable'))
  const second = await nextAttempt()
  second.progress(['fly'])
  second.resolve()

  await page.waitForFunction(() => globalThis.source.readyState === globalThis.EventSource.CLOSED)
  assert.equal(await page.textContent('body'), 'Birds fly')
})

/** The SDK validates every response, but leaves the HTTP requests for tasks to its host. */
async function agent(t) {
  const url = new URL('/mcp/jobs', router)
  const protocolVersion = '2026-07-28'
  const clientInfo = { name: 'e2e', version: '1' }
  const client = new Client(clientInfo, { versionNegotiation: { mode: { pin: protocolVersion } } })
  await client.connect(new StreamableHTTPClientTransport(url))
  const tasks = createTaskSessionFromClient(client, {
    endpointId: 'jobs',
    v2RequestFraming: { protocolVersion, clientInfo, clientCapabilities: {} },
    async rawDispatch({ method, params }) {
      const response = await fetch(url, {
        method: 'POST',
        headers: {
          Accept: 'application/json',
          'Content-Type': 'application/json',
          'Mcp-Protocol-Version': protocolVersion,
          'Mcp-Method': method,
          'Mcp-Name': params.taskId ?? params.name,
        },
        body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
      })
      const { result, error } = await response.json()
      return error ? { kind: 'error', error } : { kind: 'result', result }
    },
  })
  t.after(() => tasks.close().then(() => client.close()))
  return tasks
}

test('a second agent resumes a task, and gets its result', async t => {
  const started = await (await agent(t)).callTool('jobs_answer')
  const reference = started.serializeReference()
  await started.detach()
  const resumed = await (await agent(t)).resumeTask(reference)
  const attempt = await nextAttempt()
  attempt.resolve({ words: 600 })

  assert.deepEqual((await resumed.result()).result.structuredContent, { words: 600 })
})

test('an agent cancels a task', async t => {
  const tasks = await agent(t)
  const started = await tasks.callTool('jobs_answer')
  await started.cancel()

  assert.equal((await tasks.task(started.handle.taskId).snapshot()).status, 'cancelled')
})

after(() => worker.close())
