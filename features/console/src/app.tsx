import type { ComponentChildren } from 'preact'
import { useErrorBoundary, useMemo, useState } from 'preact/hooks'
import { actAs, call, type Login } from './api'
import { asRefusal, useLoad } from './load'
import { Menu } from './menu'
import type { Realm } from './model'
import { FirstPage } from './pages/first'
import { BOOTSTRAP, LoginPage } from './pages/login'
import { Failure } from './parts/page'
import { pageOf } from './places'
import { Who, whoIs } from './rights'
import { usePlace } from './route'

export function App() {
  const [login, setLogin] = useState<Login>()
  const [reason, setReason] = useState<string>()

  const leave = (why?: string) => {
    actAs(undefined, () => {})
    setReason(why)
    setLogin(undefined)
  }
  const enter = (who: Login) => {
    actAs(who, (refusal) => leave(`You have been logged out: ${refusal.message}.`))
    setLogin(who)
  }

  if (!login) {
    return <LoginPage reason={reason} onLogin={enter} />
  }
  if (login.user === BOOTSTRAP) {
    return <FirstPage onLogin={enter} />
  }
  return <Console login={login} leave={leave} />
}

function Console({ login, leave }: { login: Login; leave: () => void }) {
  const place = usePlace()
  const { segments, visit } = place
  // Who administers one realm only is not told of others.
  const realms = useLoad(
    async () =>
      login.realm
        ? [login.realm]
        : (await call<Realm[]>('realm.list', [], { limit: 1000 })).map(({ uri }) => uri),
    [login, segments.length === 1],
  )
  const who = useMemo(() => whoIs(login), [login])
  const [last, setLast] = useState(login.realm)
  const named = segments[0] === 'realms' ? segments[1] : undefined
  if (named && named !== last) {
    setLast(named)
  }
  const all = realms.value ?? []
  const realm = named ?? (last || all.find((uri) => uri !== 'starling.master') || all[0] || '')
  return (
    <Who.Provider value={{ ...who, realm, realms: all }}>
      <div class="console">
        <button type="button" class="skip" onClick={() => document.getElementById('content')?.focus()}>
          Skip to content
        </button>
        <Menu key={visit} place={place} leave={leave} />
        <main id="content" tabIndex={-1} key={`${visit}`}>
          <Guard>{pageOf(segments, login)}</Guard>
        </main>
      </div>
    </Who.Provider>
  )
}

/** A page that fails says so, and does not just stay empty. */
function Guard({ children }: { children: ComponentChildren }) {
  const [failure, retry] = useErrorBoundary((error) => reportError(error))
  return failure ? <Failure refusal={asRefusal(failure)} retry={retry} /> : children
}
