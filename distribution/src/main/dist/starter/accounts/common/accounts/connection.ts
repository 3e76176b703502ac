import { createClient, password } from '@starling-wamp/client'

/** Returns an environment variable that must be set. */
export function setting(name: string) {
  const value = process.env[name]
  if (!value) throw new Error(`Set ${name}`)
  return value
}

// With several URLs, the server moves to another node when its node fails.
const url = setting('APP_URL').split(/\s*,\s*/)
export const app = createClient({
  url,
  realm: 'app',
  login: password('accounts', setting('ACCOUNTS_SECRET')),
})
