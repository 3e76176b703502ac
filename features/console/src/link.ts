// Logs in with a link such as /console/#/login?user=NAME&password=SECRET, which a starter project prints.
import { useLayoutEffect, useState } from 'preact/hooks'
import type { Login, Refusal } from './api'
import { asRefusal } from './load'
import { logIn } from './login'

const PREFIX = '#/login?'

/** A link keeps its password in the browser's history, so it is only for a node on the same machine. */
const LOCAL_HOSTS = ['127.0.0.1', 'localhost', '[::1]']

const isAtLink = () => LOCAL_HOSTS.includes(location.hostname) && location.hash.startsWith(PREFIX)

/** Follows a login link, even in a tab that is already open. Returns whether a login is under way. */
export function useLoginLink(
  onLogin: (login: Login) => void,
  onRefusal: (refusal: Refusal) => void,
): boolean {
  const [isBusy, setBusy] = useState(isAtLink)
  useLayoutEffect(() => {
    function follow() {
      if (isAtLink()) {
        const link = new URLSearchParams(location.hash.slice(PREFIX.length))
        history.replaceState(null, '', '#/')
        setBusy(true)
        logIn(link.get('user') ?? '', link.get('password') ?? '')
          .then(onLogin, (failure) => onRefusal(asRefusal(failure)))
          .finally(() => setBusy(false))
      }
    }
    follow()
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  return isBusy
}
