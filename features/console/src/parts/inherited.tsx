// The groups, grants and sources that a realm inherits from its prototype.
import { call, type Keywords, Refusal } from '../api'
import type { Results } from '../model'
import { useWho } from '../rights'
import { to } from '../route'
import { Uri } from './uri'

/** Calls a procedure for own and inherited rules. A node of an earlier version has only the own ones. */
export const callWithInherited = <P extends keyof Results>(
  procedure: P,
  args: unknown[],
  kwargs: Keywords = {},
) =>
  call(procedure, args, { ...kwargs, inherited: true }).catch((failure) =>
    isUnknownKeyword(failure) ? call(procedure, args, kwargs) : Promise.reject(failure),
  )

export const isUnknownKeyword = (failure: unknown) =>
  failure instanceof Refusal && failure.message.startsWith('unknown keyword')

/** Marks an inherited rule. Only the master realm can open the prototype, at the segments `at`. */
export function Inherited({ from, at }: { from: string | undefined; at: string[] }) {
  const { login } = useWho()
  return (
    from && (
      <div class="quiet">
        Inherited from <Uri of={from} {...(!login.realm && { href: to('realms', from, ...at) })} />
      </div>
    )
  )
}
