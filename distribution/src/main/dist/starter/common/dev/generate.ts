import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { typedModules } from './service'

/** Runs a command that needs no node. */
export function starling(...args: string[]) {
  const home = process.env.STARLING_HOME
  return promisify(execFile)(home ? join(home, 'bin/starling') : 'starling', args)
}

/** Writes the contract's typed modules. */
export async function generate() {
  for (const [language, output] of Object.entries(typedModules)) {
    await starling('generate', language, 'contract.yaml', '--output', ...[output].flat())
  }
}
