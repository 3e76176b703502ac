// Logs in with a link such as /console/#/login?user=NAME&password=SECRET, which a starter project prints.
import { useLayoutEffect, useState } from 'preact/hooks'
import { type Login, Refusal } from './api'
import { asRefusal } from './load'
import { logIn } from './login'

const LINK = /^#\/login\/?(?:\?(.*))?$/

/** A link keeps its password in the browser's history, so it is only for a node on the same machine. */
const LOCAL_HOSTS = ['127.0.0.1', 'localhost', '[::1]']

async function logInBy(link: URLSearchParams): Promise<Login> {
  if (!LOCAL_HOSTS.includes(location.hostname)) {
    throw new Refusal(0, 'console', 'login links work only at localhost or a loopback address')
  }
  return logIn(link.get('user') ?? '', link.get('password') ?? '')
}

/** Follows a login link, even in a tab that is already open. Returns whether a login is under way. */
export function useLoginLink(
  onLogin: (login: Login) => void,
  onRefusal: (refusal: Refusal) => void,
): boolean {
  const [isBusy, setBusy] = useState(() => LINK.test(location.hash))
  useLayoutEffect(() => {
    function follow() {
      const [isAtLink, query] = LINK.exec(location.hash) ?? []
      if (isAtLink) {
        location.replace('#/')
        setBusy(!!query)
      }
      if (query) {
        logInBy(new URLSearchParams(query))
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
