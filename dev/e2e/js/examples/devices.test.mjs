// Follows docs/recipes/devices.md with three nodes behind load balancers, and causes failures.
import assert from 'node:assert/strict'
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, join } from 'node:path'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { launch } from '../lib/browser.mjs'
import { Balancer } from './balancer.mjs'
import { stepsOf } from './pages.mjs'
import { DEADLINE, eventually } from './terminal.mjs'
import { DEVICES, ROOT, workspace } from './workspace.mjs'

const require = createRequire(`${DEVICES}/`)
const { connect, generateDeviceSecret, password, readHistory, watchMap } = require('@starling-wamp/client')
const { watchRoom } = require('@starling-wamp/client/presence')

const STEPS = stepsOf(join(ROOT, 'docs/recipes/devices.md'))
const [CERTIFICATE, APPLY] = STEPS.filter(({ action }) => action === 'sh').map(({ text }) => text)
const RECOVERY_SECONDS = 15
const KEEP_ALIVE_END_SECONDS = 15
const [HELLO, WELCOME, CHALLENGE, AUTHENTICATE, SUBSCRIBE, SUBSCRIBED] = [1, 2, 4, 5, 32, 33]
const FORBIDDEN = { uri: 'wamp.error.not_authorized' }

const commandOf = terminal => STEPS.find(({ action, argument }) => action === 'terminal' && argument === terminal).text.trim()

/** The recipe's programs, with the balancers on the recipe's ports. */
class Fleet {
  terminals = {}
  listeners = {}

  constructor(t) {
    Object.assign(this, workspace(t, 'devices', DEVICES))
    cpSync(DEVICES, this.folder, { recursive: true, filter: path => !['node_modules', 'data', 'dist'].includes(basename(path)) })
    this.shell = this.openTerminal()
  }

  async start(name, command = commandOf(name), ready = '') {
    this.terminals[name] = this.openTerminal()
    this.terminals[name].start(command)
    await this.terminals[name].expect(ready)
  }

  /** Node a has the default admin listener and data directory, so the recipe's commands reach it. */
  async startNode(name) {
    const free = ['http', 'https', 'raw-tcp', 'mqtt-tls', ...(name === 'a' ? [] : ['admin-http', 'cluster'])]
    const settings = [
      `node.name=${name}`,
      'cluster.name=fleet',
      'cluster.secret=a-secret-of-the-devices-test-0123456789',
      name === 'a' ? 'listeners.cluster.bind=127.0.0.1:18086' : `cluster.join=127.0.0.1:18086 --data-dir data-${name}`,
      ...free.map(listener => `listeners.${listener}.bind=127.0.0.1:0`),
    ]
    await this.start(name, `${commandOf('node')} --ready-file ${name}.json --set ${settings.join(' --set ')}`)
    const file = join(this.folder, `${name}.json`)
    await eventually(() => existsSync(file), () => this.terminals[name].output)
    this.listeners[name] = JSON.parse(readFileSync(file, 'utf8')).listeners
  }

  /** Sends new connections to these nodes. */
  route(...nodes) {
    const ports = listener => nodes.map(node => Number(this.listeners[node][listener].split(':')[1]))
    this.web.targets = ports('https')
    this.mqtt.targets = ports('mqtt-tls')
  }

  startService() {
    return this.start('service', commandOf('service'), 'The service is ready.')
  }

  /** Debian's Python has Paho. */
  startDevice({ program, login }) {
    return this.start(program, `${login}\n${commandOf(program).replace('python3', '/usr/bin/python3')}`)
  }

  async connect(t, user, secret) {
    const ca = readFileSync(join(this.folder, 'certificate.pem'), 'utf8')
    const app = await connect({ url: 'wss://localhost:18083/ws', realm: 'fleet', login: password(user, secret), socket: { ca } })
    t.after(() => app.close())
    return app
  }

