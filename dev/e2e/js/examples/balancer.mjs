// A TCP load balancer on loopback, whose connections a test can break.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'

export class Balancer {
  /** The ports that new connections go to, in turn. */
  targets = []
  #server = createServer(client => this.#forward(client))
  #pairs = new Set()
  #count = 0

  async listen(port) {
    await once(this.#server.listen(port, '127.0.0.1'), 'listening')
    return this
  }

  #forward(client) {
    const pair = [client, connect(this.targets[this.#count++ % this.targets.length], '127.0.0.1')]
    this.#pairs.add(pair)
    for (const [from, to] of [pair, pair.toReversed()]) {
      from.setNoDelay().on('error', () => {}).pipe(to)
      from.on('close', () => this.#pairs.delete(pair) && to.destroy())
    }
  }

  /** Closes all connections. */
  drop() {
    for (const pair of this.#pairs) pair.forEach(socket => socket.destroy())
  }

  /** Loses everything on the open connections, even their end. */
  silence() {
    for (const pair of this.#pairs) pair.forEach(socket => socket.unpipe().unref().resume())
    this.#pairs.clear()
  }

  close() {
    this.drop()
    this.#server.close()
  }
}
