import { password } from '@starling-wamp/client'
import { useLogin } from '@starling-wamp/client/react'
import { createRoot } from 'react-dom/client'
import { Messages } from './Messages'
import { Problem } from './Problem'

const url = `${location.origin.replace('http', 'ws')}/ws`

function App() {
  const { account, pending, error, logIn, logOut } = useLogin({ url, realm: 'app' })
  if (pending) return <main>Connecting…</main>
  if (account) return <Messages {...account} logOut={logOut} />

  const submit = (form: FormData) => logIn(password(String(form.get('user')), String(form.get('password'))))
  return (
    <form className="login" action={submit}>
      <h1>Messages</h1>
      <label>
        User <input name="user" autoComplete="username" required />
      </label>
      <label>
        Password <input name="password" type="password" autoComplete="current-password" required />
      </label>
      <button type="submit">Log in</button>
      {error && <Problem error={error} />}
    </form>
  )
}

createRoot(document.getElementById('app') as HTMLElement).render(<App />)
