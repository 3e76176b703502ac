// Changes a project that has customers, in development and in production.
import assert from 'node:assert/strict'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { launch } from '../lib/browser.mjs'
import { Customer } from './customer.mjs'
import { initWithPostgres } from './project.mjs'
import { eventually } from './terminal.mjs'
import { WORKSPACE } from './workspace.mjs'

const PAGE = 'http://localhost:5173/'
const STARTED = 'Ctrl-C stops everything.\nThe service is ready.'
const LOADED = 'Loaded contract.yaml, realm.yaml, schema.sql, outbox.yaml.'
const POST_GRANT = '  - {roles: [people], permissions: [wamp.call], uri: app.post}\n'

const SIGN_UP_GRANTS = `grants:
  - {roles: [anonymous], permissions: [wamp.call], uri: app.sign_up}
  - {roles: [services], permissions: [wamp.call], uri: starling.user.add}
  - {roles: [services], permissions: [wamp.call], uri: starling.group.add}
`
const SIGN_UP_SERVICE = `
await app.register('app.sign_up', async ({ args: [username] }) => {
  await app.call('starling.group.add', ['app', { name: 'team-' + username }])
  await app.call('starling.user.add', ['app', { username, password: 'open sesame', groups: ['people', 'team-' + username] }])
}, { invoke: 'roundrobin' })
`
const SIGN_UP_PAGE = `
import { connect } from '@starling-wamp/client'
Object.assign(window, {
  signUp: async (name: string) => (await connect({ url, realm: 'app' })).call('app.sign_up', [name]),
})
`

async function projectWithSignUp(t) {
  const project = await initWithPostgres(t, 'typescript')
  function edit(name, before, after) {
    const text = readFileSync(join(project.folder, name), 'utf8')
    assert.ok(text.includes(before), `${name} lacks ${before}`)
    writeFileSync(join(project.folder, name), text.replace(before, after))
  }
  edit('realm.yaml', 'sources:\n', 'sources:\n  - {usernames: [anonymous], authmethod: anonymous}\n')
  edit('realm.yaml', 'grants:\n', SIGN_UP_GRANTS)
  appendFileSync(join(project.folder, 'service/main.ts'), SIGN_UP_SERVICE)
  appendFileSync(join(project.folder, 'web/main.tsx'), SIGN_UP_PAGE)

  const browser = await launch()
  t.after(() => browser.close())
  async function signUp(name) {
    const customer = await Customer.open(browser, PAGE)
    await customer.sees('Log in')
    await customer.page.evaluate(name => globalThis.signUp(name), name)
    await customer.logIn(name)
    await post(customer, 'Hello')
    await customer.sees(`${name} Hello (mailed)`)
    return customer
  }
  return { ...project, edit, signUp }
}

async function post({ page }, text) {
  await page.getByLabel('Message').fill(text)
  await page.getByRole('button', { name: 'Post' }).click()
}

async function seesList({ page }, ...expected) {
  const read = () => page.locator('article').allTextContents().catch(error => [error]) // Vite may be reloading the page.
  let shown
  await eventually(async () => (shown = await read()).join() === expected.join(), () => `the list is ${shown}`)
}

// The steps of "Add a column" in docs/starter.md.
function addColumn(edit) {
  edit('schema.sql', '-- A revision', 'ALTER TABLE messages ADD COLUMN IF NOT EXISTS likes int NOT NULL DEFAULT 0;\n-- A revision')
  edit('schema.sql', "'mailed', NEW.mailed", "'mailed', NEW.mailed, 'likes', NEW.likes")
}

function requireField(edit) {
  edit('contract.yaml', 'boolean}}\n    required: [', 'boolean}, likes: {type: integer}}\n    required: [likes, ')
}

function showField(edit) {
  edit('web/Messages.tsx', 'text, mailed }', 'text, mailed, likes }')
  edit('web/Messages.tsx', '{text} ', '{text} +{likes} ')
}

