// Chromium that connects to nobody but the hosts of a test.
import { execFileSync } from 'node:child_process'
import { chromium } from 'playwright-core'

export function launch(...args) {
  const executablePath = process.env.CHROMIUM ?? execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim()
  return chromium.launch({
    executablePath,
    args: [
      '--no-proxy-server',
      '--disable-quic',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      ...args,
    ],
  })
}
