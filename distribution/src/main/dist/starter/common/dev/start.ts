// `npm start`: runs the node, the service and the page until Ctrl-C.
import { resolve } from 'node:path'
import { createServer } from 'vite'
import { port, startBackend } from './backend'

const { node, restartService, stop } = await startBackend('data').catch((error) => {
  console.error(error.message)
  process.exit(1)
})
const web = await createServer({
  root: 'web',
  clearScreen: false,
  server: {
    port,
    strictPort: true,
    proxy: { '/ws': { target: new URL(node.url).origin, ws: true } },
    fs: { allow: ['.', '../api.ts', '../node_modules'] }, // The folder data contains secrets.
  },
})
web.watcher.add(resolve('service')).on('change', (file) => {
  if (file.startsWith(resolve('service')) && /\.(ts|py)$/.test(file)) restartService()
})
await web.listen().catch(async (error) => {
  console.error(`${error.message}. To use another port, run: PORT=${port + 1} npm start`)
  await stop()
  process.exit(1)
})

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.removeAllListeners(signal) // Vite would exit before the node has stopped.
  process.on(signal, () => stop().finally(() => process.exit()))
}

console.log(`
Open ${web.resolvedUrls?.local[0]} and log in as ada or bob, with the password "open sesame".
The console is at ${node.consoleUrl}. Log in as bootstrap, with the password in data/bootstrap-token.
Ctrl-C stops everything.
`)
