import { type ChildProcess, spawn } from 'node:child_process'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'

const POLL_INTERVAL = 50
const LOG_TAIL_LENGTH = 8000

/** Returns the environment without the variables that configure another node, or name another router or login. */
export function isolatedEnvironment(): Record<string, string | undefined> {
  const entries = Object.entries(process.env)
  return Object.fromEntries(entries.filter(([name]) => !/^STARLING_(?!JAVA_OPTS$)/.test(name)))
}

/** One run of `starling start`. It is killed at the latest when this process exits. */
export class NodeProcess {
  /** The end of the node's output. */
  log = ''
  /** The host and port of each listener. */
  listeners: Record<string, string | string[]> = {}
  /** Resolves to the reason if the process exits without a call of `stop`. */
  readonly ended: Promise<string>
  readonly #child: ChildProcess
  readonly #exited: Promise<void>
  #outcome: string | undefined
  #isStopping = false

  private constructor(command: string, args: string[], directory: string, onLog?: (line: string) => void) {
    // A test is over before the optimizing compiler pays off.
    const env = { STARLING_JAVA_OPTS: '-XX:TieredStopAtLevel=1', ...isolatedEnvironment() }
    const child = spawn(command, args, { cwd: directory, env, stdio: ['ignore', 'pipe', 'pipe'] })
    const kill = () => child.kill('SIGKILL')
    process.on('exit', kill)
    for (const output of [child.stdout, child.stderr]) {
      output.setEncoding('utf8').on('data', (text: string) => {
        this.log = (this.log + text).slice(-LOG_TAIL_LENGTH)
      })
      if (onLog) {
        createInterface(output).on('line', onLog)
      }
    }
    this.#child = child
    this.#exited = new Promise<string>((resolve) => {
      child.on('close', (code, signal) => resolve(`exited with ${code ?? signal}`))
      child.on('error', ({ message }) =>
        resolve(`cannot be run (${message}). Set STARLING_HOME to its folder`),
      )
    }).then((outcome) => {
      this.#outcome = outcome
      process.off('exit', kill)
    })
    this.ended = new Promise((resolve) => {
      void this.#exited.then(() => this.#isStopping || resolve(`${command} ${this.#outcome}`))
    })
  }

  /** Resolves when the node is ready, with the port of its WebSocket listener. */
  static async start(
    command: string,
    args: string[],
    directory: string,
    timeout: number,
    onLog?: (line: string) => void,
  ): Promise<[node: NodeProcess, port: number]> {
    const readyFile = join(directory, 'ready.json')
    await rm(readyFile, { force: true })
    const node = new NodeProcess(command, ['start', '--ready-file', readyFile, ...args], directory, onLog)
    const deadline = Date.now() + timeout
    while (node.#outcome === undefined && Date.now() < deadline) {
      const ready = await readFile(readyFile, 'utf8')
        .then(JSON.parse)
        .catch(() => undefined)
      if (ready) {
        node.listeners = ready.listeners
        return [node, Number(ready.listeners.http.split(':').at(-1))]
      }
      await delay(POLL_INTERVAL)
    }
    const problem = node.#outcome ?? `was not ready after ${timeout} ms`
    await node.stop('SIGKILL')
    throw new Error(`${command} ${problem}.\n${node.log}`)
  }

  /** Returns a listener's first host and port. */
  address(listener: string): string {
    const [address] = [this.listeners[listener] ?? []].flat()
    if (address === undefined) {
      throw new TypeError(
        `The node has no listener ${listener}, only ${Object.keys(this.listeners).join(', ')}.`,
      )
    }
    return address
  }

  stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    this.#isStopping = true
    this.#child.kill(signal)
    return this.#exited
  }
}
