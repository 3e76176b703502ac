// What the console offers to somebody. The node decides on each call, whatever is offered.
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { ask, type Login } from './api'
import type { Integration } from './integrations'
import { type Loaded, useLoad } from './load'

interface Viewer {
  login: Login
  /** The procedures that the node would refuse them; undefined until it has answered. */
  denied: string[] | undefined
  /** The realm that they look at. */
  realm: string
  /** Those that they can choose. */
  realms: string[]
  integrations: Loaded<Integration[]>
}

export const Who = createContext<Viewer>({
  login: { user: '', realm: '' },
  denied: undefined,
  realm: '',
  realms: [],
  integrations: { value: [], failure: undefined, isLoading: false, reload: () => {} },
})

export const useWho = () => useContext(Who)

/** Asks the node what it would refuse. A user who gets no answer is offered everything. */
export function useDenied(login: Login): string[] | undefined {
  const denied = useLoad(
    () =>
      ask('session.denied').then(
        ({ value }) => value,
        // A node of an earlier version answers only users who have a grant on this procedure.
        async () => (await ask('session.self', [], { denied: true })).value.x_denied,
      ),
    [login],
  )
  return denied.value ?? (denied.failure && [])
}

/** Returns a function that says whether a procedure, such as `user.add`, is offered; without one, all is. */
export function useOffers(): (procedure: string | undefined) => boolean {
  const { denied } = useWho()
  return (procedure) => !procedure || denied?.includes(procedure) === false
}

export const useMay = (procedure: string | undefined) => useOffers()(procedure)
