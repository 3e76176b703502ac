// `npm start`: runs the node, the service and the page until Ctrl-C.
import { watchFile, writeFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { createServer, type ViteDevServer } from 'vite'
import { accountsOrigin } from './accounts' // @ACCOUNTS@
import { definitions, port, startBackend } from './backend'
import { createConsoleLink } from './console'

const consolePort = port + 100
const portAdvice = `To use other ports, run: PORT=${port + 1} npm start`
const forceAdvice = 'To discard that data, start with: npm start -- --force'

const { node, load, restartService, stop } = await startBackend('data', consolePort).catch((error) => {
  console.error(error.message)
  if (/listener .*in use/.test(error.message)) console.error(portAdvice)
  if (/needs --force/.test(error.message)) console.error(forceAdvice)
  process.exit(1)
})
// Commands such as `starling status` read this file. While it exists, the node lets them in without a login.
writeFileSync('data/url', `${node.url}\n`)

// Only the first reason counts, because Ctrl-C also ends the node.
let exiting: Promise<void> | undefined
function exit(code: number, message?: string) {
  if (!exiting && message) console.error(message)
  exiting ??= stop().finally(() => process.exit(code))
  return exiting
}
node.ended.then((reason) => exit(1, `The node has ended: ${reason}. To start again, run: npm start`))

const consoleLink = await createConsoleLink(node).catch((error) => exit(1, error.stderr || error.message))

// Vite calls this again when it restarts, because it then has a new watcher.
function watchService({ watcher }: ViteDevServer) {
  watcher.add([resolve('service'), resolve('api.ts')]).on('change', (file) => {
    const isServiceCode = /^service\/(?!target\/).*\.(ts|py|java|properties|xml)$/.test(relative('.', file))
    if (isServiceCode || file === resolve('api.ts')) restartService()
  })
}

const web = await createServer({
  root: 'web',
  clearScreen: false,
  plugins: [{ name: 'watch-service', configureServer: watchService }],
  server: {
    port,
    strictPort: true,
    proxy: { '/ws': { target: new URL(node.url).origin, ws: true } }, // @NO_ACCOUNTS@
    proxy: { '/ws': { target: new URL(node.url).origin, ws: true }, '/api/auth': accountsOrigin(port) }, // @ACCOUNTS@
    fs: { allow: ['.', '../api.ts', '../node_modules'] }, // The folder data contains secrets.
  },
})

// Loads run one after another, so the last save wins. Polling also notices a file that is replaced.
let loading = Promise.resolve()
let isQueued = false
async function reload() {
  isQueued = false
  await load().then(
    () => console.log(`Loaded ${definitions.join(', ')}.`),
    (error) => {
      console.error(`${(error.stderr || error.message).trim()}\nFix the file, and save it again.`)
      if (/needs --force/.test(error.message)) console.error(forceAdvice)
    },
  )
}
for (const file of definitions) {
  watchFile(file, { interval: 250 }, () => {
    if (!isQueued) loading = loading.then(reload)
    isQueued = true
  })
}

await web.listen().catch((error) => exit(1, `${error.message}. ${portAdvice}`))

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.removeAllListeners(signal) // Vite would exit before the node has stopped.
  process.on(signal, () => exit(0))
}

console.log(`
Open ${web.resolvedUrls?.local[0]} and log in as ada or bob, with the password "open sesame". // @NO_ACCOUNTS@
Open ${web.resolvedUrls?.local[0]} and sign up. Password reset links appear here. // @ACCOUNTS@
The console is at ${consoleLink}
Ctrl-C stops everything.
`)
