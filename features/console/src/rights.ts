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

/** Asks the node what it would refuse. A user who may not even ask is offered everything. */
export function useDenied(login: Login): string[] | undefined {
  const denied = useLoad(
    async () => (await ask('session.self', [], { denied: true })).value.x_denied,
    [login],
  )
  return denied.value ?? (denied.failure && [])
}

/** Returns whether a procedure, such as `user.add`, is offered; without one, all is. */
export function useMay(procedure: string | undefined): boolean {
  const { denied } = useWho()
  return !procedure || denied?.includes(procedure) === false
}