  /** Subscribes with options that the client library never sends. */
  subscribeRaw(t, authid, topic, options) {
    const WebSocket = require('ws')
    const socket = new WebSocket('wss://localhost:18083/ws', 'wamp.2.json', { ca: readFileSync(join(this.folder, 'certificate.pem')) })
    t.after(() => socket.close())
    const send = (...message) => socket.send(JSON.stringify(message))
    socket.on('open', () => send(HELLO, 'fleet', { authid, authmethods: ['password'], roles: { subscriber: {} } }))
    return new Promise((resolve, reject) =>
      socket.on('error', reject).on('message', data => {
        const message = JSON.parse(data)
        if (message[0] === CHALLENGE) send(AUTHENTICATE, 'open sesame', {})
        else if (message[0] === WELCOME) send(SUBSCRIBE, 1, options, topic)
        else if (message[0] === SUBSCRIBED) resolve()
        else reject({ uri: message[4], message })
      }),
    )
  }
}

class Owner {
  static async logIn(browser, user) {
    const page = await browser.newPage({ ignoreHTTPSErrors: true })
    page.setDefaultTimeout(DEADLINE)
    await page.goto('http://localhost:5173')
    await page.getByLabel('User').fill(user)
    await page.getByLabel('Password').fill('open sesame')
    await page.getByRole('button', { name: 'Log in' }).click()
    await page.getByText(`Chargers of ${user}`).waitFor()
    return Object.assign(new Owner(), { page })
  }

  async add(name, program) {
    const notice = this.page.getByRole('status')
    const before = await notice.textContent()
    await this.page.getByLabel('Name').fill(name)
    await this.page.getByRole('button', { name: 'Add' }).click()
    await eventually(async () => (await notice.textContent()) !== before, () => 'no response')
    const login = await notice.textContent()
    assert.match(login, /^export /)
    const [, id, secret] = login.match(/ID=(\S+) SECRET=(\S+)/)
    return { program, login, id, secret }
  }

  click(device, name) {
    return this.page.getByRole('row', { name: device }).getByRole('button', { name, exact: true }).click()
  }

  /** Returns each device's name, state, report and latest outcome, or only the first of these columns. */
  rows(columns = 4) {
    const read = (rows, count) => rows.map(row => [...row.cells].slice(0, count).map(cell => cell.textContent).join(' ').trim())
    return this.page.getByRole('row').evaluateAll(read, columns)
  }

  async expect(rows, columns) {
    let shown
    await eventually(async () => isDeepStrictEqual((shown = await this.rows(columns)), rows), () => `expected ${rows}, but the page shows ${shown}`)
  }

  /** Clicks a button until the device has replied. */
  async command(device, button) {
    const outcome = () => this.page.getByRole('row', { name: device }).getByRole('cell').nth(2).textContent()
    await this.click(device, button)
    await eventually(async () => {
      const shown = await outcome()
      if (shown.includes('error')) await this.click(device, button)
      return shown === 'stopped'
    }, () => `${device} did not reply`)
  }
}

test('the service, the hooks and a device have at most 65 lines of code', () => {
  const lines = ['service.ts', 'web/fleet.ts', 'device.ts'].flatMap(file => readFileSync(join(DEVICES, file), 'utf8').match(/.+/g))
  assert.ok(lines.length <= 65, `${lines.length} lines`)
})

