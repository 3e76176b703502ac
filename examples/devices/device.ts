import mqtt from 'mqtt'

const { ID: id, SECRET: password } = process.env
const login = { clientId: id, username: id, password }
const session = { clean: false, keepalive: 10, properties: { sessionExpiryInterval: 86400 } }
const client = mqtt.connect('mqtts://localhost:8883', { protocolVersion: 5, ...login, ...session })
const report = (watts: number) => client.publish(`devices/${id}/status`, `{"watts":${watts}}`, { qos: 1, retain: true })

client.on('error', (error) => console.error(error.message))
client.on('connect', () => client.publish(`$presence/devices/${id}`, '{}', { qos: 1 }))
client.subscribe(`$rpc/devices/${id}/stop`, { qos: 1 })
client.on('message', (_topic, _payload, { properties }) => {
  report(0)
  if (properties?.responseTopic) client.publish(properties.responseTopic, 'stopped', { qos: 1 })
})
report(7400)