/** Tries wrong passwords for the service until they are locked out, and then its real one. */
async function assertServiceSurvivesGuesses({ page }, secret) {
  const answer = await page.evaluate(async secret => {
    // The client library would wait for the end of the lock-out.
    const logIn = password => new Promise(resolve => {
      const socket = new WebSocket('/ws', 'wamp.2.json')
      socket.onopen = () => socket.send(JSON.stringify([1, 'app', { authid: 'service', authmethods: ['password'], roles: { caller: {} } }]))
      socket.onmessage = ({ data }) => (data.startsWith('[4,') ? socket.send(JSON.stringify([5, password, {}])) : resolve(data))
    })
    for (let i = 0; i < 105; i++) {
      if ((await logIn(`guess ${i}`)).includes('too many')) return logIn(secret)
    }
  }, secret)
  assert.match(answer, /^\[2,/)
}

test('in development', async t => {
  const { folder, terminal, openTerminal, edit, signUp } = await projectWithSignUp(t)
  terminal.start('exec npm start')
  await terminal.expect(STARTED)
  const eve = await signUp('eve')

  await t.test('a healthy project prints no warning', () => assert.doesNotMatch(terminal.output, /WARN|warning/))

  await t.test('a refused message is explained in plain words', async () => {
    await post(eve, 'x'.repeat(501))
    assert.match(await eve.page.getByRole('alert').textContent(), /^That is too long/)
  })

  await t.test('wrong passwords do not lock out the service', async () => {
    const [, secret] = readFileSync(join(folder, 'dev/passwords.yaml'), 'utf8').match(/service, password: (.*)}/)
    await assertServiceSurvivesGuesses(eve, secret)
  })

  await t.test('a field without a column raises an alarm, which saving the schema clears', async () => {
    requireField(edit)
    await terminal.expect(`${LOADED}\npostgres_rows_failed`)
    await post(eve, 'Later')
    await terminal.expect('has posted message 2')
    addColumn(edit)
    showField(edit)
    await seesList(eve, 'eve Later +0 (mailed)', 'eve Hello +0 (mailed)')
    await terminal.expect('an alarm has cleared...postgres_rows_failed')
  })

  await t.test('a restart keeps the customers, and a saved realm applies', async () => {
    await eve.page.evaluate(() => globalThis.signUp('people'))
    await eve.page.goto('about:blank')
    await terminal.stop('SIGINT')
    const second = openTerminal()
    second.start(`. '${WORKSPACE}/database.sh'; exec npm start --ignore-scripts`)
    await second.expect(STARTED)
    await eve.page.goto(PAGE)
    await eve.sees('Log out eve')

    edit('realm.yaml', POST_GRANT, '')
    await second.expect(LOADED)
    await post(eve, 'Forbidden')
    await eve.sees('You are not allowed to do that.')
    await second.stop('SIGINT')
  })
})

test('in production, customers stay logged in while a grant is removed and a column is added', async t => {
  const { folder, terminal, edit, signUp } = await projectWithSignUp(t)
  async function succeeds(command) {
    await terminal.run(`${command}; echo "exit code $?"`)
    return terminal.shows('exit code 0')
  }
  const run = async command => assert.ok(await succeeds(command), terminal.output)
  await run(`. ./.env; export PATH='${import.meta.dirname}/without-docker':$STARLING_HOME/bin:$PATH PRODUCTION_DATABASE_URL=$DATABASE_URL`)
  await run('npm install && sh deploy/up.sh localhost')
  const eve = await signUp('eve')
  const people = await signUp('people')
  await assertServiceSurvivesGuesses(eve, readFileSync(join(folder, 'deploy/.env'), 'utf8').match(/SERVICE_PASSWORD=(.*)/)[1])

  edit('realm.yaml', POST_GRANT, '')
  addColumn(edit)
  requireField(edit)
  showField(edit)
  await run('starling generate typescript contract.yaml --output api.ts')

  // Neither an unconfirmed breaking change nor a failing migration changes the application.
  assert.equal(await succeeds('sh deploy/up.sh'), false)
  assert.match(terminal.output, /likes[^]*up\.sh --breaking/)
  edit('schema.sql', 'int NOT NULL DEFAULT 0', 'int NOT NULL')
  assert.equal(await succeeds('sh deploy/up.sh --breaking'), false)
  assert.match(terminal.output, /contains null values/)
  await post(eve, 'Later')
  await people.sees('eve Later (mailed)')

  edit('schema.sql', 'likes int NOT NULL', 'likes int NOT NULL DEFAULT 0')
  await run('sh deploy/up.sh --breaking')
  await run('sh deploy/up.sh')
  await run(`psql -c "UPDATE messages SET text = 'Edited', likes = 7 WHERE author = 'people'"`)

  for (const [name, customer] of Object.entries({ eve, people })) {
    await seesList(customer, 'eve Later (mailed)', 'people Edited (mailed)', 'eve Hello (mailed)')
    await post(customer, 'Forbidden')
    await customer.sees('You are not allowed to do that.')
    await customer.page.reload()
    await customer.sees(`Log out ${name}`)
    await seesList(customer, 'eve Later +0 (mailed)', 'people Edited +7 (mailed)', 'eve Hello +0 (mailed)')
    assert.deepEqual(customer.errors, [])
  }
  await run('(cd deploy && docker compose exec -T node1 starling user get app eve) | grep team-eve')
  await run(`psql -Atc 'SELECT count(error) FROM starling_outbox' | grep -x 0`)
})
