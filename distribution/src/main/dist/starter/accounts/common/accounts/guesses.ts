// Limits the wrong passwords for each account. A browser that has logged in or reset the password gets a
// cookie. Its attempts are counted separately, so a stranger cannot use them up.
import { APIError, type BetterAuthPlugin, type GenericEndpointContext as Context } from 'better-auth'
import { createAuthMiddleware, getSessionFromCtx } from 'better-auth/api'
import { digest, limitAttempts } from './attempts'

const guesses = limitAttempts('guess', { max: 10, minutes: 15 })

/** The customer whose password a request has reset. */
export const resetBy = new WeakMap<Request, { id: string }>()

const cookieOf = ({ context }: Context) => context.createAuthCookie('known_browser', { maxAge: 365 * 86_400 })

/** Returns whose attempts a login uses. An address without an account has the same limit. */
async function subjectOfLogin(request: Context) {
  const email = String(request.body?.email).toLowerCase()
  const cookie = await request.getSignedCookie(cookieOf(request).name, request.context.secret)
  if (cookie) {
    const { user } = (await request.context.internalAdapter.findUserByEmail(email)) ?? {}
    if (user && cookie.startsWith(`${user.id}:`)) return `browser ${cookie}`
  }
  return `stranger ${email}`
}

/** The cookie depends only on the password, so collecting cookies gives a thief no more attempts. */
async function rememberBrowser(request: Context, userId: string) {
  const account = await request.context.internalAdapter.findCredentialAccount(userId)
  const { name, attributes } = cookieOf(request)
  const value = `${userId}:${digest(account?.password ?? '')}`
  await request.setSignedCookie(name, value, request.context.secret, attributes)
}

async function count(subject: string) {
  if (!(await guesses.take(subject))) throw new APIError('TOO_MANY_REQUESTS', { code: 'TOO_MANY_GUESSES' })
}

// An attempt is counted before the password is checked, or concurrent guesses would all pass.
const before = createAuthMiddleware(async (request) => {
  if (request.path === '/sign-in/email') await count(await subjectOfLogin(request))
  if (request.path === '/delete-user') {
    const login = await getSessionFromCtx(request)
    if (login) await count(`deletion ${login.user.id}`)
  }
})

const after = createAuthMiddleware(async (request) => {
  const user = request.context.newSession?.user ?? (request.request && resetBy.get(request.request))
  if (!user) return
  if (request.path === '/sign-in/email') await guesses.giveBack(await subjectOfLogin(request))
  await rememberBrowser(request, user.id)
})

const provesOwnership = ({ path = '' }) =>
  ['/sign-up/email', '/sign-in/email', '/reset-password'].includes(path)

export const limitGuesses = {
  id: 'limit-guesses',
  hooks: {
    before: [{ matcher: () => true, handler: before }],
    after: [{ matcher: provesOwnership, handler: after }],
  },
} satisfies BetterAuthPlugin
