// Better Auth keeps the accounts in PostgreSQL, and issues the tokens that realm.yaml trusts.
import type { BetterAuthOptions } from 'better-auth'
import { jwt } from 'better-auth/plugins'
import { Pool } from 'pg'
import { checkRequest, checkUser, confirmLogin } from './checks'
import { app, setting } from './connection'
import { sendResetPassword } from './mail'

const database = new Pool({ connectionString: setting('DATABASE_URL'), connectionTimeoutMillis: 5000 })
// Without both listeners, a lost connection would end the process.
database.on('error', () => {})
database.on('connect', (client) => client.on('error', (error) => console.error(`Database: ${error.message}`)))

/** Closes the customer's Starling sessions. Devices that are still logged in reconnect. */
async function disconnect({ userId }: { userId: string }) {
  app.call('wamp.session.kill_by_authid', [userId]).catch(console.error)
}

/** Ends the customer's other reset links, and the logins that were stored during the reset. */
async function onPasswordReset({ user }: { user: { id: string } }) {
  await database.query('DELETE FROM verification WHERE value = $1', [user.id])
  await database.query('DELETE FROM session WHERE "userId" = $1', [user.id])
  await disconnect({ userId: user.id })
}

const definePayload = () => ({ roles: ['customer'] })

export const options = {
  baseURL: setting('BETTER_AUTH_URL'),
  secret: setting('BETTER_AUTH_SECRET'),
  database,
  emailAndPassword: {
    enabled: true,
    sendResetPassword,
    revokeSessionsOnPasswordReset: true,
    onPasswordReset,
  },
  verification: { storeIdentifier: 'hashed' },
  user: { deleteUser: { enabled: true } },
  // No form uses these routes, and they would bypass the checks, onPasswordReset or the rate limits.
  disabledPaths: ['/change-password', '/delete-user/callback', '/update-user', '/verify-password'],
  hooks: { before: checkRequest },
  databaseHooks: {
    user: { create: { before: checkUser } },
    session: { create: { after: confirmLogin }, delete: { after: disconnect } },
  },
  plugins: [jwt({ jwt: { issuer: 'accounts', audience: 'starling', expirationTime: '1m', definePayload } })],
  // Every open page renews its token each minute, and a whole office can share one address.
  rateLimit: { customRules: { '/get-session': false, '/delete-user': { window: 10, max: 3 } } },
  advanced: { ipAddress: { trustedProxies: process.env.TRUSTED_PROXIES?.match(/\S+/g) ?? [] } },
} satisfies BetterAuthOptions
