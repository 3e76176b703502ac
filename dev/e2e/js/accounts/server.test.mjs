// What the recipe's account server refuses, without a browser. postgres/test_accounts_recipe.py provides the database.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import pg from 'pg'
import { eventually, Terminal } from '../examples/terminal.mjs'
import { ORIGIN, startProject } from './project.mjs'

const [OLD, NEW] = ['open sesame', 'open barley']

async function post(path, body, cookie = '') {
  const headers = { 'content-type': 'application/json', cookie, origin: ORIGIN }
  const response = await fetch(`${ORIGIN}/api/auth${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
  const { code } = await response.json().catch(() => ({}))
  return { status: response.status, code, cookie: response.headers.getSetCookie()[0]?.split(';')[0] ?? '' }
}

const signUp = (email, more) => post('/sign-up/email', { name: 'Ada', email, password: OLD, ...more })
const logIn = (email, password) => post('/sign-in/email', { email, password })
const reset = (token, newPassword = NEW) => post('/reset-password', { token, newPassword })
const tokenOf = async ({ cookie }) => (await fetch(`${ORIGIN}/api/auth/get-session`, { headers: { cookie } })).headers.get('set-auth-jwt')

test('the account server', async t => {
  const { node, terminal } = await startProject(t)
  const database = new pg.Client(process.env.DATABASE_URL)
  await database.connect()
  t.after(() => database.end())

  async function requestLink(email) {
    terminal.output = ''
    await post('/request-password-reset', { email, redirectTo: '/' })
    return eventually(() => terminal.output.match(/reset-password\/(\w+)\?/)?.[1], () => terminal.output)
  }

  /** Holds the request `slow` at a write to the database, until `fast` has been answered. Returns both answers. */
  async function overtake(write, slow, fast) {
    await database.query(`
      CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END';
      CREATE TRIGGER hold BEFORE ${write} FOR EACH ROW EXECUTE FUNCTION hold();
      SELECT pg_advisory_lock(1)`)
    const held = slow()
    const waiting = "SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"
    await eventually(async () => (await database.query(waiting)).rowCount, () => `no ${write}`)
    const first = await fast()
    await database.query('SELECT pg_advisory_unlock(1)')
    const answers = [await held, first]
    await database.query('DROP FUNCTION hold CASCADE')
    return answers
  }

  await t.test('a login with the old password fails if a reset overtakes it', async () => {
    const email = 'overtaken@example.com'
    await signUp(email)
    const link = await requestLink(email)
    const [login, change] = await overtake('INSERT ON session', () => logIn(email, OLD), () => reset(link))
    assert.deepEqual([change.status, login.status, login.cookie], [200, 401, ''])
    assert.equal((await database.query('SELECT FROM session')).rowCount, 0)
    assert.ok(await tokenOf(await logIn(email, NEW)))
  })

  await t.test('a login with the old password ends if it overtakes a reset', async () => {
    const email = 'overtaking@example.com'
    await signUp(email)
    const link = await requestLink(email)
    const [change, login] = await overtake('UPDATE ON account', () => reset(link), () => logIn(email, OLD))
    assert.deepEqual([change.status, login.status, await tokenOf(login)], [200, 200, null])
  })

  await t.test("a new password ends all of the customer's links, and nobody else's", async () => {
    const [email, other] = ['links@example.com', 'other@example.com']
    await signUp(email)
    const bystander = await signUp(other)
    const [older, used, newer] = [await requestLink(email), await requestLink(email), await requestLink(email)]
    const unrelated = await requestLink(other)
    assert.equal((await reset(used)).status, 200)
    for (const link of [older, used, newer]) assert.equal((await reset(link, 'another one')).code, 'INVALID_TOKEN')
    assert.ok(await tokenOf(bystander))
    assert.equal((await reset(unrelated)).status, 200)
  })

  await t.test('the database contains no usable link', async () => {
    await signUp('stored@example.com')
    const link = await requestLink('stored@example.com')
    const { rows } = await database.query('SELECT * FROM verification')
    assert.ok(rows.length > 0 && !JSON.stringify(rows).includes(link))
    for (const { identifier } of rows) assert.equal((await reset(identifier)).code, 'INVALID_TOKEN')
  })

  await t.test('a deletion needs the password', async () => {
    const login = await signUp('leaving@example.com')
    for (const body of [{}, { password: '' }, { password: null }, { password: true }, { password: NEW }, { token: 'x' }]) {
      assert.equal((await post('/delete-user', body, login.cookie)).status, 400, JSON.stringify(body))
    }
    assert.ok(await tokenOf(login))
    assert.equal((await post('/delete-user', { password: OLD }, login.cookie)).status, 200)
  })

  await t.test('routes that would bypass the checks are disabled', async () => {
    const { cookie } = await signUp('routes@example.com')
    const body = { name: ' ', password: OLD, currentPassword: OLD, newPassword: NEW }
    for (const path of ['/change-password', '/update-user', '/verify-password']) assert.equal((await post(path, body, cookie)).status, 404, path)
  })

  await t.test('a sign-up needs a readable name and a short address, and has no image', async () => {
    const email = 'input@example.com'
    for (const name of [' ', '\u200b', '\u3164', '\u2800', 'a\nb', 'a\0b', '\u202eevil', '\ud800x', 'x'.repeat(51)]) {
      assert.equal((await signUp(email, { name })).code, 'INVALID_NAME', JSON.stringify(name))
    }
    assert.equal((await signUp(email.padStart(255, 'x'))).code, 'INVALID_EMAIL')
    assert.equal((await signUp(email, { image: 'x' })).code, 'IMAGE_NOT_ALLOWED')
    assert.equal((await signUp(email.padStart(254, 'x'), { name: "Zoë O'Neil 李雷 👩\u200d💻 علی\u200cرضا" })).status, 200)
  })

  await t.test('with another secret, it names the remedy and does not start', async t => {
    assert.ok(await tokenOf(await signUp('secret@example.com')))
    await terminal.stop()
    const restarted = new Terminal('.', {
      ...process.env,
      ACCOUNTS_PORT: process.env.SERVER_PORT,
      ACCOUNTS_SECRET: readFileSync('accounts.secret', 'utf8').trim(),
      APP_URL: node.url,
      BETTER_AUTH_SECRET: 'bqkVzyDX8m+Fa6JaatnWPVU0UyMwbjWD7LpUkBiYwTw=',
      BETTER_AUTH_URL: ORIGIN,
      NODE_ENV: undefined, // Vite's build has set it to production.
    })
    t.after(() => restarted.stop())
    async function start() {
      restarted.start('node --import tsx accounts/server.ts; echo "[exit code $?]"')
      await eventually(() => /is ready|exit code/.test(restarted.output), () => restarted.output)
      return restarted.output
    }

    const refusal = await start()
    assert.match(refusal, /^BETTER_AUTH_SECRET [^]*exit code 1/)
    await database.query(refusal.match(/DELETE FROM .*/)[0])
    assert.match(await start(), /is ready/)
    const token = await tokenOf(await logIn('secret@example.com', OLD))
    await (await node.connect({ realm: 'app', token })).close()
  })
})
