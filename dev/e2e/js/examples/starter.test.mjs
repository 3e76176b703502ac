// Creates projects with `starling init`, and runs their commands.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { launch } from '../lib/browser.mjs'
import { Customer } from './customer.mjs'
import { init, initWithPostgres } from './project.mjs'
import { eventually } from './terminal.mjs'
import { ROOT } from './workspace.mjs'

const TEMPLATES = join(ROOT, 'distribution/src/main/dist/starter')
const STARTED = 'Ctrl-C stops everything.\nThe service is ready.'
const CONSOLE = 'http://127.0.0.1:5273/console'
/** Declares a test only in the suite `starter`. */
const expensiveTest = (name, body) => process.env.STARLING_E2E_STARTER && test(name, body)
const read = (...path) => readFileSync(join(...path), 'utf8')

test('a TypeScript project passes its test and its type check', async t => {
  const { folder, terminal } = await init(t, 'typescript')
  await terminal.run('npm test && node_modules/.bin/tsc && echo checked')
  assert.match(terminal.output, /pass 1\n[^]*checked/)
  assert.doesNotMatch(terminal.output, /starling: warning/)
  assert.equal(read(TEMPLATES, 'common/api.ts'), read(folder, 'api.ts'), "run 'starling generate' again")
})

expensiveTest('a TypeScript project serves its page, and follows edits of its service and contract', async t => {
  const { folder, terminal, openTerminal } = await init(t, 'typescript')
  terminal.start('exec npm start')
  await terminal.expect(STARTED)
  const [, url] = terminal.output.match(/Open (\S+)/)
  assert.equal((await fetch(`${url}@fs${folder}/data/bootstrap-token`)).status, 403)

  writeFileSync(join(folder, 'service/main.ts'), read(folder, 'service/main.ts').replace('is ready', 'has changed'))
  await terminal.expect('The service has changed.')

  writeFileSync(join(folder, 'web/.env'), 'VITE_TITLE=Chat\n')
  await terminal.expect('server restarted')
  await fetch(`${url}main.tsx`)
  writeFileSync(join(folder, 'service/main.ts'), read(folder, 'service/main.ts').replace('has changed', 'is still watched'))
  await terminal.expect('The service is still watched.')

  const contract = read(folder, 'contract.yaml')
  writeFileSync(join(folder, 'contract.yaml'), contract.replace('topics:', 'topcs:'))
  await terminal.expect('Fix the file, and save it again.')
  assert.match(terminal.output, /topcs/)
  rmSync(join(folder, 'contract.yaml'))
  writeFileSync(join(folder, 'contract.yaml'), `${contract}  app.alerts:\n    payload: {type: string}\n`)
  await terminal.expect('Loaded contract.yaml, realm.yaml.')
  assert.match(read(folder, 'api.ts'), /app\.alerts/)

  const commands = openTerminal()
  await commands.run('starling status && starling contract export app')
  assert.match(commands.output, /app\.alerts/)

  const browser = await launch()
  t.after(() => browser.close())
  const ada = await Customer.open(browser, url)
  await ada.logIn('ada')
  await ada.page.getByLabel('Message').fill('Hello')
  await ada.page.getByRole('button', { name: 'Post' }).click()
  await ada.sees('ada Hello')
  await ada.page.reload()
  await ada.sees('ada Hello')
  await ada.sees('Online: ada')
  assert.deepEqual(ada.errors, [])

  await terminal.stop('SIGINT')
  await eventually(() => fetch(CONSOLE).then(() => false, () => true), () => 'the node has outlived Ctrl-C')
  assert.doesNotMatch(terminal.output, /The node has ended/)

  // The history has Ada's message.
  writeFileSync(join(folder, 'realm.yaml'), read(folder, 'realm.yaml').replace(/event_history:\n.*\n/, 'event_history: []\n'))
  const again = openTerminal()
  await again.run('export npm_config_offline=true; npm start')
  again.start(`exec ${again.output.match(/1 event[^]*start with: (.*)/)[1]}`)
  await again.expect('discarded 1 event\nCtrl-C stops everything.')
  await again.stop('SIGINT')
})

