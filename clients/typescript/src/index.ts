import { Client } from './client.js'
import { createEnvironment } from './platform/environment.js'
import { webSockets } from './platform/web-socket.js'
import type { ClientOptions, Duration } from './types.js'

export { generateDeviceSecret } from './device-secret.js'
export { type Dispatched, RequestError, reject, retryAfter, WampError } from './errors.js'
export { type HistoryOptions, type HistoryPage, readHistory } from './history.js'
export { cookie, cryptosign, password, ticket, wampcra } from './logins.js'
export {
  deleteRetained,
  type LiveMap,
  type MapKey,
  type MapSource,
  type MapStatus,
  setRetained,
  type WriteOptions,
  watchMap,
} from './map.js'
export { Result } from './result.js'
export * from './tasks/index.js'
export { addTestament } from './testaments.js'
export type * from './types.js'
export { uri } from './uri.js'
export type { Client }

/**
 * Connects to a router, and resolves when the first session is open. It keeps trying while the router is
 * unreachable, and rejects if the login is refused or `signal` is aborted.
 */
export async function connect(options: ClientOptions<Duration>): Promise<Client> {
  const client = createClient(options)
  await client.ready()
  return client
}

/** Returns a client that connects when it is first used. Until then it holds no socket and no timer. */
export function createClient(options: ClientOptions<Duration>): Client {
  return new Client(options, createEnvironment(webSockets(options)))
}
