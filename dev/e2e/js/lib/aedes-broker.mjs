// A second MQTT broker for the suite mqtt-bridge: node aedes-broker.mjs PORT
// Like some hosted brokers, it disconnects a client that publishes on a forbidden topic.
import { createServer } from 'node:net'
import { Aedes } from 'aedes'

const broker = await Aedes.createBroker({
  authorizePublish: (_client, packet, done) => done(packet.topic.includes('forbidden') ? new Error('forbidden') : null),
})
createServer({ noDelay: true }, broker.handle).listen(Number(process.argv[2]), '127.0.0.1')
