// Better Auth keeps the accounts in PostgreSQL, and issues the tokens that realm.yaml trusts.
import type { BetterAuthOptions } from 'better-auth'
import { jwt } from 'better-auth/plugins'
import { checkRequest, checkUser, confirmLogin } from './checks'
import { app, setting } from './connection'
import { database } from './database'
import { limitGuesses, resetBy } from './guesses'
import { resetMails, sendResetPassword } from './mail'

/** Closes the customer's Starling sessions. Devices that are still logged in reconnect. */
async function disconnect({ userId }: { userId: string }) {
  app.call('wamp.session.kill_by_authid', [userId]).catch(console.error)
}

/** Ends the customer's other reset links, and the logins that were stored during the reset. */
async function onPasswordReset({ user }: { user: { id: string } }, request?: Request) {
  if (request) resetBy.set(request, user)
  await database.query('DELETE FROM verification WHERE value = $1', [user.id])
  await database.query('DELETE FROM session WHERE "userId" = $1', [user.id])
  await disconnect({ userId: user.id })
  await resetMails.clear(user.id)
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
  hooks: { before: checkRequest },
  databaseHooks: {
    user: { create: { before: checkUser } },
    session: { create: { after: confirmLogin }, delete: { after: disconnect } },
  },
  plugins: [
    jwt({ jwt: { issuer: 'accounts', audience: 'starling', expirationTime: '1m', definePayload } }),
    limitGuesses,
  ],
  // Every open page renews its token each minute, and a whole office can share one address.
  rateLimit: { customRules: { '/get-session': false, '/delete-user': { window: 10, max: 3 } } },
  advanced: { ipAddress: { trustedProxies: process.env.TRUSTED_PROXIES?.match(/\S+/g) ?? [] } },
} satisfies BetterAuthOptions
