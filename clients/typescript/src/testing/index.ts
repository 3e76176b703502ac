// A throwaway Starling node for tests. It works with any test runner, and needs Node.js.

import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
// The package's own name selects the sockets that the application gets, for example those of jsdom.
import { type Client, type ClientOptions, createClient, type Dictionary } from '@starling-wamp/client'
import { milliseconds } from '../duration.js'
import type { Duration } from '../types.js'
import { isolatedEnvironment, NodeProcess } from './process.js'
import { FaultProxy } from './proxy.js'

export interface TestNodeOptions<Time extends Duration = number> {
  /** The folder of the Starling distribution. By default `STARLING_HOME`, or else `starling` on the PATH. */
  home?: string | undefined
  /** The contents of the configuration file. By default there is one realm, `test`, without security. */
  config?: Dictionary | undefined
  /** Prefixes of the topics that are durable in the default realm. */
  durable?: string[] | undefined
  /** A data directory that outlives the node. By default, the node has a temporary one. */
  dataDir?: string | undefined
  /** The port of the console. By default, each start takes a free port. */
  consolePort?: number | undefined
  /** Receives each line of the node's log. */
  onLog?: ((line: string) => void) | undefined
  /** Milliseconds for starting the node. 120,000 by default. */
  startTimeout?: Time | undefined
}

export interface TestNode {
  /** The WebSocket URL. It stays the same across restarts. */
  readonly url: string
  /** The first realm of the configuration. */
  readonly realm: string
  /** The address of the node's console. Without `consolePort`, it changes at a restart. */
  readonly consoleUrl: string
  /** The end of the node's log. */
  readonly log: string
  /** Connects a client that is closed when the node stops. */
  connect(options?: Partial<ClientOptions<Duration>>): Promise<Client>
  /** Runs an administrative command of `starling` against the node, and resolves to its output. */
  run(...args: string[]): Promise<{ stdout: string; stderr: string }>
  /** Breaks all connections. Clients can reconnect at once. */
  cutConnections(): void
  /** Keeps the current connections open, but lets nothing through, like a network that has vanished. */
  silenceConnections(): void
  /** Breaks all connections, and refuses new ones until `goOnline`. */
  goOffline(): void
  goOnline(): void
  /** Stops the node and starts it with its data. All sessions are lost. */
  restart(signal?: 'SIGTERM' | 'SIGKILL'): Promise<void>
  /** Closes the clients, stops the node and deletes its temporary data. */
  stop(): Promise<void>
}

/** The result of `startNode`. Other implementations of `TestNode` do not need these members. */
export interface StartedNode extends TestNode {
  /** Resolves to the reason if the node exits without a call of `stop` or `restart`. */
  readonly ended: Promise<string>
  /** Returns a listener's `host:port`. If its `bind` has the port 0, the port changes at a restart. */
  address(listener: string): string
}

/** Starts a node on free loopback ports. */
export async function startNode(options: TestNodeOptions<Duration> = {}): Promise<StartedNode> {
  const { home = process.env.STARLING_HOME } = options
  const startTimeout = milliseconds('startTimeout', options.startTimeout ?? 120_000)
  const config = configOf(options)
  const command = home ? resolve(home, 'bin', 'starling') : 'starling'
  const directory = await mkdtemp(join(tmpdir(), 'starling-test-'))
  const removeDirectory = () => rm(directory, { recursive: true, force: true })
  await writeFile(join(directory, 'starling.yaml'), JSON.stringify(config))
  const dataDir = resolve(options.dataDir ?? join(directory, 'data'))
  const args = ['--config', 'starling.yaml', '--data-dir', dataDir]
  const ports = { http: 0, 'admin-http': options.consolePort ?? 0, 'raw-tcp': 0 }
  for (const [listener, port] of Object.entries(ports)) {
    args.push('--set', `listeners.${listener}.bind=127.0.0.1:${port}`)
  }
  const launch = () => NodeProcess.start(command, args, directory, startTimeout, options.onLog)

  let [node, port] = await launch().catch(async (error) => {
    await removeDirectory()
    throw error
  })
  const proxy = new FaultProxy()
  proxy.target = port
  const url = `ws://127.0.0.1:${await proxy.listen()}/ws`
  const realm = config.realms[0]?.uri
  const clients: Client[] = []
  let reportEnd: (reason: string) => void
  const ended = new Promise<string>((resolve) => {
    reportEnd = resolve
    void node.ended.then(resolve)
  })

  return {
    url,
    realm,
    get consoleUrl() {
      return `http://${node.address('admin-http')}/console`
    },
    get log() {
      return node.log
    },
    ended,
    address: (listener) => node.address(listener),
    async connect(clientOptions) {
      const client = createClient({ url, realm, ...clientOptions })
      clients.push(client)
      await client.ready()
      return client
    },
    run(...line) {
      const target = [`--url=ws://${node.address('admin-http')}/ws`, `--data-dir=${dataDir}`]
      const env = isolatedEnvironment()
      const running = promisify(execFile)(command, [...line, ...target], { env, maxBuffer: Infinity })
      running.child.stdin?.end()
      return running
    },
    cutConnections: () => proxy.cut(),
    silenceConnections: () => proxy.silence(),
    goOffline() {
      proxy.target = undefined
      proxy.cut()
    },
    goOnline() {
      proxy.target = port
    },
    async restart(signal = 'SIGTERM') {
      proxy.target = undefined
      await node.stop(signal)
      ;[node, port] = await launch()
      void node.ended.then(reportEnd)
      proxy.target = port
    },
    async stop() {
      await Promise.all(clients.map((client) => client.close()))
      await proxy.close()
      await node.stop(options.dataDir ? 'SIGTERM' : 'SIGKILL')
      await removeDirectory()
    },
  }
}

function configOf({ config, durable }: TestNodeOptions<Duration>): Dictionary {
  if (config?.realms && durable) {
    throw new TypeError('durable applies only to the default realm. Add event_history to your own realms.')
  }
  const histories = durable?.map((uri) => ({ uri, match: 'prefix', durable: true }))
  return { realms: [{ uri: 'test', security_enabled: false, event_history: histories }], ...config }
}
