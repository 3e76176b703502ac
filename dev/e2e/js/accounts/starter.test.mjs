// Creates projects with `starling init --accounts`, outside the checkout. Run it with ./isolated, as run.sh does.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { appendFileSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { SMTPServer } from 'smtp-server'
import { eventually } from '../examples/terminal.mjs'
import { openTerminal, ROOT, STARLING, WORKSPACE } from '../examples/workspace.mjs'
import { launch } from '../lib/browser.mjs'
import { followCustomers } from './journey.mjs'
import { Shopper } from './shopper.mjs'

const STARTED = 'Ctrl-C stops everything.\nThe service is ready.'
const OUTER_PROXY = '127.0.0.2'
const insertion = message => `INSERT INTO messages (author, text) SELECT id, '${message}' FROM \\"user\\" WHERE id <> 'ada'`

async function init(t, options = '', variables = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'shop '))
  const env = {
    ...process.env,
    DATABASE_URL: undefined,
    NODE_TEST_CONTEXT: undefined,
    NO_COLOR: '1',
    PATH: `${import.meta.dirname}/without-docker:${STARLING}/bin:${ROOT}/dev/e2e/target/python-starter/bin:${process.env.PATH}`,
    STARLING_JAVA_OPTS: '-XX:TieredStopAtLevel=1',
    ...variables,
  }
  const terminals = []
  t.after(async () => {
    await Promise.all(terminals.map(terminal => terminal.stop()))
    const database = join(folder, 'data/postgres')
    if (existsSync(database)) rmSync(realpathSync(database), { recursive: true })
    rmSync(folder, { recursive: true })
  })
  function start(commands) {
    terminals.push(openTerminal(folder, env))
    terminals.at(-1).start(commands)
    return terminals.at(-1)
  }
  async function run(commands) {
    const terminal = start(`${commands}; echo "[exit code $?]"`)
    await terminal.expect('[exit code')
    assert.ok(terminal.shows('[exit code 0]'), terminal.output)
    return terminal.output
  }
  await run(`starling init . --accounts ${options}`)
  return { folder, env, start, run, read: file => readFileSync(join(folder, file), 'utf8') }
}

async function openBrowser(t) {
  const browser = await launch()
  t.after(() => browser.close())
  return browser
}

async function inDevelopment(t) {
  const { folder, start, run, read } = await init(t)
  let terminal = start('exec npm start')
  await terminal.expect(STARTED)
  assert.doesNotMatch(terminal.output, /warn|error/i)
  const pidOf = async pattern => parseInt(await run(`pgrep -g ${terminal.group} -f '${pattern}'`))

  const site = {
    name: 'development',
    url: terminal.output.match(/Open (\S+)/)[1],
    browser: await openBrowser(t),
    resetLink: email => eventually(() => terminal.output.match(`Password reset for ${email}: (.*)\n`)?.[1], () => terminal.output),
    insert: message => run(`psql "$(cat data/database-url)" -c "${insertion(message)}"`),
    servers: {
      async database() {
        const control = 'cd -P data/postgres && setpriv --reuid=65534 --regid=65534 --clear-groups'
        process.kill(parseInt(read('data/postgres/cluster/postmaster.pid')), 'SIGINT')
        return async () => {
          const server = start(`${control} ${read('data/postgres/cluster/postmaster.opts')}`)
          await server.expect('ready to accept connections')
          site.stopDatabase = () => server.stop('SIGINT')
        }
      },
      async 'account server'() {
        process.kill(await pidOf('accounts/server.ts'), 'SIGKILL')
        return () => appendFileSync(join(folder, 'accounts/server.ts'), '// Saving a file restarts the server.\n')
      },
      // `npm start` cannot restart its node, so the node freezes. In production, it exits.
      async router() {
        const pid = await pidOf('java.* start ')
        process.kill(pid, 'SIGSTOP')
        return () => process.kill(pid, 'SIGCONT')
      },
    },
  }
  await t.test("the console's link and the README's commands work", async () => {
    const developer = await Shopper.open(site, 'Developer', terminal.output.match(/console is at (\S+)\n/)[1])
    await developer.sees('Log out')
    await developer.page.close()
    await run(`(set -e\n${read('README.md').match(/commands find the running node:\n\n((?: {4}.*\n)+)/)[1]})`)
    const removed = await run(`psql "$(cat data/database-url)" -c "DELETE FROM messages WHERE author = 'ada'"`)
    assert.match(removed, /DELETE 1/)
  })

  const { ann, list } = await followCustomers(t, site)

  await t.test('a customer whom the router refuses stays logged in', async () => {
    const realm = read('realm.yaml')
    writeFileSync(join(folder, 'realm.yaml'), realm.replace('audiences: [starling]', 'audiences: [other]'))
    await terminal.expect('Loaded contract.yaml')
    let connections = 0
    ann.page.on('websocket', socket => (connections += socket.url().endsWith('/ws')))
    await ann.page.reload()
    await eventually(() => connections > 3, () => 'the page has not replaced the client that gave up')
    writeFileSync(join(folder, 'realm.yaml'), realm)
    await ann.seesList(list)
    assert.deepEqual(ann.errors, [])
  })

  await t.test('the private database keeps the customers across a restart', async () => {
    await ann.page.goto('about:blank')
    await terminal.stop('SIGINT')
    await site.stopDatabase()
    terminal = start('exec npm start --ignore-scripts')
    await terminal.expect(STARTED)
    await ann.page.goto(site.url)
    await ann.seesList(list)
    await terminal.stop('SIGINT')
    await eventually(() => !existsSync(join(folder, 'data/postgres/cluster/postmaster.pid')), () => 'PostgreSQL has outlived Ctrl-C')
  })
}

