// A folder and an environment in which the examples run without downloading anything.
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Terminal } from './terminal.mjs'

export const ROOT = resolve(import.meta.dirname, '../../../..')
export const DELIVERY = join(ROOT, 'examples/delivery')
export const DEVICES = join(ROOT, 'examples/devices')
export const WORKSPACE = join(ROOT, 'examples/workspace')
export const STARLING = process.env.STARLING_HOME ?? join(ROOT, 'distribution/target/starling')

const terminals = new Set()

// The terminals have their own process groups, so they would outlive a test that is stopped.
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => stopTerminals().finally(() => process.exit(1)))
}

export function openTerminal(folder, env) {
  const terminal = new Terminal(folder, env)
  terminals.add(terminal)
  return terminal
}

export async function stopTerminals() {
  await Promise.all([...terminals].map(terminal => terminal.stop()))
  terminals.clear()
}

/** Returns an empty folder with an example's npm packages. It is kept after the test, for its logs. */
export function workspace(test, name, example = DELIVERY) {
  const folder = join(ROOT, 'dev/e2e/target/examples', name)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  execFileSync('cp', ['--archive', '--link', join(example, 'node_modules/'), folder])
  test.after(stopTerminals)

  const wheel = readdirSync(join(STARLING, 'clients')).find(file => file.endsWith('.whl'))
  const env = {
    ...process.env,
    HOME: folder,
    NO_COLOR: '1',
    PATH: `${STARLING}/bin:${ROOT}/dev/e2e/target/python-client/bin:${process.env.PATH}`,
    PYTHONPATH: join(STARLING, 'clients', wheel),
    PYTHONUNBUFFERED: '1',
    STARLING_HOME: STARLING,
    STARLING_JAVA_OPTS: process.env.STARLING_E2E_NODE_OPTS ?? '',
    // All services log in at once. On a busy machine, checking their passwords at full cost takes longer than they wait.
    STARLING__SECURITY__PBKDF_ITERATIONS: '4096',
    STARLING__SECURITY__ARGON_MEMORY: '1MiB',
    npm_config_update_notifier: 'false',
  }
  return { folder, openTerminal: () => openTerminal(folder, env) }
}
