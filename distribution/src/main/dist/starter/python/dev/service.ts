import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'

const PYTHON = '.venv/bin/python'

/** The files that are generated from the contract, by language. */
export const typedModules = { typescript: 'api.ts', python: 'service/api.py' }

/** Installs the service's packages, and returns the command that runs it. */
export function prepareService(): string[] {
  if (!existsSync('.venv/bin/pip')) {
    execFileSync('python3', ['-m', 'venv', '--system-site-packages', '.venv'], { stdio: 'inherit' })
  }
  execFileSync(PYTHON, ['-m', 'pip', 'install', '--quiet', '-r', 'requirements.txt'], { stdio: 'inherit' })
  return [PYTHON, '-u', 'service/main.py']
}
