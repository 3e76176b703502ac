// Chromium that connects to nobody but the hosts of a test.
import { spawnSync } from 'node:child_process'
import { chromium } from 'playwright-core'

const which = program => spawnSync('which', [program], { encoding: 'utf8' }).stdout.trim()

/** Prefers the headless shell, which has the same engine and needs less CPU time. */
export function launch(...args) {
  return start(which('chromium-headless-shell') || which('chromium'), args)
}

/** For tests of what the browser itself does, such as remembering a login. */
export function launchFullBrowser(...args) {
  return start(which('chromium'), args)
}

function start(program, args) {
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? program,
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
