import { password } from '@starling-wamp/client'
import { useLogin } from '@starling-wamp/client/react'
import { createRoot } from 'react-dom/client'
import { Devices } from './Devices'

function App() {
  const { account, pending, error, logIn } = useLogin({ url: 'wss://localhost:18083/ws', realm: 'fleet' })
  if (pending) return <main>Connecting…</main>
  if (account) return <Devices {...account} />

  const submit = (form: FormData) => logIn(password(String(form.get('user')), String(form.get('password'))))
  return (
    <form action={submit}>
      <label>
        User <input name="user" autoComplete="username" required />
      </label>
      <label>
        Password <input name="password" type="password" autoComplete="current-password" required />
      </label>
      <button type="submit">Log in</button>
      {error && <p role="alert">The login failed: {error.message}</p>}
    </form>
  )
}

createRoot(document.getElementById('app') as HTMLElement).render(<App />)
