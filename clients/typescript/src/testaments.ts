import { Client } from './client.js'
import { checkOptions, TESTAMENT_OPTIONS } from './options.js'
import { Testaments } from './protocol/testaments.js'
import type { Testament, TestamentOptions } from './types.js'

/** Has the router publish an event whenever a session of a client ends. */
export function addTestament(
  client: Client,
  topic: string,
  args: readonly unknown[] = [],
  options: TestamentOptions = {},
  ...surplus: never[]
): Promise<Testament> {
  const peer = Client.peerOf(client)
  const { scope = 'destroyed' } = options
  const create = (key: string) => new Testaments(peer.leases, key, scope)
  return peer.acquire(options, () => {
    checkOptions(TESTAMENT_OPTIONS, options, surplus)
    return peer.leases.get(`testaments ${scope}`, create).create(topic, args, options)
  })
}
