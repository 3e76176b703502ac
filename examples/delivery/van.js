// Simulates a van that speaks only MQTT: node van.js van1
import { randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import mqtt from 'mqtt'

const name = process.argv[2] ?? 'van1'
const kitchen = { x: 4, y: 3 }
const position = { ...kitchen }

const client = mqtt.connect({
  servers: [1883, 1983, 2083].map((port) => ({ host: '127.0.0.1', port })),
  username: name,
  password: 'open sesame',
  clientId: name,
  clean: false, // The router keeps this van's orders while the van is offline.
  reconnectOnConnackError: true,
})

/** @param {import('./web/delivery').Position} goal */
async function driveTo(goal) {
  do {
    const axis = position.x === goal.x ? 'y' : 'x'
    position[axis] += Math.sign(goal[axis] - position[axis])
    client.publish(`delivery/vans/${name}`, JSON.stringify(position), { retain: true })
    await sleep(400)
  } while (position.x !== goal.x || position.y !== goal.y)
}

/** @param {import('./web/delivery').Order} order */
function report(order) {
  const topic = `delivery/orders/${order.customer}/${order.state}`
  return client.publishAsync(topic, JSON.stringify(order), { qos: 1 })
}

/** @param {import('./web/delivery').Order} order */
async function deliver(order) {
  await report({ ...order, state: 'shipped' })
  await driveTo({ x: randomInt(1, 8), y: randomInt(2) ? 1 : 5 })
  await report({ ...order, state: 'delivered' })
  console.log(`${name} delivered ${order.dish.name} to ${order.customer}`)
  await driveTo(kitchen)
}

let tour = driveTo(kitchen)
client.on('message', (_topic, payload) => {
  tour = tour.then(() => deliver(JSON.parse(payload.toString())))
})
// A failed attempt to connect would reject the subscription.
await new Promise((resolve) => client.once('connect', resolve))
await client.subscribeAsync('$share/vans/delivery/orders/+/paid', { qos: 1 })
console.log(name, 'is ready')
