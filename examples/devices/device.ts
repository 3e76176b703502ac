import mqtt from 'mqtt'

const { ID: id, SECRET: password } = process.env
const login = { clientId: id, username: id, password, reconnectOnConnackError: true }
const session = { clean: false, keepalive: 10, properties: { sessionExpiryInterval: 86400 } }
const client = mqtt.connect('mqtts://localhost:8883', { protocolVersion: 5, ...login, ...session })
const report = (watts: number) => client.publish(`devices/${id}/status`, `{"watts":${watts}}`, { qos: 1, retain: true })

async function announce() {
  await client.subscribeAsync(`$rpc/devices/${id}/stop`, { qos: 1 })
  await client.publishAsync(`$presence/devices/${id}`, '{}', { qos: 1 })
}

client.on('error', (error) => console.error(error.message))
client.on('connect', () => announce().catch((error) => client.stream.destroy(error)))
client.on('message', (_topic, _payload, { properties }) => {
  report(0)
  if (properties?.responseTopic) client.publish(properties.responseTopic, 'stopped', { qos: 1 })
})
report(7400)
