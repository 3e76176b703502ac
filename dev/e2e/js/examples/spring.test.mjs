// Creates Java projects with `starling init`, outside the checkout, and runs them on JDK 21.
// Maven and npm download their libraries, so this suite shares the host's network, and uses free ports.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { launch } from '../lib/browser.mjs'
import { Customer } from './customer.mjs'
import { eventually } from './terminal.mjs'
import { openTerminal, ROOT, STARLING, stopTerminals, WORKSPACE } from './workspace.mjs'

const TEMPLATES = join(ROOT, 'distribution/src/main/dist/starter')
const TOOLS = join(ROOT, 'dev/e2e/target/java21')
const SOURCES = 'service/src/main/java/app'
const PACKAGE = 'mvn -B -q -f service package -Dmaven.test.skip'
const read = (...path) => readFileSync(join(...path), 'utf8')

/** Returns the port if it is free. By default, it returns any free one. */
async function freePort(wanted = 0) {
  const server = createServer().listen(wanted, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

async function init(t, options = '') {
  const folder = mkdtempSync(join(tmpdir(), 'java shop '))
  t.after(async () => {
    await stopTerminals()
    const database = join(folder, 'data/postgres')
    if (existsSync(database)) rmSync(realpathSync(database), { recursive: true })
    rmSync(folder, { recursive: true })
  })
  rmSync(join(TOOLS, 'repository/io/starling'), { recursive: true, force: true })
  const env = {
    ...process.env,
    JAVA_HOME: join(TOOLS, 'lib/jvm'),
    MAVEN_OPTS: `-XX:TieredStopAtLevel=1 -Dmaven.repo.local=${TOOLS}/repository`,
    NO_COLOR: '1',
    NODE_TEST_CONTEXT: undefined,
    PATH: `${STARLING}/bin:${TOOLS}/bin:${process.env.PATH}`,
  }
  const project = {
    folder,
    env,
    start(commands) {
      const terminal = openTerminal(folder, env)
      terminal.start(commands)
      return terminal
    },
    async run(commands) {
      const terminal = openTerminal(folder, env)
      await terminal.run(`${commands} && echo '[succeeded]'`)
      assert.ok(terminal.shows('[succeeded]'), terminal.output)
      await terminal.stop()
      return terminal.output
    },
    edit(file, from, to) {
      assert.ok(read(folder, file).includes(from), `${file} lacks ${from}`)
      writeFileSync(join(folder, file), read(folder, file).replace(from, to))
    },
  }
  await project.run(`starling init . --language java ${options} && npm run prestart`)
  return project
}

async function initWithPostgres(t) {
  const project = await init(t, '--postgres')
  const port = await freePort()
  await project.run("mkdir data && echo 'p@ss:w/rd+%' >data/password")
  await project.start(`. '${WORKSPACE}/database.sh'; PGPORT=${port}; serve_database`).expect('ready to accept connections')
  project.env.DATABASE_URL = `postgresql://workspace:p%40ss%3Aw%2Frd+%25@127.0.0.1:${port}/postgres?sslmode=prefer&connect_timeout=60`
  return project
}

/** Runs the packaged service, as the deployment does. */
async function startService({ folder, start }, node, options = '') {
  const port = await freePort()
  const [secret] = read(folder, 'dev/passwords.yaml').match(/sds_[\w-]+/)
  const terminal = start(`trap : TERM; APP_URL='${node.url}, ${node.url}' APP_PASSWORD=${secret} java -XX:TieredStopAtLevel=1 \
    -jar service/target/service.jar --server.address=127.0.0.1 --server.port=${port} ${options}; echo "exited with $?"`)
  const health = group => fetch(`http://127.0.0.1:${port}/actuator/health${group}`).then(response => response.json(), () => ({}))
  return {
    terminal,
    becomes: (status, group = '') =>
      eventually(async () => (await health(group)).status === status, () => `health${group} is not ${status}:\n${terminal.output}`),
  }
}

async function startNode(t, { folder }, config = {}) {
  const testing = createRequire(join(folder, 'package.json'))('@starling-wamp/client/testing')
  const node = await testing.startNode({ home: STARLING, config: { realms: [], ...config } })
  t.after(() => node.stop())
  for (const file of ['dev/passwords.yaml', 'realm.yaml']) await node.run('apply', join(folder, file))
  await node.run('contract', 'load', 'app', join(folder, 'contract.yaml'))
  return node
}

for (const [templates, create] of [['java', init], ['postgres/java', initWithPostgres]]) {
  test(`the project ${templates} passes its JUnit test`, async t => {
    const { run } = await create(t)
    assert.match(await run('mvn -B -ntp -f service test'), /using Java 21[^]*Tests run: 1, Failures: 0/)
  })

  test(`the project ${templates} passes npm test`, async t => {
    const { folder, run } = await create(t)
    assert.match(await run('npm test && npm run build'), /pass 1\n/)
    assert.equal(read(TEMPLATES, templates, SOURCES, 'Api.java'), read(folder, SOURCES, 'Api.java'), "run 'starling generate' again")
  })
}

test('a project with accounts passes its tests', async t => {
  const { run } = await init(t, '--accounts')
  assert.match(await run('npm test'), /pass 1\n/)
  assert.match(await run('mvn -B -ntp -f service test'), /Tests run: 1, Failures: 0/)
})

test("Maven finds the client's sources and Javadoc", async t => {
  const { run } = await init(t)
  const jar = classifier => `service/target/dependency/starling-client-*-${classifier}.jar`
  for (const classifier of ['sources', 'javadoc']) {
    await run(`mvn -B -q -f service dependency:copy-dependencies -DincludeArtifactIds=starling-client -Dclassifier=${classifier}`)
  }
  assert.match(await run(`unzip -p ${jar('sources')} io/starling/client/RegisterRequest.java`), /RegisterRequest of\(/)
  assert.match(await run(`unzip -p ${jar('javadoc')} io/starling/client/RegisterRequest.html`), /href="[^"]*InvocationPolicy.html"/)
})

test('npm start serves the page, and follows edits of the service', async t => {
  const { start, edit } = await initWithPostgres(t)
  const consolePort = await eventually(async () => freePort((await freePort()) + 100).catch(() => false), () => 'no free ports')
  const terminal = start(`PORT=${consolePort - 100} exec npm start`)
  await terminal.expect('Ctrl-C stops everything.\nThe service is ready.')
  edit(`${SOURCES}/Messages.java`, 'is ready.");', 'is ready.")')
  await terminal.expect("';' expected")
  edit(`${SOURCES}/Messages.java`, 'is ready.")', 'is ready. It has changed.");')
  await terminal.expect('It has changed.')

  const browser = await launch()
  t.after(() => browser.close())
  const ada = await Customer.open(browser, terminal.output.match(/Open (\S+)/)[1])
  await ada.logIn('ada')
  await ada.page.getByLabel('Message').fill('Hello')
  await ada.page.getByRole('button', { name: 'Post' }).click()
  await ada.sees('ada Hello')
  assert.deepEqual(ada.errors, [])
  await terminal.stop('SIGINT')
})

test('the service waits for its node, reports an outage, and exits when its login is refused', async t => {
  const project = await init(t)
  await project.run(PACKAGE)
  const node = await startNode(t, project)
  node.goOffline()
  const stopped = await startService(project, node)
  const web = await startService(project, node)
  for (const { terminal } of [stopped, web]) await terminal.expect('no connection to the realm app')
  const stopping = stopped.terminal.stop('SIGTERM')
  await stopped.terminal.expect('exited with')
  await stopping

  node.goOnline()
  await web.becomes('UP')
  const worker = await startService(project, node, '--spring.main.web-application-type=none')
  await worker.terminal.expect('The service is ready.')
  node.goOffline()
  await web.becomes('DOWN')
  await web.becomes('DOWN', '/readiness')
  await web.becomes('UP', '/liveness')
  node.goOnline()
  await web.becomes('UP')
  assert.doesNotMatch(worker.terminal.output, /exited with/)

  project.edit('realm.yaml', 'wamp.register, ', '')
  await node.run('apply', join(project.folder, 'realm.yaml'), '--prune')
  await web.terminal.expect('the registration of app.post has ended')
  await web.becomes('DOWN', '/liveness')
  await web.becomes('DOWN')

  await node.run('user', 'delete', 'app', 'service')
  for (const { terminal } of [web, worker]) await terminal.expect('exited with 1')
})

test('no call or task fails while two instances are replaced in turn', async t => {
  const project = await initWithPostgres(t)
  const { folder, env, run, edit } = project
  edit(`${SOURCES}/RateLimit.java`, '= 30;', '= 1_000_000;')
  edit('realm.yaml', 'attempts: 10', 'attempts: 1') // A retry would hide a failure.
  await run(PACKAGE)
  await run('starling postgres schema | psql -X -v ON_ERROR_STOP=1 -f - -f schema.sql "$DATABASE_URL"')
  const sql = statement => run(`psql -XAt "$DATABASE_URL" -c '${statement}'`)
  // Slow statements keep calls and tasks in the database at every moment.
  await sql(`CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(0.4); RETURN NEW; END $$;
    CREATE TRIGGER slow BEFORE INSERT OR UPDATE ON messages FOR EACH ROW EXECUTE FUNCTION slow()`)
  const node = await startNode(t, project, { postgres: { connections: { default: { url: env.DATABASE_URL } } } })
  await node.run('postgres', 'load', join(folder, 'outbox.yaml'))
  const old = [await startService(project, node), await startService(project, node)]
  for (const service of old) await service.becomes('UP')

  const { password } = createRequire(join(folder, 'package.json'))('@starling-wamp/client')
  const ada = await node.connect({ realm: 'app', login: password('ada', 'open sesame') })
  const failures = []
  let calls = 0
  let isPosting = true
  const callers = Array.from({ length: 4 }, async () => {
    while (isPosting && failures.length === 0) {
      await ada.call('app.post', [], { kwargs: { id: `${calls++}`, text: 'Hi' } }).catch(error => failures.push(error.message))
    }
  })
  const services = [...old]
  try {
    for (const service of old) {
      await service.terminal.expect('Mail: ada')
      await service.terminal.stop('SIGTERM')
      assert.deepEqual(failures, [])
      services.push(await startService(project, node))
      await services.at(-1).terminal.expect('Mail: ada')
    }
  } finally {
    isPosting = false
    await Promise.all(callers)
  }

  assert.deepEqual(failures, [])
  const countMailed = async () => parseInt(await sql('SELECT count(*) FROM messages WHERE mailed'))
  await eventually(async () => (await countMailed()) === calls, () => 'a task has not finished')
  const logs = services.map(({ terminal }) => terminal.output).join('')
  assert.doesNotMatch(logs, /ERROR|Exception/)
  assert.equal(logs.match(/Mail: ada/g).length, calls, 'each task runs once')
  assert.doesNotMatch((await node.run('task', 'list', 'app', '--state=failed')).stdout, /app\.send_mail/)
  t.diagnostic(`${calls} calls, and as many tasks`)
})
