// Shows who is logged in. The test logs in and out through `window`.
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { password } from '../../dist/index.js'
import { useLogin } from '../../dist/react.js'

const options = { ...Object.fromEntries(new URLSearchParams(location.search)), acrossTabs: true }

function Page() {
  const { account, pending, error, logIn, logOut } = useLogin(options)
  Object.assign(window, { logIn: (user) => logIn(password(user, 'open sesame')), logOut })
  return pending ? 'pending' : (account?.user ?? error?.uri ?? 'logged out')
}

createRoot(document.querySelector('main')).render(
  <StrictMode>
    <Page />
  </StrictMode>,
)
