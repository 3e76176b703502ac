import type { ComponentChildren } from 'preact'
import { useErrorBoundary, useMemo, useState } from 'preact/hooks'
import { ActiveAlarms, usePolledAlarms } from './alarms'
import { actAs, ask, type Login } from './api'
import { integrationsOf } from './integrations'
import { useLoginLink } from './link'
import { asRefusal, useLoad } from './load'
import { BOOTSTRAP, logOut, storedLogin } from './login'
import { Menu, Start, Tabs } from './menu'
import { FirstPage } from './pages/first'
import { LoginPage } from './pages/login'
import { Failure, PageWarnings } from './parts/page'
import { locate, pageOf } from './places'
import { logOutAtProvider } from './providers'
import { useDenied, Who } from './rights'
import { here, realmOfPage, usePlace, useRealmOfPage } from './route'
import { TopBar } from './topbar'

const REALMS_MAX = 1000
const MASTER = 'starling.master'

export function App() {
  const [login, setLogin] = useState(storedLogin)
  const [reason, setReason] = useState<string>()

  const leave = (why?: string) => {
    if (login?.providerUrl && !why) {
      logOutAtProvider(login.providerUrl).catch((failure) =>
        leave(`The logout has failed: ${failure.message}.`),
      )
      return
    }
    if (login) {
      logOut(login)
    }
    setReason(why)
    setLogin(undefined)
  }
  // This must happen before the pages' effects send their first requests.
  useMemo(() => actAs(login, (refusal) => leave(`You have been logged out: ${refusal.message}.`)), [login])

  // The address can be the previous user's, and a tenant can open only the pages of their own realm.
  const enter = (who: Login) => {
    const realm = realmOfPage() || (here().segments[0] === 'why' ? who.realm : '')
    if (who.realm && realm !== who.realm) {
      location.replace('#/')
    }
    setLogin(who)
  }

  const isFollowingLink = useLoginLink(setLogin, (refusal) => {
    setReason(`The link has not logged you in: ${refusal.message}.`)
    setLogin(undefined)
  })

  if (isFollowingLink) {
    return null
  }
  if (!login) {
    return <LoginPage reason={reason} onLogin={enter} />
  }
  if (login.user === BOOTSTRAP) {
    return <FirstPage login={login} onLogin={setLogin} />
  }
  return <Console login={login} leave={leave} />
}

function Console({ login, leave }: { login: Login; leave: () => void }) {
  const { segments, visit } = usePlace()
  const located = locate(segments, login)
  // The administrator of one realm cannot list the others.
  const realms = useLoad(
    async () =>
      login.realm
        ? [login.realm]
        : (await ask('realm.list', [], { limit: REALMS_MAX })).value.map(({ uri }) => uri),
    [login, segments.length === 1],
  )
  const denied = useDenied(login)
  const [last, setLast] = useState(login.realm)
  const named = useRealmOfPage()
  if (!login.realm && named && named !== last) {
    setLast(named)
  }
  const all = realms.value ?? []
  const isDeleted = all.length > 0 && all.length < REALMS_MAX && !all.includes(last)
  const realm =
    located.realm ||
    (!isDeleted && last) ||
    all.find((uri) => uri !== MASTER) ||
    all[0] ||
    (realms.failure?.status === 403 ? MASTER : '')
  // A visit to an integration's page can add or remove a tab.
  const integrations = useLoad(
    async () => (realm ? integrationsOf(login, realm) : []),
    [login, realm, located.entry?.group === 'Integrations' && visit],
  )
  const alarms = usePolledAlarms(!login.realm)
  return (
    <Who.Provider value={{ login, denied, realm, realms: all, integrations }}>
      <ActiveAlarms.Provider value={alarms}>
        <div class="console">
          <button type="button" class="skip" onClick={() => document.getElementById('content')?.focus()}>
            Skip to content
          </button>
          <Menu located={located} visit={visit} leave={leave} />
          <div>
            <TopBar located={located} />
            <Tabs located={located} />
            <main id="content" tabIndex={-1} key={`${visit}`}>
              <PageWarnings />
              <Guard>
                {segments.length ? pageOf(located) : <Start located={located}>{pageOf(located)}</Start>}
              </Guard>
            </main>
          </div>
        </div>
      </ActiveAlarms.Provider>
    </Who.Provider>
  )
}

/** A page that fails says so, and does not just stay empty. */
function Guard({ children }: { children: ComponentChildren }) {
  const [failure, retry] = useErrorBoundary((error) => reportError(error))
  return failure ? <Failure refusal={asRefusal(failure)} retry={retry} /> : children
}
