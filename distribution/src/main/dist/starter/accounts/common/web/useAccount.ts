import { type Client, createClient } from '@starling-wamp/client'
import { useCallback, useEffect, useRef, useState } from 'react'
import { currentLogin, otherTabs, type User } from './login'

const url = `${location.origin.replace('http', 'ws')}/ws`

export type Account = { user: User; client: Client }

/**
 * Returns the customer's account, null if they are logged out, or undefined while that is unknown.
 * Only the account server's answer logs a customer out. Call `reload` after the login has changed.
 */
export function useAccount() {
  const [account, setAccount] = useState<Account | null>()
  const attempt = useRef<AbortController>(undefined)

  const reload = useCallback(async () => {
    attempt.current?.abort() // Closes the previous client.
    attempt.current = new AbortController()
    const { signal } = attempt.current
    const retry = () => {
      setAccount(undefined)
      setTimeout(() => signal.aborted || reload(), 2000 + Math.random() * 4000)
    }
    setAccount(undefined)
    const login = await currentLogin().catch(console.error)
    if (signal.aborted) return
    if (login === undefined) return retry()
    if (login === null) return setAccount(null)

    const client = createClient({
      url,
      realm: 'app',
      signal,
      async token() {
        const fresh = await currentLogin()
        if (fresh?.user.id === login.user.id) return fresh.token
        if (!signal.aborted) reload() // The customer has been logged out, or another one has logged in.
        return ''
      },
      // The router can refuse a customer who is logged in, for example before its realm has been applied.
      onState: ({ status }) => status === 'failed' && !signal.aborted && retry(),
    })
    setAccount({ user: login.user, client })
  }, [])

  useEffect(() => {
    reload()
    otherTabs.addEventListener('message', reload)
    return () => {
      otherTabs.removeEventListener('message', reload)
      attempt.current?.abort()
    }
  }, [reload])
  return { account, reload }
}
