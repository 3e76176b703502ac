import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

/** Returns the port if it is free. By default, it returns any free one. */
export async function freePort(wanted = 0) {
  const server = createServer().listen(wanted, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

/** Watches a server's process, and sends it `stopSignal` at the latest when this process exits. */
export function supervise(child: ChildProcess, stopSignal: NodeJS.Signals) {
  let hasExited = false
  const kill = () => child.kill(stopSignal)
  process.on('exit', kill)
  const exited = once(child, 'exit').finally(() => {
    hasExited = true
    process.off('exit', kill)
  })
  child.unref()
  return {
    /** Resolves to true once the check does, or to false if the server exits. */
    async until(check: () => Promise<boolean>) {
      while (!hasExited && !(await check().catch(() => false))) await sleep(100)
      return !hasExited
    },
    async stop() {
      child.ref()
      kill()
      await exited
    },
  }
}
