// Sends messages to itself with mqtt.js: over TCP, over WebSocket, and from a page in Chromium.
// Arguments: the addresses of the MQTT and the HTTP listener.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import mqtt from 'mqtt'
import { launch } from '../lib/browser.mjs'

const [tcp, http] = process.argv.slice(2)

/** Returns the sizes of the two messages that come back. It also runs in the browser. */
async function echo({ url, name, protocolVersion }) {
  const client = await globalThis.mqtt.connectAsync(url, { protocolVersion, reconnectPeriod: 0 })
  const sizes = []
  const both = new Promise((resolve) => {
    client.on('message', (_topic, payload) => sizes.push(payload.length) === 2 && resolve())
  })
  await client.subscribeAsync([`js/${name}`, `large/${name}`], { qos: 2 })
  await client.publishAsync(`js/${name}`, JSON.stringify({ from: name }), { qos: 2 })
  await client.publishAsync(`large/${name}`, 'x'.repeat(300_000), { qos: 1 })
  await both
  await client.endAsync()
  return sizes
}

globalThis.mqtt = mqtt
assert.deepEqual(await echo({ url: `mqtt://${tcp}`, name: 'tcp', protocolVersion: 5 }), [14, 300_000])
assert.deepEqual(await echo({ url: `ws://${http}/mqtt`, name: 'websocket', protocolVersion: 4 }), [20, 300_000])

const browser = await launch()
try {
  const page = await (await browser.newContext({ bypassCSP: true })).newPage()
  await page.goto(`http://${http}/`)
  await page.addScriptTag({ path: fileURLToPath(new URL('../node_modules/mqtt/dist/mqtt.min.js', import.meta.url)) })
  const inPage = { url: `ws://${http}/mqtt`, name: 'chromium', protocolVersion: 5 }
  assert.deepEqual(await page.evaluate(echo, inPage), [19, 300_000])
} finally {
  await browser.close()
}
