import { useEffect, useState } from 'react'
import { toHex } from '../bytes.js'
import { Client } from '../client.js'
import { milliseconds } from '../duration.js'
import { createClient } from '../index.js'
import { ticket } from '../logins.js'
import type { ClientOptions, Duration, Login } from '../types.js'
import { useLatest } from './handle.js'
import { type Ticket, TicketStorage } from './ticket-storage.js'

export interface LoginHookOptions<Time extends Duration = number>
  extends Omit<ClientOptions<Time>, 'login' | 'token' | 'authid' | 'signal'> {
  /** Milliseconds for which the login survives a reload. 12 hours by default. */
  lifetime?: Time | undefined
  /** Whether all tabs share one login, which also survives a restart of the browser. False by default. */
  acrossTabs?: boolean | undefined
}

export interface LoginState {
  /** The user's client and name, while they are logged in. */
  account: { client: Client; user: string } | undefined
  /** Whether a login is being checked or restored. */
  pending: boolean
  /** Why the login has failed or ended, or why it is still pending. */
  error: Error | undefined
  logIn(login: Login): void
  /** Ends the ticket, and closes the client. The user's tasks continue. */
  logOut(): void
}

interface Request {
  storage: TicketStorage
  login?: Login | undefined
  /** Distinguishes a logout from an unmount, which keeps the ticket. */
  isLoggedOut?: boolean
}

/** Logs a user in, and keeps a ticket in the browser, so that the login survives a reload. */
export function useLogin(options: LoginHookOptions<Duration>): LoginState {
  const latest = useLatest(options)
  const storage = new TicketStorage(
    options.acrossTabs ? 'localStorage' : 'sessionStorage',
    `starling.login ${options.realm} ${options.url}`,
  )
  const [request, setRequest] = useState<Request>({ storage })
  const [shown, setShown] = useState<Partial<LoginState> & { request: Request }>()
  if (!request.storage.equals(storage)) {
    setRequest({ storage }) // A password is never sent to another realm or router.
  }

  useEffect(() => request.storage.onChange(() => setRequest({ storage: request.storage })), [request])

  useEffect(() => {
    let isCurrent = true
    const show = (state: Partial<LoginState>) => isCurrent && setShown({ ...state, request })
    let issued = request.storage.load()
    const login = issued ? ticket(issued.authid, issued.ticket) : request.login
    if (!login) {
      show({})
      return
    }
    const { lifetime = 12 * 3_600_000, acrossTabs: _, ...clientOptions } = latest.current
    const client = createClient({ ...clientOptions, login })
    const end = (error?: Error) => {
      if (isCurrent) {
        if (request.storage.load()?.id === issued?.id) {
          request.storage.remove() // A newer ticket of another tab stays.
        }
        show({ error })
        isCurrent = false
        void client.close()
      }
    }
    client.onState((state) => {
      if (state.status === 'connecting') {
        show({ pending: true, error: state.error })
      } else if (state.status === 'failed') {
        end(state.error)
      }
    })
    const open = async () => {
      await client.ready()
      const { authid, authprovider } = Client.peerOf(client).leases.session?.details ?? {}
      // The users of a dynamic authenticator have no account in the realm, so they cannot have tickets.
      if (!issued && authprovider !== 'dynamic') {
        issued = await issue(client, milliseconds('lifetime', lifetime))
        if (isCurrent && !request.isLoggedOut) {
          request.storage.save(issued)
        }
      }
      show({ account: { client, user: issued?.authid ?? authid } })
    }
    open().catch(end)
    return () => {
      if (isCurrent && issued && request.isLoggedOut) {
        endTicket(client, issued)
          .catch((error) => Client.peerOf(client).leases.settings.report(error))
          .finally(() => client.close())
      } else {
        void client.close()
      }
      isCurrent = false
    }
  }, [request, latest])

  const replace = (login?: Login) => {
    request.isLoggedOut = true
    storage.remove()
    setRequest({ storage, login })
  }
  const logOut = () => {
    storage.announceLogout()
    replace()
  }
  const current: Partial<LoginState> = shown?.request === request ? shown : { pending: true }
  const { account, pending = false, error } = current
  return { account, pending, error, logIn: replace, logOut }
}

function issue(client: Client, lifetime: number): Promise<Ticket> {
  const kwargs = {
    allow_sso: false,
    expiry_time_secs: Math.ceil(lifetime / 1000),
    // A ticket replaces the previous one of its device, which would log out the user's other tabs.
    device_id: toHex(crypto.getRandomValues(new Uint8Array(16))),
  }
  return client.call('starling.ticket.issue', [], { kwargs, idempotent: true })
}

function endTicket(client: Client, { id }: Ticket): Promise<void> {
  return client.call('starling.ticket.revoke', [id], { kwargs: { logout: true }, idempotent: true })
}
