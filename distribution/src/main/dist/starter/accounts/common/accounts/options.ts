// Better Auth keeps the accounts in PostgreSQL, and issues the tokens that realm.yaml trusts.
import { APIError, type BetterAuthOptions } from 'better-auth'
import { jwt } from 'better-auth/plugins'
import { Pool } from 'pg'
import { app, setting } from './connection'
import { sendResetPassword } from './mail'

const database = new Pool({ connectionString: setting('DATABASE_URL'), connectionTimeoutMillis: 5000 })
// Without both listeners, a lost connection would end the process.
database.on('error', () => {})
database.on('connect', (client) => client.on('error', (error) => console.error(`Database: ${error.message}`)))

async function checkName({ name }: { name: string }) {
  if (!name.trim() || name.length > 50) throw new APIError('BAD_REQUEST', { code: 'INVALID_NAME' })
}

/** Closes the customer's Starling sessions. Devices that are still logged in reconnect. */
async function disconnect({ userId }: { userId: string }) {
  app.call('wamp.session.kill_by_authid', [userId]).catch(console.error)
}

const definePayload = () => ({ roles: ['customer'] })

export const options = {
  baseURL: setting('BETTER_AUTH_URL'),
  secret: setting('BETTER_AUTH_SECRET'),
  database,
  emailAndPassword: { enabled: true, sendResetPassword, revokeSessionsOnPasswordReset: true },
  user: { deleteUser: { enabled: true } },
  disabledPaths: ['/update-user'], // It would bypass checkName.
  databaseHooks: { user: { create: { before: checkName } }, session: { delete: { after: disconnect } } },
  plugins: [jwt({ jwt: { issuer: 'accounts', audience: 'starling', expirationTime: '1m', definePayload } })],
  // Every open page renews its token each minute, and a whole office can share one address.
  rateLimit: { customRules: { '/get-session': false, '/delete-user': { window: 10, max: 3 } } },
  advanced: { ipAddress: { trustedProxies: process.env.TRUSTED_PROXIES?.match(/\S+/g) ?? [] } },
} satisfies BetterAuthOptions
