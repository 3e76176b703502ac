// Adds devices to a starter project, as docs/recipes/devices.md says. Run it with ./isolated, as run.sh does.
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { test } from 'node:test'
import { stepsOf } from '../examples/pages.mjs'
import { init } from '../examples/project.mjs'
import { eventually } from '../examples/terminal.mjs'
import { DEVICES, ROOT } from '../examples/workspace.mjs'

const mqtt = createRequire(`${DEVICES}/`)('mqtt')
const LOGIN = { username: 'charger', password: 'open sesame', protocolVersion: 5, reconnectPeriod: 0 }

// Unlike MQTT.js, Paho sends an Origin header.
const PAHO = `
import paho.mqtt.publish
paho.mqtt.publish.single('devices/charger/status', '{}', qos=1, hostname='localhost', port=443, transport='websockets',
                         auth={'username': 'charger', 'password': 'open sesame'}, tls={'ca_certs': 'authority.pem'})
print('acknowledged')
`

function patched(text, diff) {
  for (const part of diff.split(' ...\n')) {
    const without = sign => part.match(/.*\n/g).filter(line => line[0] !== sign).map(line => line.slice(1)).join('')
    assert.ok(text.includes(`\n${without('+')}`), `the starter lacks these lines:\n${without('+')}`)
    text = text.replace(`\n${without('+')}`, () => `\n${without('-')}`)
  }
  return text
}

async function report(url, options) {
  const device = await mqtt.connectAsync(url, { ...LOGIN, ...options })
  await device.publishAsync('devices/charger/status', '{}', { qos: 1 }).finally(() => device.endAsync())
}

test('devices in a starter project', async t => {
  const { folder, terminal, openTerminal } = await init(t, 'typescript')
  const read = file => readFileSync(join(folder, file), 'utf8')
  const write = (file, text) => writeFileSync(join(folder, file), text)
  for (const { action, argument: file, text } of stepsOf(join(ROOT, 'docs/recipes/devices.md'))) {
    if (action === 'edit') write(file, patched(read(file), text))
    if (action === 'save') write(file, text)
  }
  mkdirSync(join(folder, 'test/node_modules'))
  symlinkSync(join(DEVICES, 'node_modules/mqtt'), join(folder, 'test/node_modules/mqtt'))

  await t.test('npm test passes while npm start serves a device', async () => {
    terminal.start('exec npm start')
    await terminal.expect('Ctrl-C stops everything.')
    const tests = openTerminal()
    await tests.run('unset NODE_TEST_CONTEXT; npm test --ignore-scripts && node_modules/.bin/tsc && echo checked')
    assert.match(tests.output, /pass 2\n[^]*checked/)
    await report('mqtt://127.0.0.1:1883')
    await terminal.stop('SIGINT')
  })

  await t.test("MQTT.js and Paho reach the deployment's node through Caddy", async () => {
    const [node, proxy, commands] = [openTerminal(), openTerminal(), openTerminal()]
    write('single.yaml', read('deploy/node.yaml').replace(/^cluster:[^]*?join:.*/m, '').replace('/var/backups/starling', 'backups'))
    const origins = read('deploy/compose.yaml').match(/ORIGINS: (.*)/)[1].replace(/\$\{DOMAIN:\?}/g, 'localhost')
    node.start(`STARLING__LISTENERS__HTTP__ORIGINS=${origins} exec starling start --config single.yaml --data-dir deployed`)
    await node.expect('Ready.')
    await commands.run('for file in realm.yaml dev/passwords.yaml; do starling apply $file --data-dir deployed; done')

    // For localhost, Caddy would add its own authority to this machine's trust store.
    write('Caddyfile', `{\nskip_install_trust\n}\n${read('deploy/Caddyfile')}`)
    proxy.start(`DOMAIN=localhost XDG_DATA_HOME=. exec '${ROOT}/dev/e2e/target/caddy/bin/caddy' run`)
    await proxy.expect('certificate obtained')
    write('authority.pem', read('caddy/pki/authorities/local/root.crt'))

    let failure
    const attempt = () => report('wss://localhost/mqtt', { ca: read('authority.pem') })
    await eventually(() => attempt().then(() => true, error => void (failure = error)), () => failure + proxy.output)
    write('device.py', PAHO)
    await commands.run('timeout 60 /usr/bin/python3 device.py')
    assert.match(commands.output, /acknowledged/, commands.output + node.output)
  })
})
