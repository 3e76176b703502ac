// The entry point for Node.js. It differs from index.ts only in its sockets.
import { Client } from './client.js'
import { createEnvironment } from './platform/environment.js'
import { nodeSockets } from './platform/node-socket.js'
import { webSockets } from './platform/web-socket.js'
import type { ClientOptions, Duration } from './types.js'

export * from './index.js'

export async function connect(options: ClientOptions<Duration>): Promise<Client> {
  const client = createClient(options)
  await client.ready()
  return client
}

export function createClient(options: ClientOptions<Duration>): Client {
  const openSocket = options.WebSocket ? webSockets(options) : nodeSockets(options.socket)
  return new Client(options, createEnvironment(openSocket))
}
