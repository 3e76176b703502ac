// What the console offers to somebody. The node decides on each call, whatever is offered.
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import { call, type Login } from './api'
import type { Integration } from './integrations'
import { type Loaded, useLoad } from './load'

interface Viewer {
  login: Login
  /** Asks whether they may call a procedure; missing for those who are offered everything. */
  may?: (procedure: string) => Promise<boolean>
  /** The realm that they look at. */
  realm: string
  /** Those that they can choose. */
  realms: string[]
  integrations: Loaded<Integration[]>
}

export const Who = createContext<Viewer>({
  login: { user: '', realm: '' },
  realm: '',
  realms: [],
  integrations: { value: [], failure: undefined, isLoading: false, reload: () => {} },
})

export const useWho = () => useContext(Who)

/** Observers may ask for their rights. Others may not, and each attempt would be in the audit log. */
export function whoIs(login: Login): Pick<Viewer, 'login' | 'may'> {
  if (login.realm || !login.groups?.includes('observers')) {
    return { login }
  }
  const known = new Map<string, Promise<boolean>>()
  const may = (procedure: string) => {
    const answer =
      known.get(procedure) ??
      call('rbac.authorize', [login.user, 'wamp.call', `starling.${procedure}`]).catch(() => true)
    known.set(procedure, answer)
    return answer
  }
  return { login, may }
}

/** Returns whether a procedure, such as `user.add`, is offered; without one, all is. */
export function useMay(procedure: string | undefined): boolean {
  const { may } = useWho()
  const answer = useLoad(async () => procedure && may?.(procedure), [may, procedure])
  return !may || !procedure || answer.value === true
}
