import { useEffect, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { problemOf } from './Form'
import { DeleteAccount, Entrance, SetPassword, type Step } from './forms'
import { accounts } from './login'
import { Messages } from './Messages'
import { type Account, useAccount } from './useAccount'

/** A reset link leads to this page, with `token` or `error`. */
const link = new URLSearchParams(location.search)

function App() {
  const { account, reload } = useAccount()
  const [resetToken, setResetToken] = useState(link.get('token'))
  const [first, setFirst] = useState<Step>(link.get('error') === 'INVALID_TOKEN' ? 'expired' : 'log in')
  // A notice about an earlier login must not return after a login in another tab.
  useEffect(() => {
    if (account) setFirst('log in')
  }, [account])

  function continueWith(next: Step) {
    history.replaceState(null, '', location.pathname)
    setResetToken(null)
    setFirst(next)
    reload()
  }

  if (resetToken) return <SetPassword token={resetToken} onLeave={continueWith} />
  if (account === undefined) return <main>Connecting…</main>
  if (account === null) return <Entrance first={first} onLogin={() => continueWith('log in')} />
  return <Home account={account} onLeave={continueWith} />
}

function Home({ account: { client, user }, onLeave }: { account: Account; onLeave: (next: Step) => void }) {
  const [isDeleting, setDeleting] = useState(false)
  const [problem, setProblem] = useState<string>()

  async function logOut() {
    setProblem(undefined)
    const problem = await problemOf(accounts.signOut())
    if (problem) setProblem(`You are still logged in. ${problem}`)
    else onLeave('log in')
  }

  if (isDeleting)
    return <DeleteAccount user={user} onDone={() => onLeave('deleted')} onCancel={() => setDeleting(false)} />
  return (
    <main>
      <header>
        <h1>Messages</h1>
        <button type="button" onClick={logOut}>
          Log out {user.name}
        </button>
      </header>
      {problem && <p role="alert">{problem}</p>}
      <Messages client={client} />
      <nav>
        <button type="button" onClick={() => setDeleting(true)}>
          Delete account
        </button>
      </nav>
    </main>
  )
}

createRoot(document.getElementById('app') as HTMLElement).render(<App />)