test('the recipe', async t => {
  const fleet = new Fleet(t)
  fleet.web = await new Balancer().listen(18083)
  fleet.mqtt = await new Balancer().listen(8883)
  t.after(() => [fleet.web, fleet.mqtt].forEach(balancer => balancer.close()))

  await fleet.shell.run(`set -e\n${CERTIFICATE}`)
  await fleet.startNode('a')
  await Promise.all([fleet.startNode('b'), fleet.startNode('c')])
  await fleet.shell.run(APPLY)
  assert.doesNotMatch(fleet.shell.output, /warning/i)
  fleet.route('a')
  await Promise.all([fleet.startService(), fleet.start('web', commandOf('web'), 'Local:')])
  const browser = await launch()
  t.after(() => browser.close())
  fleet.route('b')
  const [ada, bob] = [await Owner.logIn(browser, 'ada'), await Owner.logIn(browser, 'bob')]
  const [garage, yard] = [await ada.add('garage', 'mqtt5'), await ada.add('yard', 'mqtt3')]
  const shed = await bob.add('shed')

  /** Runs a failure, and then allows `seconds` until the page is right and both devices have replied. */
  const recovers = (name, fail, seconds = RECOVERY_SECONDS) =>
    t.test(name, async t => {
      await fail()
      const start = performance.now()
      await ada.expect(['garage online', 'yard online'], 2)
      await ada.command('garage', 'Stop')
      await ada.command('yard', 'Queue a stop')
      await ada.expect(['garage online 0 W stopped', 'yard online 0 W stopped'])
      await bob.expect(['shed offline'])
      const elapsed = (performance.now() - start) / 1000
      t.diagnostic(`${elapsed.toFixed(1)} s`)
      assert.ok(elapsed <= seconds, `${elapsed} s`)
    })

  await t.test('devices appear, come online and report', async () => {
    await ada.expect(['garage offline', 'yard offline'])
    fleet.route('c')
    await Promise.all([garage, yard].map(device => fleet.startDevice(device)))
    await ada.expect(['garage online 7400 W', 'yard online 11000 W'])
  })

  await recovers('commands get replies', () => {})

  await t.test('customers, devices and the service can do only their own jobs', async t => {
    fleet.route('a')
    const stranger = await fleet.connect(t, 'bob', 'open sesame')
    const device = await fleet.connect(t, shed.id, shed.secret)
    for (const app of [stranger, device]) {
      await assert.rejects(app.call(`devices.${garage.id}.stop`), FORBIDDEN)
      await assert.rejects(app.register(`devices.${yard.id}.stop`, () => {}), FORBIDDEN)
      await assert.rejects(app.publish(`devices.${yard.id}.commands`), FORBIDDEN)
      await assert.rejects(app.publish(`devices.${yard.id}.status`), FORBIDDEN)
      await assert.rejects(app.call('starling.presence.get', [`devices.${garage.id}`]), FORBIDDEN)
      await assert.rejects(app.call('starling.presence.join', [`devices.${garage.id}`]), FORBIDDEN)
      for (const [topic, match] of [[`devices.${garage.id}.status`], ['devices..status', 'wildcard'], ['devices', 'prefix'], ['owners.ada.', 'prefix']]) {
        await assert.rejects(app.subscribe(topic, () => {}, { match }), FORBIDDEN)
      }
    }
    assert.equal(await stranger.call('fleet.revoke', [garage.id]), false)
    assert.equal(await stranger.call('fleet.revoke', ['ada']), false)
    await assert.rejects(stranger.call(`devices.${shed.id}.stop`), { uri: 'wamp.error.no_such_procedure' })

    const service = await fleet.connect(t, 'service', readFileSync(join(fleet.folder, 'service.secret'), 'utf8').trim())
    for (const procedure of ['grant.add', 'group.add', 'source.add', 'user.update', 'user.add_group', 'user.list']) {
      await assert.rejects(service.call(`starling.${procedure}`, ['fleet']), FORBIDDEN)
    }
    const warningsFor = async (username, secret) =>
      (await service.callForResult('starling.user.add', ['fleet', { username, password: secret }])).kwargs.warnings
    assert.equal(await warningsFor('genuine', shed.secret), undefined)
    assert.match(String(await warningsFor('lookalike', `sds_${'x'.repeat(28)}`)), /lacks the checksum of a device secret/)
  })

  const barn = await bob.add('barn')

  await t.test('an owner can use the options that affect only one request', async t => {
    const owner = await fleet.connect(t, 'bob', 'open sesame')
    const device = await fleet.connect(t, barn.id, barn.secret)
    await device.register(`devices.${barn.id}.stop`, ({ details }) => details.caller_authid)
    const options = { discloseMe: true, idempotent: true, options: { receive_progress: true } }
    assert.equal(await owner.call(`devices.${barn.id}.stop`, [], options), 'bob')
    await owner.publish(`devices.${barn.id}.commands`, [], { discloseMe: true, excludeMe: false })

    // MQTT clients receive their own messages, so their publications have `exclude_me: false`.
    const login = { ca: readFileSync(join(fleet.folder, 'certificate.pem')), username: 'bob', password: 'open sesame' }
    const overMqtt = await require('mqtt').connectAsync('mqtts://localhost:8883', { ...login, protocolVersion: 5 })
    t.after(() => overMqtt.endAsync(true))
    await overMqtt.subscribeAsync(`devices/${barn.id}/status`, { qos: 1 })
    await overMqtt.publishAsync(`devices/${barn.id}/commands`, '{}', { qos: 1 })
  })

  await t.test("an owner can neither read a device's past nor leave a command for its future", async t => {
    const [status, commands] = [`devices.${barn.id}.status`, `devices.${barn.id}.commands`]
    await fleet.shell.run(`starling history set fleet ${status} --durable`)
    await (await fleet.connect(t, barn.id, barn.secret)).publish(status, [{ watts: 1 }], { retain: true })
    const attempts = {
      'a history page': owner => readHistory(owner, status),
      x_after: owner => owner.subscribe(status, () => {}, { after: 'earliest' }),
      _after: () => fleet.subscribeRaw(t, 'bob', status, { _after: 'earliest' }),
      get_events: async owner => owner.call('wamp.subscription.get_events', [(await owner.subscribe(status, () => {})).id]),
      'a retained command': owner => owner.publish(commands, [{ id: '1', name: 'stop' }], { retain: true }),
    }
    for (const [name, attempt] of Object.entries(attempts)) {
      await t.test(name, async t => assert.rejects(attempt(await fleet.connect(t, 'bob', 'open sesame')), FORBIDDEN))
    }
  })

  await t.test('a handover that keeps the id leaves nothing of the former owner', async t => {
    const [status, commands] = [`devices.${barn.id}.status`, `devices.${barn.id}.commands`]
    await fleet.shell.run('starling grant create fleet --role service --permission wamp.call --uri starling.session.reauthorize')
    const service = await fleet.connect(t, 'service', readFileSync(join(fleet.folder, 'service.secret'), 'utf8').trim())
    const owners = await watchMap(service, { uri: 'owners.', match: 'prefix' })
    const former = await fleet.connect(t, 'bob', 'open sesame')
    const ca = readFileSync(join(fleet.folder, 'certificate.pem'))
    const logIn = secret => require('mqtt').connect('mqtts://localhost:8883', { ca, clientId: barn.id, username: barn.id, password: secret, clean: false })
    const before = logIn(barn.secret)
    await before.subscribeAsync(`devices/${barn.id}/commands`, { qos: 1 })
    await before.endAsync()
    await former.publish(commands, ['queued'])
    const overheard = []
    await former.subscribe(status, ({ args }) => overheard.push(args))

    await owners.delete(`owners.bob.${barn.id}`)
    await service.call('starling.user.delete', ['fleet', barn.id])
    await service.publish(status, [], { retain: true, options: { x_retained_remove: true } })
    assert.deepEqual((await service.call('starling.session.reauthorize', [], { kwargs: { authid: 'bob' } })).unconfirmed, [])
    const secret = generateDeviceSecret()
    await service.call('starling.user.add', ['fleet', { username: barn.id, password: secret, groups: ['devices'] }])
    await owners.set(`owners.ada.${barn.id}`, { id: barn.id, name: 'barn' })

    await ada.expect(['barn offline', 'garage online', 'yard online'], 2)
    assert.equal((await ada.rows(3))[0], 'barn offline')
    const [device, received] = [logIn(secret), []]
    t.after(() => device.endAsync(true))
    device.on('message', (_, payload) => received.push(JSON.parse(payload)))
    await device.subscribeAsync(`devices/${barn.id}/commands`, { qos: 1 })
    await device.publishAsync(`devices/${barn.id}/status`, '{"watts":2}', { qos: 1, retain: true })
    await eventually(async () => (await ada.rows(3))[0] === 'barn offline 2 W', () => 'no report')
    await ada.click('barn', 'Queue a stop')
    await eventually(() => received.length > 0, () => 'no command')
    assert.deepEqual(received.map(({ name }) => name), ['stop'])
    await assert.rejects(former.publish(commands, ['late']), FORBIDDEN)
    assert.deepEqual(overheard.filter(([report]) => report), [])
    await ada.click('barn', 'Revoke')
    await ada.expect(['garage online', 'yard online'], 2)
  })

  await t.test('a device goes offline, and its command waits for it', async () => {
    await fleet.terminals.mqtt3.stop()
    await ada.expect(['garage online', 'yard offline'], 2)
    await ada.click('yard', 'Queue a stop')
    await ada.expect(['garage online 0 W stopped', 'yard offline 0 W waiting'])
    await fleet.startDevice(yard)
    await ada.expect(['garage online 0 W stopped', 'yard online 0 W stopped'])
  })

  await recovers('a device is refused for a while, at its login and then at its first steps', async () => {
    await fleet.shell.run(`starling user disable fleet ${garage.id}`)
    await ada.expect(['garage offline', 'yard online'], 2)
    await fleet.shell.run(`starling user leave fleet ${garage.id} devices`)
    await fleet.shell.run(`starling user enable fleet ${garage.id}`)
    await fleet.terminals.mqtt5.expect('error: Not authorized')
    await fleet.shell.run(`starling user join fleet ${garage.id} devices`)
  })

  await recovers("the devices' connections drop", () => fleet.mqtt.drop())

  await recovers('all connections drop', () => {
    fleet.route('b')
    fleet.mqtt.drop()
    fleet.web.drop()
  })

  await recovers("the devices' network goes silent", () => fleet.mqtt.silence(), KEEP_ALIVE_END_SECONDS + RECOVERY_SECONDS)

  await recovers('the node with all connections is killed', () => {
    fleet.route('a', 'c')
    return fleet.terminals.b.stop()
  })

  await recovers('the service restarts', async () => {
    await fleet.terminals.service.stop()
    await ada.page.reload()
    await ada.expect(['garage unknown', 'yard unknown'], 2)
    await fleet.startService()
  })

  await t.test('a device that stays silent is offline when its keep-alive ends', async t => {
    const start = performance.now()
    fleet.mqtt.targets = [fleet.listeners.b['mqtt-tls'].split(':')[1]]
    fleet.mqtt.silence()
    await ada.expect(['garage offline', 'yard offline'], 2)
    const elapsed = (performance.now() - start) / 1000
    t.diagnostic(`${elapsed.toFixed(1)} s`)
    assert.ok(elapsed <= KEEP_ALIVE_END_SECONDS + RECOVERY_SECONDS, `${elapsed} s`)
    fleet.route('a', 'c')
    await ada.expect(['garage online', 'yard online'], 2)
  })

  await t.test('a revoked device leaves the page, and cannot return', async t => {
    const room = await watchRoom(await fleet.connect(t, 'ada', 'open sesame'), `devices.${garage.id}`, () => {})
    assert.equal(room.members.length, 1)
    const start = performance.now()
    fleet.terminals.mqtt5.output = ''
    await ada.click('garage', 'Revoke')
    await eventually(() => room.members.length === 0, () => 'the device is still in its room')
    await ada.expect(['yard online'], 2)
    await fleet.terminals.mqtt5.expect('Bad User Name or Password')
    await ada.command('yard', 'Queue a stop')
    const elapsed = (performance.now() - start) / 1000
    t.diagnostic(`${elapsed.toFixed(1)} s`)
    assert.ok(elapsed <= RECOVERY_SECONDS, `${elapsed} s`)
    await fleet.shell.run(`starling retained delete fleet devices.${garage.id}.status`)
    assert.match(fleet.shell.output, /deleted +0/)
  })
})
