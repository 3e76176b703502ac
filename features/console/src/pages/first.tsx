import { useEffect, useState } from 'preact/hooks'
import { type Login, Refusal, request } from '../api'
import { asRefusal } from '../load'
import { BOOTSTRAP, logIn } from '../login'
import { Text } from '../parts/fields'
import { Failure, Heading } from '../parts/page'

const STALE =
  "the login has ended. Unless there is an administrator by now, the next token is in the file bootstrap-token in the node's data directory"

/** Adds the first administrator, in the session that a bootstrap token has opened. */
export function FirstPage({ login, onLogin }: { login: Login; onLogin: (login: Login) => void }) {
  const [username, setUsername] = useState('')
  const [password, setPassword] = useState('')
  const [repeated, setRepeated] = useState('')
  /** Defined once the node has refused the login's token. */
  const [token, setToken] = useState<string>()
  const [failure, setFailure] = useState<Refusal>()
  const [isBusy, setBusy] = useState(false)

  // The login has spent the token, so its session must stay open until the form is accepted.
  const [session, setSession] = useState(login)
  useEffect(() => {
    const timer = setInterval(() => request(session, 'ping').catch(() => clearInterval(timer)), 10_000)
    return () => clearInterval(timer)
  }, [session])

  const add = async () => {
    if (username.includes(':')) {
      throw new Refusal(400, 'invalid_argument', 'a name with a colon cannot log in over HTTP')
    }
    if (password !== repeated) {
      throw new Refusal(400, 'invalid_argument', 'the two passwords differ')
    }
    try {
      const bootstrap = token ? await logIn(BOOTSTRAP, token.trim()) : session
      setSession(bootstrap)
      await request(bootstrap, 'user.add', [{ username, password, groups: ['administrators'] }])
    } catch (refused) {
      if (asRefusal(refused).status !== 401) {
        throw refused
      }
      setToken('')
      throw new Refusal(401, 'authentication_failed', STALE)
    }
    onLogin(await logIn(username, password))
  }

  const submit = (event: Event) => {
    event.preventDefault()
    setBusy(true)
    setFailure(undefined)
    add()
      .catch((refused) => setFailure(asRefusal(refused)))
      .finally(() => setBusy(false))
  }

  return (
    <main class="login">
      <Heading text="Become the administrator" />
      <p>The node's token is valid once. Choose the name and password with which you will log in.</p>
      <form onSubmit={submit}>
        <Text label="Name" value={username} onInput={setUsername} autocomplete="username" />
        <Text label="Password" isSecret value={password} onInput={setPassword} autocomplete="new-password" />
        <Text
          label="Repeat the password"
          isSecret
          value={repeated}
          onInput={setRepeated}
          autocomplete="new-password"
        />
        {failure && <Failure refusal={failure} />}
        {token !== undefined && <Text label="Token" isSecret value={token} onInput={setToken} />}
        <button type="submit" class="main" disabled={isBusy}>
          Continue
        </button>
      </form>
      <p>
        <a href=".">Log in as another user</a>
      </p>
    </main>
  )
}
