// Makes the requests that typescript.py writes to its input, and prints their outcomes and the followed events as JSON lines.

import { createInterface } from 'node:readline'
import { createClient } from '@starling-wamp/client'

const [realm, topic, ...url] = process.argv.slice(2)
const print = (message) => console.log(JSON.stringify(message))
const app = createClient({ url, realm, onState() {}, onGap() {} })
const requests = {
  follow: () => app.subscribe(topic, ({ args: [item] }) => print({ item }), { after: 'earliest', includeOwn: true }),
  publish: (item) => app.publish(topic, [item]),
  call: (procedure) => app.call(procedure, [0]),
}

const input = createInterface({ input: process.stdin })
input.on('close', () => process.exit())
input.on('line', (line) => {
  const [name, argument] = JSON.parse(line)
  requests[name](argument).then(
    () => print({ error: null }),
    (error) => print({ error: `${error.uri ?? error.name}: ${error.message}` }),
  )
})
