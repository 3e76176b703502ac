// useLogin, against a packaged node. Mounting the component again stands for a reload.
import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import { Window } from 'happy-dom'
import { createElement, StrictMode } from 'react'
import { attachTask, password, startTask, WampError } from '../dist/index.js'
import { useLogin } from '../dist/react.js'
import { startNode } from '../dist/testing/index.js'
import { eventually } from './support/helpers.js'
import { HOME } from './support/home.js'
import { servePage } from './support/page.js'

globalThis.window = new Window()
globalThis.document = window.document
globalThis.navigator ??= window.navigator
const { createRoot } = await import('react-dom/client')

const SECRET = 'open sesame'
const realm = (uri) => ({
  uri,
  sources: ['password', 'ticket'].map((authmethod) => ({ usernames: 'all', authmethod })),
  users: ['ada', 'bob'].map((username) => ({ username, password: SECRET })),
  grants: [
    {
      roles: ['ada'],
      permissions: ['wamp.call', 'starling.issue'],
      uri: 'starling.ticket.',
      match: 'prefix',
    },
    { roles: ['ada'], permissions: ['wamp.call'], uri: 'starling.policy.load' },
    { roles: ['ada'], permissions: ['wamp.call', 'wamp.register'], uri: 'export' },
  ],
})
const dynamic = {
  uri: 'dynamic',
  sources: [{ usernames: 'all', authmethod: 'password' }],
  groups: [{ name: 'granted' }, { name: 'ungranted' }],
  grants: [{ ...realm().grants[0], roles: ['granted'] }],
  dynamic_authenticator: { procedure: 'login', realm: 'authenticator' },
}
let node
before(async () => {
  const realms = [realm('shop'), realm('other'), dynamic, { uri: 'authenticator', security_enabled: false }]
  node = await startNode({ home: HOME, config: { realms, security: { 'pbkdf-iterations': 5000 } } })
  const authenticator = await node.connect({ realm: 'authenticator' })
  await authenticator.register('login', ({ args: [, user, { secret }] }) => {
    if (secret !== SECRET) {
      throw new WampError('app.wrong_password')
    }
    return { authid: `id-${user}`, role: user }
  })
})
after(() => node.stop())
beforeEach(() => window.sessionStorage.clear())

function Page({ page, realm }) {
  Object.assign(page, { realm }, useLogin({ url: node.url, realm }))
}

async function openPage(t, realm = 'shop') {
  const root = createRoot(window.document.createElement('div'))
  const page = {
    render: (props) => root.render(createElement(StrictMode, null, createElement(Page, { page, ...props }))),
    close: () => root.unmount(),
  }
  t.after(page.close)
  page.render({ realm })
  await eventually(() => page.pending === false)
  return page
}

async function logIn(t, user, secret = SECRET, realm) {
  const page = await openPage(t, realm)
  page.logIn(password(user, secret))
  await eventually(() => page.account ?? page.error)
  return page
}

const stored = () => window.sessionStorage.getItem(window.sessionStorage.key(0))

test('a login survives a reload, and logging out revokes only its own ticket', async (t) => {
  const otherTab = await logIn(t, 'ada')
  const otherTicket = JSON.parse(stored())
  window.sessionStorage.clear()
  const first = await logIn(t, 'ada')
  assert.ok(!stored().includes(SECRET))
  first.close()

  const reloaded = await openPage(t)
  const { client, user } = reloaded.account
  assert.equal(user, 'ada')
  reloaded.logOut()
  await eventually(() => client.state.status === 'closed' && !reloaded.pending)

  assert.deepEqual([reloaded.account, reloaded.error, stored()], [undefined, undefined, null])
  const [remaining, ...more] = await otherTab.account.client.call('starling.ticket.list')
  assert.deepEqual([remaining.id, more], [otherTicket.id, []])
})

test('a task that starts after a reload survives the logout', async (t) => {
  const first = await logIn(t, 'ada')
  await first.account.client.call('starling.policy.load', [{ name: 'export', uri: 'export', durable: true }])
  first.close()
  const reloaded = await openPage(t)
  const { client } = reloaded.account
  const { id } = await startTask(client, 'export')

  reloaded.logOut()
  await eventually(() => client.state.status === 'closed')

  const { account } = await logIn(t, 'ada')
  await account.client.register('export', () => 'done')
  assert.equal(await attachTask(account.client, id).result(), 'done')
})

test('a revoked ticket logs the page out', async (t) => {
  const first = await logIn(t, 'ada')
  first.close()
  const page = await openPage(t)
  await node.run('ticket', 'revoke-all', 'shop', 'ada')
  await eventually(() => page.error)
  assert.deepEqual([page.account, page.pending, stored()], [undefined, false, null])
})

test('a wrong password and a missing grant for tickets are errors', async (t) => {
  assert.equal((await logIn(t, 'ada', 'wrong')).error.uri, 'wamp.error.authentication_denied')
  assert.equal((await logIn(t, 'bob')).error.uri, 'wamp.error.not_authorized')
})

test('another realm gets neither the password nor the ticket', async (t) => {
  const page = await logIn(t, 'ada')
  page.render({ realm: 'other' })
  await eventually(() => page.realm === 'other' && !page.pending)
  assert.deepEqual([page.account, page.error], [undefined, undefined])
})

test("a dynamic authenticator's user logs in without a ticket", async (t) => {
  for (const user of ['granted', 'ungranted']) {
    const { account, error, logOut } = await logIn(t, user, SECRET, 'dynamic')
    assert.deepEqual([error?.uri, account?.user, stored()], [undefined, `id-${user}`, null])
    logOut()
    await eventually(() => account.client.state.status === 'closed')
  }
  assert.equal((await logIn(t, 'granted', 'wrong', 'dynamic')).error.uri, 'wamp.error.authentication_denied')
})

test('acrossTabs in Chromium', async (t) => {
  const { address, context } = await servePage(t, 'tabs')
  const expectText = (tabs, text) => Promise.all(tabs.map((tab) => tab.getByText(text).waitFor()))
  async function openTab(realm, text = 'logged out') {
    const tab = await context.newPage()
    await tab.goto(`${address}?${new URLSearchParams({ url: node.url, realm })}`)
    await expectText([tab], text)
    return tab
  }

  await t.test('open and new tabs share one ticket, and a logout ends it in all', async () => {
    const observer = await node.connect({ realm: 'other', login: password('ada', SECRET) })
    const countTickets = async () => (await observer.call('starling.ticket.list')).length
    const tabs = [await openTab('other'), await openTab('other')]
    await tabs[0].evaluate(() => window.logIn('ada'))
    await expectText(tabs, 'ada')
    tabs.push(await openTab('other', 'ada'))
    assert.equal(await countTickets(), 1)

    await tabs[2].evaluate(() => window.logOut())
    await expectText(tabs, 'logged out')
    await eventually(async () => (await countTickets()) === 0)
  })

  await t.test('a logout needs neither a ticket nor the router to reach other tabs', async (t) => {
    const tabs = [await openTab('dynamic'), await openTab('dynamic')]
    await Promise.all(tabs.map((tab) => tab.evaluate(() => window.logIn('granted'))))
    await expectText(tabs, 'id-granted')

    node.goOffline()
    t.after(node.goOnline)
    await tabs[0].evaluate(() => window.logOut())
    await expectText(tabs, 'logged out')
  })
})
