import { password } from '@starling-wamp/client'
import { useLogin } from '@starling-wamp/client/react'
import { createRoot } from 'react-dom/client'
import { Workspace } from './Workspace'

const url = [18080, 18180, 18280].map((port) => `ws://127.0.0.1:${port}/ws`)

function App() {
  const { account, pending, error, logIn, logOut } = useLogin({ url, realm: 'workspace' })
  if (pending) return <main>Connecting…</main>
  if (account) return <Workspace {...account} logOut={logOut} />

  const submit = (form: FormData) => logIn(password(String(form.get('user')), String(form.get('password'))))
  return (
    <form className="login" action={submit}>
      <h1>Workspace</h1>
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
