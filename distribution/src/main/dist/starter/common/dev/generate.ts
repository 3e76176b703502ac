import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { typedModules } from './service'

/** Writes the contract's typed modules. */
export async function generate() {
  const home = process.env.STARLING_HOME
  const starling = home ? join(home, 'bin/starling') : 'starling'
  for (const [language, output] of Object.entries(typedModules)) {
    await promisify(execFile)(starling, ['generate', language, 'contract.yaml', '--output', output])
  }
}
