import { useEffect, useState } from 'preact/hooks'
import { call, type Login, type Refusal } from '../api'
import { asRefusal } from '../load'
import { logIn } from '../login'
import { Text } from '../parts/fields'
import { Failure, Heading } from '../parts/page'

/** Makes the first administrator: the token that somebody has logged in with is good for once. */
export function FirstPage({ onLogin }: { onLogin: (login: Login) => void }) {
  const [username, setUsername] = useState('')
  const [password, setPassword] = useState('')
  const [failure, setFailure] = useState<Refusal>()

  // The session would end while somebody thinks of a password, and cannot be opened again.
  useEffect(() => {
    const timer = setInterval(() => call('ping').catch(() => {}), 10_000)
    return () => clearInterval(timer)
  }, [])

  const submit = async (event: Event) => {
    event.preventDefault()
    setFailure(undefined)
    try {
      await call('user.add', [{ username, password, groups: ['administrators'] }])
      onLogin(await logIn(username, password))
    } catch (refused) {
      setFailure(asRefusal(refused))
    }
  }

  return (
    <main class="login">
      <Heading text="Become the administrator" />
      <p>
        You have logged in with the node's token, which is valid once. Choose a name and a password for the
        next time.
      </p>
      <form onSubmit={submit}>
        <Text label="Name" value={username} onInput={setUsername} autocomplete="username" />
        <Text label="Password" isSecret value={password} onInput={setPassword} autocomplete="new-password" />
        {failure && <Failure refusal={failure} />}
        <button type="submit" class="main">
          Continue
        </button>
      </form>
    </main>
  )
}
