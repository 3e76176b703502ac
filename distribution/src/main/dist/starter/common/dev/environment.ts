import { existsSync, readFileSync } from 'node:fs'
import { parseEnv } from 'node:util'

/** Sets the variables of .env that are not set yet. */
export function loadEnvironment() {
  if (!existsSync('.env')) return
  // Node.js 20 makes a line without "=" part of the next name, unless it is empty or starts with "#".
  const text = readFileSync('.env', 'utf8').replace(/^[^\S\n]+/gm, '')
  for (const [name, value] of Object.entries(parseEnv(text))) {
    process.env[name.slice(name.lastIndexOf('\n') + 1)] ??= value
  }
}
