// Starts examples/workspace with its one command, causes failures, and compares two browsers with the database.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, relative } from 'node:path'
import { test } from 'node:test'
import { inspect, isDeepStrictEqual } from 'node:util'
import { launch } from '../lib/browser.mjs'
import { Customer } from './customer.mjs'
import { eventually } from './terminal.mjs'
import { WORKSPACE, workspace } from './workspace.mjs'

const require = createRequire(`${WORKSPACE}/`)
const { connect, password, readHistory, watchMap } = require('@starling-wamp/client')
const pg = require('pg')
const CHAT = 'rooms.acme.launch.chat'
const WITHOUT_BOB = 'Bob has left'

const click = (within, name) => within.getByRole('button', { name }).click()

/** Submits a field as soon as its previous text has been accepted. */
async function enter({ page }, field, text) {
  await page.getByPlaceholder(field).fill(text)
  await page.getByPlaceholder(field).press('Enter')
}

/** Repeats a request while the authorizer is too slow to decide. */
async function assertRefused(request) {
  const decision = () => request().then(() => 'allowed', ({ uri }) => uri !== 'wamp.error.authorization_failed' && uri)
  assert.equal(await eventually(decision, () => `no decision on ${request}`), 'wamp.error.not_authorized')
}

function shownOn(page) {
  return page.locator('body').evaluate(body => {
    const all = (selector, read = element => element.textContent) => [...body.querySelectorAll(selector)].map(read)
    return {
      rooms: all('[aria-current]'),
      cards: all('article p', title => `${title.closest('div').className} ${title.textContent}`).sort(),
      messages: all('[role=log] p').sort(),
      alerts: all('[role=alert]'),
    }
  })
}

/** A page shows its user's first room, without the messages from that user's absence. */
function allowedFor(sql, user) {
  const memberships = `members WHERE username = '${user}' ORDER BY room`
  const inRoom = `(tenant, room) = (SELECT tenant, room FROM ${memberships} LIMIT 1)`
  return {
    rooms: sql(`SELECT room FROM ${memberships}`),
    cards: sql(`SELECT stage || ' ' || title FROM cards WHERE ${inRoom}`).sort(),
    messages: sql(`SELECT author || ' ' || text FROM messages WHERE ${inRoom} AND ('${user}', text) <> ('bob', '${WITHOUT_BOB}')`).sort(),
    alerts: [],
  }
}

