// A Sparkplug B edge node from the package sparkplug-client, and a host application that watches and commands it.
// Argument: the address of the MQTT listener.
import assert from 'node:assert/strict'
import { on, once } from 'node:events'
import { createRequire } from 'node:module'
import mqtt from 'mqtt'

const require = createRequire(import.meta.url)
const sparkplug = require('sparkplug-client')
const codec = require('sparkplug-payload').get('spBv1.0')
const serverUrl = `tcp://${process.argv[2]}`

const host = await mqtt.connectAsync(serverUrl, { reconnectPeriod: 0 })
const messages = on(host, 'message')
await host.subscribeAsync(['NBIRTH', 'DBIRTH', 'DDATA', 'NDEATH'].map((type) => `spBv1.0/Hall A/${type}/#`), { qos: 1 })

async function expect(topic) {
  const [actual, bytes] = (await messages.next()).value
  assert.equal(actual, `spBv1.0/Hall A/${topic}`)
  return codec.decodePayload(bytes).metrics[0]
}

const reading = (value) => ({ timestamp: Date.now(), metrics: [{ name: 'celsius', type: 'Double', value }] })

const login = { clientId: 'edge1', username: 'edge1', password: 'ignored by an open realm' }
const edge = sparkplug.newClient({ serverUrl, ...login, groupId: 'Hall A', edgeNode: 'edge1', version: 'spBv1.0', keepalive: 120 })
await once(edge, 'birth')
edge.publishNodeBirth(reading(0))
edge.publishDeviceBirth('pump', reading(20))
edge.publishDeviceData('pump', reading(21.5))
await expect('NBIRTH/edge1')
await expect('DBIRTH/edge1/pump')
assert.equal((await expect('DDATA/edge1/pump')).value, 21.5)

host.publish('spBv1.0/Hall A/DCMD/edge1/pump', codec.encodePayload(reading(19)))
const [device, command] = await once(edge, 'dcmd')
assert.deepEqual([device, command.metrics[0].value], ['pump', 19])

// Without DISCONNECT, the broker publishes the death certificate, which is the will.
edge.client.end(true)
assert.equal((await expect('NDEATH/edge1')).name, 'bdSeq')
await host.endAsync()
