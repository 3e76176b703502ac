import { createAuthClient } from 'better-auth/client'

/** Receives a message when another tab has changed the login. All tabs share one cookie. */
export const otherTabs = new BroadcastChannel('login')

/** The forms call this client. Its calls resolve to `{ data, error }`. */
export const accounts = createAuthClient({
  fetchOptions: {
    timeout: 20_000,
    onSuccess({ response }) {
      if (/\/auth\/(sign-|delete-user)/.test(response.url)) otherTabs.postMessage('changed')
    },
  },
})

export type User = { id: string; name: string; email: string }

/**
 * Exchanges the login cookie for a token. Returns null only if the customer is logged out, and throws
 * during an outage. The route /token cannot replace this one: it also answers 401 if the database is down.
 */
export async function currentLogin() {
  const response = await fetch('/api/auth/get-session', { signal: AbortSignal.timeout(8000) })
  if (!response.ok) throw new Error(`The account server has answered ${response.status}`)
  const session: { user: User } | null = await response.json()
  return session && { user: session.user, token: response.headers.get('set-auth-jwt') ?? '' }
}

/** For the client's option `token`. The client retries if this throws, and gives up after empty tokens. */
export const token = async () => (await currentLogin())?.token ?? ''
