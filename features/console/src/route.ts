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

/** Returns the address of a place, for links. */
export function to(...segments: (string | number)[]): string {
  return `#/${segments.map((segment) => encodeURIComponent(segment)).join('/')}`
}

/** Returns an address with what its page is to show; empty values are left out. */
export function showing(address: string, query: Record<string, string | number>): string {
  const said = Object.entries(query).filter(([, value]) => value !== '')
  const kept = new URLSearchParams(said.map(([name, value]) => [name, String(value)]))
  return kept.size ? `${address}?${kept}` : address
}

/** Goes to a place. */
export function go(address: string): void {
  location.hash = address
}

function here(): Place {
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

/** Notes in the address how a page is shown, so that one can come back to it. */
function note(query: Record<string, string>): void {
  const [path] = location.hash.split('?', 1)
  history.replaceState(null, '', showing(path || '#/', { ...Object.fromEntries(here().query), ...query }))
}

/**
 * Returns a value of the address, which the page may change.
 *
 * @param shared returns the part of a value that may be in the address
 */
export function useNoted(
  name: string,
  usual = '',
  shared = (value: string) => value,
): [string, (value: string) => void] {
  const [value, setValue] = useState(() => here().query.get(name) ?? usual)
  return [
    value,
    (next) => {
      setValue(next)
      note({ [name]: shared(next) })
    },
  ]
}

/** Returns a checkbox's state, which is kept in the address. */
export function useNotedFlag(name: string, usual = false): [boolean, (isSet: boolean) => void] {
  const [value, setValue] = useNoted(name, String(usual))
  return [value === 'true', (isSet) => setValue(String(isSet))]
}