/** Returns the list of the mails that arrive, and the server's URL. */
async function receiveMail(t) {
  const mails = []
  const smtp = new SMTPServer({
    disabledCommands: ['STARTTLS'],
    onAuth: ({ username, password }, _, done) => done(password === 'p@ss' ? null : new Error('wrong password'), { user: username }),
    onData: (stream, _, done) => text(stream).then(mail => done(void mails.push(mail.replaceAll('=\r\n', '').replaceAll('=3D', '=')))),
  })
  await once(smtp.listen(0, '127.0.0.1'), 'listening')
  t.after(() => smtp.close())
  return { mails, url: `smtp://shop:p%40ss@127.0.0.1:${smtp.server.address().port}` }
}

/** Returns the status of a wrong login that reaches Caddy from `source`, with a claim about its origin. */
async function guess(source, forwardedFor, password = 'wrong one') {
  const headers = { 'content-type': 'application/json', 'x-forwarded-for': forwardedFor }
  const options = { method: 'POST', headers, localAddress: source, rejectUnauthorized: false }
  const sent = request('https://localhost/api/auth/sign-in/email', options).end(JSON.stringify({ email: `${randomUUID()}@example.com`, password }))
  const [response] = await once(sent, 'response')
  return response.resume().statusCode
}

async function inProduction(t) {
  const { mails, url } = await receiveMail(t)
  const { folder, env, start, run, read } = await init(t, '', { MAIL_FROM: 'The Shop <shop@example.com>', TRUSTED_PROXIES: `${OUTER_PROXY}/32 192.0.2.0/24` })
  let database
  async function startDatabase() {
    database = start(`. '${WORKSPACE}/database.sh'; serve_database`)
    await database.expect('ready to accept connections')
  }
  await startDatabase()
  const databaseUrl = (await run(`. '${WORKSPACE}/database.sh'; echo $DATABASE_URL`)).split('\n')[0]
  await run(`(cd -P data/postgres/cluster && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout server.key -out server.crt &&
    chown --reference=. server.key) && cp data/postgres/cluster/server.crt authority.pem &&
    psql ${databaseUrl} -c 'ALTER SYSTEM SET ssl = on' -c 'SELECT pg_reload_conf()'`)
  env.PRODUCTION_DATABASE_URL = `${databaseUrl}?sslmode=require&sslrootcert=${encodeURIComponent(join(folder, 'authority.pem'))}`
  assert.match(await run('npm install && ! sh deploy/up.sh localhost && test ! -e deploy/.env'), /SMTP_URL: set it to your mail server/)
  env.SMTP_URL = url
  await run('sh deploy/up.sh localhost')

  await t.test("the containers get a copy of the database's authority", async () => {
    assert.equal(read('deploy/secrets/database-authority'), read('authority.pem'))
    assert.doesNotMatch(await run(`cd deploy && ${ROOT}/dev/e2e/target/docker-compose/bin/docker-compose config`), /authority\.pem/)
  })

  await t.test('the proxy forbids framing, and demands HTTPS except on localhost', async () => {
    const headers = await run('curl -skI https://localhost/')
    assert.match(headers, /content-security-policy: frame-ancestors 'none'/i)
    assert.doesNotMatch(headers, /strict-transport-security/i)
    const config = await run(`cd deploy && DOMAIN=shop.example ${ROOT}/dev/e2e/target/caddy/bin/caddy adapt`)
    assert.match(config, /"Strict-Transport-Security":\["max-age=31536000"]/)
  })

  const stopping = service => async () => {
    await run(`cd deploy && docker compose stop ${service}`)
    return () => run('cd deploy && docker compose up --wait')
  }
  const site = {
    name: 'production',
    url: 'https://localhost/',
    browser: await openBrowser(t),
    async resetLink(email) {
      const mail = await eventually(() => mails.find(each => each.includes(`To: ${email}`)), () => read('deploy/accounts.log'))
      assert.match(mail, /From: The Shop <shop@example.com>/)
      assert.doesNotMatch(read('deploy/accounts.log'), /reset-password\/|client IP/)
      return mail.match(/https:\S+/)[0]
    },
    insert: message => run(`psql "$PRODUCTION_DATABASE_URL" -c "${insertion(message)}"`),
    servers: {
      database: () => database.stop('SIGINT').then(() => startDatabase),
      'account server': stopping('accounts'),
      router: stopping('node1'),
    },
  }
  const { ann, list } = await followCustomers(t, site)

  await t.test('behind a second proxy, each customer has their own rate limit, and cannot forge an address', async () => {
    const statuses = (...guesses) => Promise.all(guesses.map(each => guess(...each))).then(all => all.sort())
    const four = [1, 2, 3, 4]
    assert.deepEqual(await statuses(...four.map(i => [OUTER_PROXY, `198.51.100.${i}`])), [401, 401, 401, 401])
    assert.deepEqual(await statuses(...four.map(i => [OUTER_PROXY, `198.51.100.${i}, 203.0.113.1`])), [401, 401, 401, 429])
    assert.deepEqual(await statuses(...four.map(i => ['127.0.0.3', `203.0.113.${i + 10}`])), [401, 401, 401, 429])
    assert.equal(await guess('127.0.0.4', '', 'x'.repeat(20_000)), 413)

    const hasty = await Shopper.open(site, 'Hasty')
    await eventually(async () => /too many attempts/.test(await hasty.attempt('Log in', { Email: hasty.email, Password: 'wrong one' })), () => 'no limit')
    await hasty.picture('too many attempts')
  })

  await t.test('an account server that cannot reach the router says so, and is not ready', async () => {
    const server = start('set -a; . deploy/.env; SMTP_URL=${SMTP_URL/p%40ss/wrong} DATABASE_URL=$PRODUCTION_DATABASE_URL ' +
      'APP_URL=ws://127.0.0.1:9/ws BETTER_AUTH_URL=https://localhost node --import tsx accounts/server.ts')
    await server.expect('The connection to ws://127.0.0.1:9/ws failed\nCannot use SMTP_URL: ...wrong password')
    assert.doesNotMatch(server.output, /is ready/)
    await server.stop()
  })

  await t.test('an update keeps the customers logged in', async () => {
    await run('sh deploy/up.sh')
    await ann.post('Updated')
    await ann.seesList(['Ann Updated', ...list])
    assert.deepEqual(ann.errors, [])
  })
}

// Both mostly wait for the end of an outage.
test('customers', { concurrency: true }, t => Promise.all([t.test('in development', inDevelopment), t.test('in production', inProduction)]))

for (const language of ['typescript', 'python']) {
  test(`a project in ${language} passes its test`, async t => {
    const { run } = await init(t, `--language ${language}`, { STARLING_AUTHID: 'root' })
    assert.match(await run('npm test'), /pass 1\n/)
  })
}
