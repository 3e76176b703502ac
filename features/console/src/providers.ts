// Logins at the master realm's OpenID providers. The node keeps them in an HttpOnly cookie, so the page
// stores nothing, and asks the node who the user is.
import type { Login } from './api'

export interface Provider {
  name: string
  /** The folder of its paths `login`, `verify` and `logout`. */
  url: string
}

interface User {
  authid: string
  name: string
}

const OPENID = new URL('../openid/', document.baseURI)

/** Returns none if the node is unreachable, so that the password form reports that. */
export async function findProviders(): Promise<Provider[]> {
  try {
    const response = await fetch(new URL('console', OPENID))
    const { realm, providers }: { realm: string; providers: string[] } = await response.json()
    return providers.map((name) => ({ name, url: new URL(`./${realm}/${name}/`, OPENID).href }))
  } catch {
    return []
  }
}

export function loginUrl({ url }: Provider): string {
  return `${url}login?return_to=${encodeURIComponent(location.href)}`
}

/** Returns the login that this browser already has at one of the providers. */
export async function currentLogin(providers: Provider[]): Promise<Login | undefined> {
  for (const { url } of providers) {
    // Only a POST names this page's origin, because the console sends no referrer.
    const response = await fetch(`${url}verify`, { method: 'POST' }).catch(() => undefined)
    if (response?.ok) {
      const { authid, name }: User = await response.json()
      return { user: authid, name, realm: '', authorization: 'Cookie', providerUrl: url }
    }
  }
  return undefined
}

/** Ends the login on all nodes, and then leaves for the provider's logout page. */
export async function logOutAtProvider(providerUrl: string): Promise<void> {
  const page = encodeURIComponent(location.origin + location.pathname)
  const response = await fetch(`${providerUrl}logout?return_to=${page}`, { method: 'POST' })
  const answer: { location: string; message?: string } = await response.json()
  if (!response.ok) {
    throw new Error(answer.message)
  }
  location.assign(answer.location)
}
