import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

/** Writes the contract's typed module. */
export function generate(language: string, output: string) {
  const home = process.env.STARLING_HOME
  const starling = home ? join(home, 'bin/starling') : 'starling'
  execFileSync(starling, ['generate', language, 'contract.yaml', '--output', output], { stdio: 'inherit' })
}
