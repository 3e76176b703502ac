// The pages that ask why are about one realm, or about all that somebody administers.
import type { ComponentChildren } from 'preact'
import { useWho } from '../rights'
import { to, useNoted } from '../route'
import { Choice } from './fields'

interface Scope {
  /** Empty for all. */
  realm: string
  /** The first arguments of procedures. */
  args: string[]
  /** Where one chooses, if there is a choice. */
  choice: ComponentChildren
}

export function useScope(): Scope {
  const { login, realms } = useWho()
  const [chosen, choose] = useNoted('realm')
  const realm = login.realm || chosen
  const known = !realm || realms.includes(realm) ? realms : [realm, ...realms]
  return {
    realm,
    args: realm ? [realm] : [],
    choice: !login.realm && (
      <Choice label="Realm" of={[['', 'all realms'], ...known]} value={realm} onChoose={choose} />
    ),
  }
}

/** Returns the session of a party as the node names it, such as `4711 (ann)` or `4711 on b`. */
export const sessionOf = (party: string | null) => Number(party?.match(/^(\d+) /)?.[1])

/** Who has sent a message, or gets it; a session leads to its page. */
export function Party({ realm, party }: { realm: string; party: string | null }) {
  const session = sessionOf(party)
  if (!party || !session) {
    return <span class="quiet">{party ?? 'somebody'}</span>
  }
  return (
    <a href={to('realms', realm, 'sessions', session)} title={party}>
      {party.match(/^\d+ \((.*)\)$/s)?.[1] ?? party}
    </a>
  )
}
