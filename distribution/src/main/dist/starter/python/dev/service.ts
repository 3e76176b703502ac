import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { generate } from './generate'

const PYTHON = '.venv/bin/python'

/** Installs the service's packages and types, and returns the command that runs it. */
export function prepareService(): string[] {
  if (!existsSync('.venv/bin/pip')) {
    execFileSync('python3', ['-m', 'venv', '--system-site-packages', '.venv'], { stdio: 'inherit' })
  }
  execFileSync(PYTHON, ['-m', 'pip', 'install', '--quiet', '-r', 'requirements.txt'], { stdio: 'inherit' })
  generate('python', 'service/api.py')
  return [PYTHON, '-u', 'service/main.py']
}
