// The account server. It creates or updates its tables, and serves the routes under /api/auth.
import { createServer } from 'node:http'
import { betterAuth } from 'better-auth'
import { app } from './connection'
import { migrate } from './database'
import { checkMail } from './mail'
import { options } from './options'
import { guardRoutes } from './routes'

await migrate(options)
const auth = betterAuth(options)
await auth.api.signJWT({ body: { payload: {} } }).catch((error) => {
  if (!/decrypt/.test(error.message)) throw error
  console.error(
    'BETTER_AUTH_SECRET cannot decrypt the stored signing key. Restore the previous secret.\n' +
      'To keep the new one, which logs everyone out, stop the account server and run this SQL: DELETE FROM jwks',
  )
  process.exit(1)
})
if (process.argv.includes('--migrate-only')) process.exit()
checkMail()
await app.ready() // Logs why it cannot reach the router, and keeps trying. A refused login ends the process.

const handle = guardRoutes(auth.handler)
const server = createServer((request, response) => {
  // The nodes fetch the keys without a proxy. Better Auth would warn that the proxy omits this header.
  if (request.url === '/api/auth/jwks') request.headers['x-forwarded-for'] ??= request.socket.remoteAddress
  handle(request, response).catch((error) => {
    console.error(error)
    response.destroy()
  })
})
const { ACCOUNTS_HOST = '127.0.0.1', ACCOUNTS_PORT = 5373 } = process.env
server.listen(Number(ACCOUNTS_PORT), ACCOUNTS_HOST, () => console.log('The account server is ready.'))
process.once('SIGTERM', () => server.close(() => app.close().then(() => process.exit())))
