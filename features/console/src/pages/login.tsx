import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Login, Refusal } from '../api'
import { asRefusal } from '../load'
import { BOOTSTRAP, logIn } from '../login'
import { Text } from '../parts/fields'
import { Logo } from '../parts/logo'
import { Heading } from '../parts/page'
import { currentLogin, findProviders, loginUrl, type Provider } from '../providers'
import { sentence } from '../text'

const WRONG_TOKEN =
  'The token is wrong. It changes with each login, and is deleted once there is an administrator.'

export function LoginPage({
  reason,
  onLogin,
}: {
  reason: string | undefined
  onLogin: (login: Login) => void
}) {
  const [user, setUser] = useState('')
  const [secret, setSecret] = useState('')
  const [realm, setRealm] = useState('')
  const [isByTicket, setByTicket] = useState(false)
  const [failure, setFailure] = useState<Refusal>()
  const [isBusy, setBusy] = useState(false)

  const form = useRef<HTMLFormElement>(null)
  useLayoutEffect(() => form.current?.querySelector('input')?.focus(), [])

  const [providers, setProviders] = useState<Provider[]>([])
  useEffect(() => {
    findProviders().then(async (found) => {
      const login = reason ? undefined : await currentLogin(found)
      if (login) {
        onLogin(login)
      } else {
        setProviders(found)
      }
    })
  }, [reason, onLogin])
  const wrongPassword = user === BOOTSTRAP ? WRONG_TOKEN : 'The user or the password is wrong.'
  const wrong = isByTicket ? 'The ticket is not valid.' : wrongPassword

  const submit = async (event: Event) => {
    event.preventDefault()
    setBusy(true)
    setFailure(undefined)
    try {
      onLogin(await logIn(isByTicket ? '' : user, secret, realm))
    } catch (refused) {
      setFailure(asRefusal(refused))
      setBusy(false)
    }
  }

  return (
    <main class="login">
      <p class="brand">
        <Logo /> Starling
      </p>
      <Heading text="Log in" />
      {reason && !failure && (
        <p class="note warning" role="status">
          {reason}
        </p>
      )}
      <form ref={form} onSubmit={submit}>
        {!isByTicket && <Text label="User" value={user} onInput={setUser} autocomplete="username" />}
        <Text
          key={String(isByTicket)}
          label={isByTicket ? 'Ticket' : 'Password'}
          isSecret
          value={secret}
          onInput={setSecret}
          autocomplete={isByTicket ? 'off' : 'current-password'}
        />
        <details>
          <summary>More</summary>
          <p>
            <label>
              <input type="checkbox" checked={isByTicket} onChange={() => setByTicket(!isByTicket)} /> I have
              a ticket
            </label>
          </p>
          <Text
            label="Realm"
            hint="Leave empty if you administer all realms."
            value={realm}
            onInput={setRealm}
            isOptional
          />
        </details>
        {failure && (
          <p class="note bad" role="alert">
            {failure.status === 401 ? wrong : `The login has failed: ${sentence(failure.message)}`}
          </p>
        )}
        <button type="submit" class="main" disabled={isBusy}>
          Log in
        </button>
      </form>
      {providers.map((provider) => (
        <p key={provider.name}>
          <a class="button" href={loginUrl(provider)}>
            Log in with {provider.name}
          </a>
        </p>
      ))}
      <p class="quiet">
        The first time, the user is <strong>{BOOTSTRAP}</strong>. The password is in the file{' '}
        <code>bootstrap-token</code> in the node's data directory.
      </p>
    </main>
  )
}
