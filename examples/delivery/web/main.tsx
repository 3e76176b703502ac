import { password } from '@starling-wamp/client'
import { useLogin } from '@starling-wamp/client/react'
import { createRoot } from 'react-dom/client'
import { Shop } from './Shop'

const url = [18080, 18180, 18280].map((port) => `ws://127.0.0.1:${port}/ws`)

function App() {
  const { account, pending, error, logIn, logOut } = useLogin({ url, realm: 'delivery' })
  if (pending) return <main>Connecting…</main>
  if (account) {
    return (
      <>
        <Shop {...account} />
        <footer>
          <button type="button" onClick={logOut}>
            Log out
          </button>
        </footer>
      </>
    )
  }
  return (
    <form action={(form) => logIn(password(String(form.get('user')), String(form.get('password'))))}>
      <h1>Delivery</h1>
      <label>
        User <input name="user" placeholder="ada or bob" required />
      </label>
      <label>
        Password <input name="password" type="password" placeholder="open sesame" required />
      </label>
      <button type="submit">Log in</button>
      {error && <p role="alert">The login failed: {error.message}</p>}
    </form>
  )
}

createRoot(document.getElementById('app') as HTMLElement).render(<App />)
