// Which page is at which address, in the order of the menu.
import type { ComponentChildren, ComponentType } from 'preact'
import type { Login } from './api'
import { ApiPage, Apis } from './pages/apis'
import { BridgePage, Bridges } from './pages/bridges'
import { ConsumerPage, Consumers } from './pages/consumers'
import { Documents } from './pages/documents'
import { Grants } from './pages/grants'
import { GroupPage, Groups } from './pages/groups'
import { Histories, HistoryPage } from './pages/histories'
import { KafkaRules, RulesPage } from './pages/kafka'
import { RefusedLogins } from './pages/logins'
import { Losses } from './pages/losses'
import { MayPage } from './pages/may'
import { Overview } from './pages/overview'
import { RealmPage, Realms } from './pages/realms'
import { RegistrationPage, Registrations, SubscriptionPage, Subscriptions } from './pages/routes'
import { SessionPage, Sessions } from './pages/sessions'
import { Sources } from './pages/sources'
import { Tickets } from './pages/tickets'
import { TracePage } from './pages/trace'
import { Floods, Slow } from './pages/traffic'
import { UserPage, Users } from './pages/users'
import { Heading } from './parts/page'

export interface Kind {
  /** In the address. */
  name: string
  title: string
  /** A procedure that observers may lack, and without which the page is of no use. */
  needs?: string
  Page: ComponentType<{ realm: string }>
  /** The page of one of them, by its id or name. */
  One?: ComponentType<{ realm: string; id: string; name: string }>
}

/** What all realms share, at `NAME`. */
export const OF_CLUSTER: Kind[] = [
  { name: 'realms', title: 'Realms', Page: Realms },
  { name: 'kafka', title: 'Kafka rules', Page: KafkaRules, One: RulesPage },
  { name: 'bridges', title: 'Bridges', Page: Bridges, One: BridgePage },
  { name: 'documents', title: 'Cluster documents', Page: Documents },
]

/** At `why/NAME`. */
export const QUESTIONS: Kind[] = [
  { name: 'may', title: 'Would it work?', Page: MayPage },
  { name: 'logins', title: 'Refused logins', Page: RefusedLogins },
  { name: 'losses', title: 'Lost messages', Page: Losses },
  { name: 'slow', title: 'What is slow?', Page: Slow },
  { name: 'floods', title: 'Who floods?', Page: Floods },
  { name: 'trace', title: 'Live trace', Page: TracePage },
]

/** At `realms/REALM/NAME`. */
export const OF_REALM: Kind[] = [
  { name: 'sessions', title: 'Sessions', Page: Sessions, One: SessionPage },
  { name: 'registrations', title: 'Registrations', Page: Registrations, One: RegistrationPage },
  { name: 'subscriptions', title: 'Subscriptions', Page: Subscriptions, One: SubscriptionPage },
  { name: 'histories', title: 'Histories', Page: Histories, One: HistoryPage },
  { name: 'consumers', title: 'Consumers', Page: Consumers, One: ConsumerPage },
  { name: 'apis', title: 'APIs', needs: 'api.list', Page: Apis, One: ApiPage },
  { name: 'documents', title: 'Documents', Page: Documents },
  { name: 'users', title: 'Users', Page: Users, One: UserPage },
  { name: 'groups', title: 'Groups', Page: Groups, One: GroupPage },
  { name: 'grants', title: 'Grants', Page: Grants },
  { name: 'sources', title: 'Sources', Page: Sources },
  { name: 'tickets', title: 'Tickets', Page: Tickets },
]

export function pageOf(segments: string[], login: Login): ComponentChildren {
  const [root, realm, ...below] = segments
  if (!root) {
    // Only administrators of all realms may see how a node is.
    return login.realm ? <Sessions realm={login.realm} /> : <Overview />
  }
  if (root === 'realms' && realm) {
    return below.length ? among(OF_REALM, realm, below) : <RealmPage realm={realm} />
  }
  return root === 'why' ? among(QUESTIONS, '', segments.slice(1)) : among(OF_CLUSTER, '', segments)
}

function among(kinds: Kind[], realm: string, [kind, id]: string[]): ComponentChildren {
  const { Page, One } = kinds.find(({ name }) => name === kind) ?? {}
  if (Page && id === undefined) {
    return <Page realm={realm} />
  }
  if (One && id !== undefined) {
    return <One realm={realm} id={id} name={id} />
  }
  return (
    <>
      <Heading text="Page not found" />
      <p>
        <a href="#/">Go to the first page</a>
      </p>
    </>
  )
}
