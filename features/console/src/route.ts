// Where one is in the console: behind the # of the address, so that the node serves one page only.
import { useLayoutEffect, useState } from 'preact/hooks'

export interface Place {
  /** Such as `realms`, `com.shop`, `users`. */
  segments: string[]
  query: URLSearchParams
  /** Another number each time that one comes to a place, also to the same one. */
  visit: number
}

let visits = 0

/** The event after a page has changed the address's query. */
const NOTED = 'noted'

/** Returns the address of a place, for links. */
export function to(...segments: (string | number)[]): string {
  return `#/${segments.map((segment) => encodeURIComponent(segment)).join('/')}`
}

/** Returns an address with what its page is to show; empty values are left out. */
export function showing(address: string, query: Record<string, string | number>): string {
  const said = Object.entries(query).filter(([, value]) => value !== '')
  const parameters = new URLSearchParams(said.map(([name, value]) => [name, String(value)]))
  return parameters.size ? `${address}?${parameters}` : address
}

/** Goes to a place. */
export function go(address: string): void {
  location.hash = address
}

export function here(): Place {
  const [path = '', query = ''] = location.hash.replace(/^#\/?/, '').split('?', 2)
  return {
    segments: path ? path.split('/').map(decoded) : [],
    query: new URLSearchParams(query),
    visit: ++visits,
  }
}

function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment)
  } catch {
    return segment // somebody has typed it
  }
}

/** Returns the place, also when it changes. */
export function usePlace(): Place {
  const [place, setPlace] = useState(here)
  // At once: a change of the address before the first frame would be missed.
  useLayoutEffect(() => {
    const follow = () => setPlace(here())
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  return place
}

/** Returns the realm that the address names. It is empty on a page about the whole cluster. */
export function realmOfPage(): string {
  const { segments, query } = here()
  return (segments[0] === 'realms' ? segments[1] : query.get('realm')) ?? ''
}

/** Returns `realmOfPage`, and renders again when it changes. */
export function useRealmOfPage(): string {
  const [, setRealm] = useState(realmOfPage)
  useLayoutEffect(() => {
    const follow = () => setRealm(realmOfPage())
    addEventListener('hashchange', follow)
    addEventListener(NOTED, follow)
    return () => {
      removeEventListener('hashchange', follow)
      removeEventListener(NOTED, follow)
    }
  }, [])
  return realmOfPage()
}

/** Notes in the address how a page is shown, so that one can come back to it. */
function note(query: Record<string, string>, state: unknown = history.state): void {
  const [path] = location.hash.split('?', 1)
  history.replaceState(state, '', showing(path || '#/', { ...Object.fromEntries(here().query), ...query }))
  dispatchEvent(new Event(NOTED))
}

/** Keeps a value for Back and a reload, but out of the address, which is shared and recorded. */
export const keep = (name: string, value: string) => note({ [name]: '' }, { ...history.state, [name]: value })

export const kept = (name: string): string | undefined => history.state?.[name]

type Remembered = [value: string, setValue: (value: string) => void]

function useRemembered(name: string, usual: string, remember: (value: string) => void): Remembered {
  const [value, setValue] = useState(() => here().query.get(name) ?? kept(name) ?? usual)
  return [
    value,
    (next) => {
      setValue(next)
      remember(next)
    },
  ]
}

/** Returns a value of the address, which the page may change. */
export const useNoted = (name: string, usual = '') =>
  useRemembered(name, usual, (value) => note({ [name]: value }))

/** Returns a value that can be secret. A link can set it, but a change is only kept. */
export const useKept = (name: string) => useRemembered(name, '', (value) => keep(name, value))

/** Returns a checkbox's state, which is kept in the address. */
export function useNotedFlag(name: string, usual = false): [boolean, (isSet: boolean) => void] {
  const [value, setValue] = useNoted(name, String(usual))
  return [value === 'true', (isSet) => setValue(String(isSet))]
}
