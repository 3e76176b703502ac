import { dictionary } from '@zxcvbn-ts/language-common'
import { APIError, type GenericEndpointContext } from 'better-auth'
import { createAuthMiddleware } from 'better-auth/api'

const CONTROL = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/u
const VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}\p{Cf}\p{M}\u2800]/u
const COMMON_PASSWORDS = new Set(dictionary['passwords-common'].filter(({ length }) => length >= 8))

/** The page that a reset link opens. A stranger must not use up a customer's mails with links to another. */
const RESET_PAGE = '/'

const refusal = (code: string) => new APIError('BAD_REQUEST', { code })

export async function checkUser({ name, email }: { name: string; email: string }) {
  if (name.length > 50 || CONTROL.test(name) || !VISIBLE.test(name)) throw refusal('INVALID_NAME')
  if (email.length > 254) throw refusal('INVALID_EMAIL')
}

function checkNewPassword(password: unknown) {
  // Better Auth hashes the normalized form.
  if (COMMON_PASSWORDS.has(String(password).normalize('NFKC').toLowerCase()))
    throw refusal('PASSWORD_TOO_COMMON')
}

export const checkRequest = createAuthMiddleware(async ({ path, body }) => {
  // Better Auth would accept a recent login instead of the password.
  if (path === '/delete-user' && !body?.password) throw refusal('INVALID_PASSWORD')
  if (path === '/sign-up/email' && body?.image) throw refusal('IMAGE_NOT_ALLOWED')
  if (path === '/sign-up/email') checkNewPassword(body?.password)
  if (path === '/reset-password') checkNewPassword(body?.newPassword)
  if (path === '/request-password-reset' && body?.redirectTo !== RESET_PAGE)
    throw refusal('INVALID_REDIRECT_URL')
})

/**
 * Checks the password again after a login has been stored, because a reset can overtake the first check.
 * Either this check sees the new password, or the reset's `onPasswordReset` sees the stored login.
 */
export async function confirmLogin(
  { userId, token }: { userId: string; token: string },
  request: GenericEndpointContext | null,
) {
  if (request?.path !== '/sign-in/email') return
  const { internalAdapter, password } = request.context
  const hash = (await internalAdapter.findCredentialAccount(userId))?.password
  if (hash && (await password.verify({ hash, password: request.body.password }))) return
  await internalAdapter.deleteSession(token)
  throw new APIError('UNAUTHORIZED', { code: 'INVALID_EMAIL_OR_PASSWORD' })
}
