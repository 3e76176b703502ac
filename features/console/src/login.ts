// Keeps a login across reloads. The node encrypts the credential into an HttpOnly cookie. The page
// stores only a random key, which is useless without that cookie.
import { type Login, Refusal, request, SERVICES, send } from './api'

/** The user of a node that has no administrator yet. */
export const BOOTSTRAP = 'bootstrap'

/** A proxy can serve several clusters under one origin. */
const STORED = `starling-login ${SERVICES.pathname}`

const base64 = (text: string) => btoa(String.fromCharCode(...new TextEncoder().encode(text)))

/** Logs in with a password, or with a ticket if the user is empty. */
export async function logIn(user: string, secret: string, realm = ''): Promise<Login> {
  const authorization = user ? `Basic ${base64(`${user}:${secret}`)}` : `Bearer ${secret}`
  if (user === BOOTSTRAP) {
    // The token is valid for one short session, so it is not remembered.
    await request({ user, realm, authorization }, 'ping')
    return { user, realm, authorization }
  }
  const login = await identify({ user, realm, authorization })
  // Without cookies or storage, the login lasts until a reload.
  return remember(login).catch(() => login)
}

async function identify(login: Login): Promise<Login> {
  try {
    const { value } = await request<{ authid: string }>(login, 'session.self')
    return { ...login, user: value.authid }
  } catch (failure) {
    // The credential is valid, and the user may have a grant on other procedures.
    if (failure instanceof Refusal && failure.code === 'not_authorized') {
      return login
    }
    throw failure
  }
}

async function remember(login: Login): Promise<Login> {
  const pageKey = [...crypto.getRandomValues(new Uint8Array(32))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('')
  await send({ ...login, pageKey }, 'console_login', { method: 'POST' })
  const { authorization: _, ...withoutSecret } = login
  const remembered = await identify({ ...withoutSecret, pageKey })
  localStorage.setItem(STORED, JSON.stringify(remembered))
  return remembered
}

/** Returns the login of an earlier page or of another tab. */
export function storedLogin(): Login | undefined {
  try {
    return JSON.parse(localStorage.getItem(STORED) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

/** Ends the login in all tabs. Deleting the key is enough if the node is unreachable. */
export function logOut(login: Login): void {
  if (login.pageKey) {
    if (storedLogin()?.pageKey === login.pageKey) {
      localStorage.removeItem(STORED)
    }
    send(login, 'console_login', { method: 'DELETE', keepalive: true }).catch(() => {})
  }
}