expensiveTest('a user follows everything that npm start and the README suggest, and starts again', async t => {
  const { folder, openTerminal } = await init(t, 'typescript')
  const browser = await launch()
  t.after(() => browser.close())
  const [developer, commands] = [await Customer.open(browser, 'about:blank'), openTerminal()]
  const suggested = read(folder, 'README.md').match(/commands find the running node:\n\n((?: {4}.*\n)+)/)[1]
  const edit = (file, before, after) => writeFileSync(join(folder, file), read(folder, file).replace(before, after))
  let previousLink

  async function statusOfLogin(link) {
    const login = new URLSearchParams(link.split('?')[1])
    const authorization = `Basic ${btoa(`${login.get('user')}:${login.get('password')}`)}`
    return (await fetch(new URL('/realms', link), { headers: { authorization } })).status
  }

  async function start() {
    const terminal = openTerminal()
    terminal.start('npm_config_offline=true npm start; echo "[exit code $?]"')
    await terminal.expect(STARTED)
    const [, url, user, password] = terminal.output.match(/Open (\S+) and log in as (\w+) .* "(.*)"/)
    const link = terminal.output.match(/console is at (\S+)\n/)[1]
    // The browser's history keeps the link, so its password must end at the next start.
    if (previousLink) assert.equal(await statusOfLogin(previousLink), 401)
    assert.equal(await statusOfLogin(link), 200)
    previousLink = link
    await developer.page.goto(link)
    await developer.sees('Log out')
    await developer.page.reload()
    await developer.sees('Log out')
    assert.doesNotMatch(developer.page.url(), /password/)

    await commands.run(`(set -e\n${suggested}\necho followed)`)
    assert.match(commands.output, /followed/)
    const customer = await Customer.open(browser, url)
    await customer.logIn(user, password)
    await customer.sees('ada Hi')
    return terminal
  }

  const first = await start()
  // "Add a procedure"
  edit('contract.yaml', 'procedures:\n', 'procedures:\n  app.greet:\n    result: {type: string}\n')
  edit('realm.yaml', 'grants:\n', 'grants:\n  - {roles: [people], permissions: [wamp.call], uri: app.greet}\n')
  edit('service/main.ts', /$/, "await app.register('app.greet', () => 'Welcome', { invoke: 'roundrobin' })\n")
  const greet = "starling call app.greet --realm app --authid ada --secret 'open sesame'"
  await eventually(() => commands.run(greet).then(() => commands.shows('Welcome')), () => commands.output + first.output)

  // A login from the environment is meant for the default address.
  await commands.run(`STARLING_AUTHID=ada ${greet.replace('--authid ada', '')}`)
  assert.match(commands.output, /18080/)
  assert.doesNotMatch(commands.output, /Welcome/)

  process.kill(Number(execFileSync('pgrep', ['-g', String(first.group), '-f', 'java.* start '])), 'SIGKILL')
  await first.expect('The node has ended: ... exited with SIGKILL. To start again, run: npm start\n[exit code 1]')

  await (await start()).stop('SIGINT')
  rmSync(join(folder, 'data'), { recursive: true })
  await start()
  assert.deepEqual(developer.errors, [])
})

expensiveTest("commands keep a project's node and the node at the default address apart", async t => {
  const { terminal, openTerminal } = await init(t, 'typescript')
  const [other, commands] = [openTerminal(), openTerminal()]
  const asAda = "--realm app --authid ada --secret 'open sesame'"
  async function subscribe(options) {
    const subscriber = openTerminal()
    subscriber.start(`starling subscribe app.messages ${options}; echo "[exit code $?]"`)
    await subscriber.expect('"subscribed"')
    return subscriber
  }
  async function hasFailed(subscriber) {
    await eventually(() => /exit code|"lost"/.test(subscriber.output), () => subscriber.output)
    assert.match(subscriber.output, /exit code 1/)
  }

  terminal.start('exec npm start')
  other.start('exec starling start --data-dir other')
  await Promise.all([terminal.expect(STARTED), other.expect('Ready.')])
  const [atProject, atOther] = [await subscribe(asAda), await subscribe('')]
  await commands.run(`starling bench connect --sessions 2 --warmup off ${asAda}; echo "[exit code $?]"`)
  assert.match(commands.output, /exit code 0/)

  await terminal.stop('SIGINT')
  await hasFailed(atProject)
  await commands.run('starling call app.post --realm misspelt')
  assert.match(commands.output, /no_such_realm/)

  await other.stop('SIGTERM')
  await hasFailed(atOther)
  await commands.run('starling call app.post')
  assert.match(commands.output, /18080/)
})

expensiveTest('a project whose node has lost its token to an administrator starts again', async t => {
  const { folder, terminal, openTerminal } = await init(t, 'typescript')
  const [server, commands] = [openTerminal(), openTerminal()]
  writeFileSync(join(folder, 'server.yaml'), 'realms: []\n')
  server.start('exec starling start --config server.yaml --data-dir data')
  await server.expect('Ready.')
  await commands.run('echo a long password | starling user add starling.master root --group administrators --password-file -')
  await server.expect('the bootstrap token was removed')
  await server.stop('SIGTERM')
  writeFileSync(join(folder, 'data/url'), 'ws://127.0.0.1:5273/ws\n')

  terminal.start('exec npm start')
  await terminal.expect(STARTED)
  await commands.run('starling user list starling.master')
  assert.match(commands.output, /root/)
})

expensiveTest('a Python project passes its test, and builds its page', async t => {
  const { folder, terminal } = await init(t, 'python')
  await terminal.run('npm test && npm run build')
  assert.match(terminal.output, /pass 1\n[^]*built in/)
  assert.equal(read(TEMPLATES, 'python/service/api.py'), read(folder, 'service/api.py'), "run 'starling generate' again")
})

for (const [language, types] of [['typescript', 'common/api.ts'], ['python', 'python/service/api.py']]) {
  expensiveTest(`a PostgreSQL project in ${language} passes its test in a temporary database`, async t => {
    const { folder, terminal } = await initWithPostgres(t, language)
    await terminal.run('npm test && npm run build')
    assert.match(terminal.output, /fails_once[^]*pass 1\n[^]*built in/)
    assert.doesNotMatch(terminal.output, /starling: warning/)
    assert.equal(read(TEMPLATES, 'postgres', types), read(folder, types.replace(/^\w+/, '.')), "run 'starling generate' again")

    await terminal.run(`psql -Atc "SELECT 'left', count(*), to_regclass('revisions') FROM pg_database WHERE datname LIKE 'test%'"`)
    assert.match(terminal.output, /^left\|0\|$/m)
  })
}
