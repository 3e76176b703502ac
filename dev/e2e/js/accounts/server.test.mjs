// What the recipe's account server refuses, without a browser. postgres/test_accounts_recipe.py provides the database.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import pg from 'pg'
import { SMTPServer } from 'smtp-server'
import { eventually, Terminal } from '../examples/terminal.mjs'
import { ORIGIN, startProject } from './project.mjs'

const [OLD, NEW] = ['open sesame', 'open barley']

async function post(path, body, cookie = '') {
  const headers = { 'content-type': 'application/json', cookie, origin: ORIGIN }
  const response = await fetch(`${ORIGIN}/api/auth${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
  const { code } = await response.json().catch(() => ({}))
  return { status: response.status, code, cookie: response.headers.getSetCookie().map(each => each.split(';')[0]).join('; ') }
}

const signUp = (email, more) => post('/sign-up/email', { name: 'Ada', email, password: OLD, ...more })
const logIn = (email, password, browser) => post('/sign-in/email', { email, password }, browser?.cookie.match(/[^ ]*known_browser[^;]*/)?.[0])
const requestReset = (email, redirectTo = '/') => post('/request-password-reset', { email, redirectTo })
const times = (count, action) => Promise.all(Array.from({ length: count }, action))
const countOf = (status, answers) => answers.filter(answer => answer.status === status).length
const reset = (token, newPassword = NEW) => post('/reset-password', { token, newPassword })
const tokenOf = async ({ cookie }) => (await fetch(`${ORIGIN}/api/auth/get-session`, { headers: { cookie } })).headers.get('set-auth-jwt')

test('the account server', async t => {
  const database = new pg.Client(process.env.DATABASE_URL)
  await database.connect()
  t.after(() => database.end())
  // Supabase has such default grants.
  await database.query('CREATE ROLE anon; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO anon, PUBLIC')
  const { node, terminal } = await startProject(t).finally(() => database.query('ALTER DEFAULT PRIVILEGES REVOKE ALL ON TABLES FROM anon, PUBLIC'))

  /** Starts another copy of the server, and waits until it is ready or has ended. */
  async function startCopy(t, variables) {
    const copy = new Terminal('.', {
      ...process.env,
      ACCOUNTS_PORT: process.env.SERVER_PORT,
      ACCOUNTS_SECRET: readFileSync('accounts.secret', 'utf8').trim(),
      APP_URL: node.url,
      BETTER_AUTH_SECRET: 'bqkVzyDX8m+Fa6JaatnWPVU0UyMwbjWD7LpUkBiYwTw=',
      BETTER_AUTH_URL: ORIGIN,
      MAIL_FROM: 'shop@example.com',
      NODE_ENV: undefined, // Vite's build has set it to production.
      ...variables,
    })
    t.after(() => copy.stop())
    copy.start('node --import tsx accounts/server.ts; echo "[exit code $?]"')
    await eventually(() => /is ready|exit code/.test(copy.output), () => copy.output)
    return copy
  }

  async function requestLink(email) {
    terminal.output = ''
    await requestReset(email)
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

  await t.test('routes that no form uses are disabled, and no answer can be cached', async () => {
    const { cookie } = await signUp('routes@example.com')
    const body = { name: ' ', password: OLD, currentPassword: OLD, newPassword: NEW }
    for (const path of ['/change-password', '/update-user', '/verify-password', '/revoke-sessions', '/sign-in/social']) {
      assert.equal((await post(path, body, cookie)).status, 404, path)
    }
    for (const [path, expected] of Object.entries({ token: 404, 'list-sessions': 404, 'delete-user/callback': 404, 'get-session': 200, jwks: 200 })) {
      const { status, headers } = await fetch(`${ORIGIN}/api/auth/${path}`, { headers: { cookie } })
      assert.deepEqual([status, headers.get('cache-control')], [expected, 'no-store'], path)
    }
  })

  await t.test('no header selects a disabled route', async () => {
    const { cookie } = await signUp('headers@example.com')
    const server = `http://127.0.0.1:${process.env.SERVER_PORT}/api/auth`
    // Better Auth builds its URL from this header, which nginx passes on.
    const headers = { 'content-type': 'application/json', cookie, origin: ORIGIN, 'x-forwarded-proto': `${server}/verify-password?` }
    const response = await fetch(`${server}/sign-out`, { method: 'POST', headers, body: JSON.stringify({ password: OLD }) })
    assert.equal(response.status, 404)
  })

  await t.test('a large body is refused, with or without a length', async () => {
    const large = JSON.stringify({ email: 'large@example.com', password: OLD, padding: 'x'.repeat(20_000) })
    for (const body of [large, new Blob([large]).stream()]) {
      const options = { method: 'POST', headers: { 'content-type': 'application/json', origin: ORIGIN }, body, duplex: 'half' }
      assert.equal((await fetch(`http://127.0.0.1:${process.env.SERVER_PORT}/api/auth/sign-in/email`, options)).status, 413)
    }
  })

  await t.test('a common password is refused, and does not use up a reset link', async () => {
    const email = 'common@example.com'
    for (const password of ['password', 'PassWord', '12345678', 'ｐａｓｓｗｏｒｄ']) assert.equal((await signUp(email, { password })).code, 'PASSWORD_TOO_COMMON')
    await signUp(email)
    const link = await requestLink(email)
    assert.equal((await reset(link, 'password')).code, 'PASSWORD_TOO_COMMON')
    assert.equal((await reset(link)).status, 200)
  })

  await t.test("ten of a stranger's concurrent guesses are checked, and the customer still gets in", async () => {
    const email = 'guessed@example.com'
    const [laptop, stranger] = [await signUp(email), await signUp('stranger@example.com')]
    const guesses = await times(40, (_, i) => logIn(i % 2 ? email : email.toUpperCase(), `wrong ${i}`, i % 3 ? stranger : undefined))
    assert.deepEqual([countOf(401, guesses), countOf(429, guesses)], [10, 30])
    assert.equal((await logIn(email, OLD)).code, 'TOO_MANY_GUESSES')
    assert.equal((await logIn(email, OLD, { cookie: laptop.cookie.replace('%3A', '%3Ax') })).status, 429)

    for (let i = 0; i < 11; i++) assert.equal((await logIn(email, OLD, laptop)).status, 200)
    const phone = await reset(await requestLink(email))
    assert.equal((await logIn(email, NEW, phone)).status, 200)
    assert.equal((await logIn(email, NEW, laptop)).status, 200)
    assert.equal((await logIn(email, NEW)).status, 429)

    await database.query("UPDATE account_attempts SET expires = expires - interval '15 minutes'")
    assert.equal((await logIn(email, NEW)).status, 200)
  })

  await t.test('guesses are also limited with cookies, in the deletion form, and without an account', async () => {
    const email = 'robbed@example.com'
    const browsers = [await signUp(email), await logIn(email, OLD)]
    assert.equal(countOf(401, await times(12, (_, i) => logIn(email, NEW, browsers[i % 2]))), 10)
    assert.equal(countOf(400, await times(12, () => post('/delete-user', { password: NEW }, browsers[0].cookie))), 10)
    assert.equal(countOf(401, await times(12, () => logIn('unknown@example.com', NEW))), 10)
  })

  await t.test("a stranger's requests send three mails, whose links the customer can use", async () => {
    const [email, marker] = ['flooded@example.com', 'marker@example.com']
    for (const each of [email, marker]) await signUp(each)
    terminal.output = ''
    for (const page of ['', '/missing']) assert.equal((await requestReset(email, page)).status, 400)
    assert.equal(countOf(200, await times(25, () => requestReset(email))), 25)
    await requestReset(marker)
    await terminal.expect(`reset for ${marker}`)
    const links = [...terminal.output.matchAll(/reset for flooded\S+ (\S+)/g)].map(([, link]) => link)
    assert.equal(links.length, 3)
    const page = new URL((await fetch(links[2], { redirect: 'manual' })).headers.get('location'))
    assert.equal((await reset(page.searchParams.get('token'))).status, 200)
    await requestLink(email)
  })

  const TABLES = ['user', 'account', 'session', 'verification', 'jwks', 'account_attempts']
  async function openTables() {
    const sql = "SELECT name FROM unnest($1::text[]) AS name WHERE has_table_privilege('anon', quote_ident(name), 'SELECT, INSERT, UPDATE, DELETE, TRUNCATE')"
    return (await database.query(sql, [TABLES])).rows
  }

  await t.test('the tables are closed to web clients', async () => {
    assert.deepEqual(await openTables(), [])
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
    const refusal = (await startCopy(t)).output
    assert.match(refusal, /^BETTER_AUTH_SECRET [^]*exit code 1/)
    await database.query(refusal.match(/DELETE FROM .*/)[0])
    assert.match((await startCopy(t)).output, /is ready/)
    const token = await tokenOf(await logIn('secret@example.com', OLD))
    await (await node.connect({ realm: 'app', token })).close()
  })

  await t.test('a restart closes open tables, and keeps the count of guesses', async t => {
    await database.query(`GRANT ALL ON "${TABLES.join('", "')}" TO anon`)
    await startCopy(t)
    assert.deepEqual(await openTables(), [])
    assert.equal((await logIn('unknown@example.com', NEW)).status, 429)
  })

  await t.test('a wrong SMTP_URL is named, without its password', async t => {
    for (const SMTP_URL of ['smtp.example.com', 'smtp://shop:hunter/2@localhost']) {
      const { output } = await startCopy(t, { SMTP_URL })
      assert.match(output, /Set SMTP_URL to [^]*exit code 1/)
      assert.doesNotMatch(output, /hunter/)
    }
  })

  await t.test('only a local mail server can omit STARTTLS, and a failed mail does not count', async t => {
    let mails = 0
    const smtp = new SMTPServer({ disabledCommands: ['STARTTLS', 'AUTH'], onData: (stream, _, done) => stream.resume().on('end', () => done(void mails++)) })
    await once(smtp.listen(0, '127.0.0.1'), 'listening')
    t.after(() => smtp.close())
    const { port } = smtp.server.address()
    const remote = `smtp://[::ffff:127.0.0.1]:${port}` // The account server does not know this name for loopback.

    const refusing = await startCopy(t, { SMTP_URL: remote })
    await refusing.expect('Cannot use SMTP_URL: ...STARTTLS...add ?requireTLS=false')
    for (let i = 0; i < 4; i++) {
      refusing.output = ''
      await requestReset('secret@example.com')
      await refusing.expect('Cannot send a password reset mail')
    }
    await refusing.stop()
    assert.equal(mails, 0)

    for (const [index, SMTP_URL] of [`smtp://127.0.0.1:${port}`, `${remote}?requireTLS=false`].entries()) {
      const sending = await startCopy(t, { SMTP_URL })
      await requestReset('secret@example.com')
      await eventually(() => mails > index, () => sending.output)
      await sending.stop()
    }
  })
})
