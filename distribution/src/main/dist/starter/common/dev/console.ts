import { writeFileSync } from 'node:fs'
import { generateDeviceSecret } from '@starling-wamp/client'
import type { TestNode } from '@starling-wamp/client/testing'

const FILE = 'data/console-user.json'

/**
 * Gives the private node an administrator, and returns a link that logs in to the console. The browser's
 * history keeps the link, so each start replaces the password.
 */
export async function createConsoleLink(node: TestNode) {
  const user = { username: 'developer', password: generateDeviceSecret(), groups: ['administrators'] }
  writeFileSync(FILE, JSON.stringify({ uri: 'starling.master', users: [user] }), { mode: 0o600 })
  await node.run('apply', FILE)
  return `${node.consoleUrl}/#/login?${new URLSearchParams({ user: user.username, password: user.password })}`
}