test('the workspace shows what the database allows, after a killed service, a killed node and a removed member', async t => {
  const { folder, openTerminal } = workspace(t, 'team workspace', WORKSPACE)
  cpSync(WORKSPACE, folder, { recursive: true, filter: file => !/^(node_modules|data)$/.test(relative(WORKSPACE, file)) })
  t.after(() => rmSync(realpathSync(join(folder, 'data/postgres')), { recursive: true, maxRetries: 10 }))
  const read = file => readFileSync(join(folder, file), 'utf8')
  const sql = query => execFileSync(join(folder, 'sql'), ['-Atqc', query], { encoding: 'utf8' }).split('\n').slice(0, -1)
  const example = openTerminal()
  example.start('exec ./start')
  await example.expect('Starting the service')
  await example.expect('Ctrl-C stops everything.')
  const [, url] = example.output.match(/Open (\S+)/)
  const [, node] = example.output.match(/kill -9 (\d+)/)
  assert.equal(readFileSync(join(WORKSPACE, 'api.ts'), 'utf8'), read('api.ts'), "run 'starling generate' again")

  const browser = await launch()
  t.after(() => browser.close())
  const [ada, bob] = [await Customer.open(browser, url), await Customer.open(browser, url)]

  async function pagesMatchDatabase() {
    for (const [user, { page }] of Object.entries({ ada, bob })) {
      const allowed = allowedFor(sql, user)
      let shown
      const matches = async () => {
        await page.getByText('Load older').evaluateAll(buttons => buttons[0]?.click())
        shown = await shownOn(page)
        return isDeepStrictEqual(shown, allowed)
      }
      await eventually(matches, () => inspect({ user, shown, allowed }))
    }
  }

  /** Unlike the page, this client does not leave a room by itself. */
  async function connectAs(user) {
    const client = await connect({ url: 'ws://127.0.0.1:18280/ws', realm: 'workspace', login: password(user, 'open sesame') })
    t.after(() => client.close())
    return client
  }

  await ada.logIn('ada')
  await bob.logIn('bob')
  await ada.sees('Online: ada, bob')
  sql('BEGIN; DELETE FROM cards; ROLLBACK')
  await click(bob.page.locator('article', { hasText: 'Record a demo' }), 'Start')
  await ada.page.locator('.started').getByText('Record a demo').waitFor()
  await pagesMatchDatabase()

  // Another tenant has a room of the same name.
  const eve = await connectAs('eve')
  await eve.call('workspace.say', [], { kwargs: { room: 'launch', id: crypto.randomUUID(), text: 'Only for Globex' } })
  await assertRefused(() => readHistory(eve, CHAT))
  await assertRefused(() => eve.publish('rooms.globex.launch.chat', [{ id: crypto.randomUUID(), author: 'ada', text: 'Hi' }]))
  for (const [topic, match] of [[CHAT], ['rooms..launch.chat', 'wildcard'], ['rooms.globex.launch', 'prefix'], ['users.ada.', 'prefix']]) {
    await assertRefused(() => eve.subscribe(topic, () => {}, { match }))
  }

  // The service dies with an unfinished answer and an open call.
  const service = Number(read('data/service.pid'))
  await click(ada.page, 'Summarize')
  await ada.sees('Here is')
  process.kill(service, 'SIGSTOP')
  await enter(bob, 'Message', 'Is the service back?')
  process.kill(service, 'SIGKILL')
  await ada.page.reload()
  await ada.sees('Is the service back?')
  await ada.sees('completed')
  const sentences = sql("SELECT format('“%s” is %s. ', title, stage) FROM cards WHERE (tenant, room) = ('acme', 'launch') ORDER BY title")
  assert.equal(await ada.page.locator('blockquote').textContent(), `Here is the state of the board. ${sentences.join('')}`)
  await pagesMatchDatabase()

  // The node of both pages and of the service dies.
  await enter(ada, 'New card', 'Replace the node')
  process.kill(Number(node), 'SIGKILL')
  await enter(bob, 'Message', 'Is the node gone?')
  sql("DELETE FROM cards WHERE title = 'Choose a name'")
  await bob.sees('Replace the node')
  await ada.sees('Is the node gone?')
  await pagesMatchDatabase()

  // A member is removed.
  const script = await connectAs('bob')
  let ended
  await script.subscribe(CHAT, () => {}, { onEnd: error => (ended = error) })
  sql("DELETE FROM members WHERE username = 'bob' AND room = 'launch'")
  await assertRefused(() => script.call('workspace.say', [], { kwargs: { room: 'launch', id: crypto.randomUUID(), text: 'Hi' } }))
  await eventually(() => ended, () => 'the removed member is still subscribed')
  assert.match(ended.message, /no longer authorized/)
  await enter(ada, 'Message', WITHOUT_BOB)
  await ada.sees(`ada ${WITHOUT_BOB}`)
  await ada.sees(/^Online: ada$/)
  await pagesMatchDatabase()

  sql("INSERT INTO members VALUES ('acme', 'launch', 'bob')")
  await pagesMatchDatabase()
  assert.deepEqual([...ada.errors, ...bob.errors], [])

  // A removal cannot overtake a transaction that has already addressed an event.
  const removeEve = "DELETE FROM members WHERE username = 'eve'"
  const secret = "INSERT INTO messages (tenant, room, author, text) VALUES ('globex', 'launch', 'hank', 'Secret')"
  const writer = new pg.Client(`postgresql://workspace:${read('data/password').trim()}@127.0.0.1:15432/postgres`)
  await writer.connect()
  await writer.query(`BEGIN; ${secret}`)
  assert.throws(() => sql(`SET lock_timeout = '10ms'; ${removeEve}`), /lock timeout/)
  await writer.end()

  // A member is removed while the service cannot end their subscriptions.
  const heard = []
  await eve.subscribe('rooms.globex.launch.', ({ args: [{ text, title }] }) => heard.push(text ?? title), { match: 'prefix' })
  const cards = await watchMap(eve, { uri: 'rooms.globex.launch.cards.', match: 'prefix' })
  assert.equal(cards.values.size, 1)
  const frozen = Number(read('data/service.pid'))
  process.kill(frozen, 'SIGSTOP')
  try {
    sql(removeEve)
    sql(`INSERT INTO cards (tenant, room, title) VALUES ('globex', 'launch', 'Secret'); ${secret}`)
    const marker = JSON.stringify([{ id: crypto.randomUUID(), author: 'hank', text: 'Marker' }])
    sql(`INSERT INTO starling_outbox (topic, args) VALUES ('rooms.globex.launch.chat', '${marker}')`)
    await eventually(() => heard.includes('Marker'), () => inspect(heard))
    assert.deepEqual(heard, ['Marker'])
    await eventually(() => cards.values.size === 0, () => inspect(cards.values))
  } finally {
    process.kill(frozen, 'SIGCONT')
  }
  await Promise.all([eve.close(), script.close(), browser.close()])
  await example.stop('SIGTERM')
})
