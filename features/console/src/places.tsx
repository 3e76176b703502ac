// Which page is at which address, in the order of the menu.
import type { ComponentChildren, ComponentType } from 'preact'
import type { Login } from './api'
import { AlarmsPage } from './pages/alarms'
import { ApiPage, Apis } from './pages/apis'
import { AuditLog } from './pages/audit'
import { BridgePage, Bridges } from './pages/bridges'
import { Configuration } from './pages/configuration'
import { ConsumerPage, Consumers } from './pages/consumers'
import { DeadLetters } from './pages/dead-letters'
import { KindPage } from './pages/documents'
import { Grants } from './pages/grants'
import { GroupPage, Groups } from './pages/groups'
import { Histories, HistoryPage } from './pages/histories'
import { Integrations } from './pages/integrations'
import { KafkaRules, RulesPage } from './pages/kafka'
import { Listeners } from './pages/listeners'
import { RefusedLogins } from './pages/logins'
import { Losses } from './pages/losses'
import { MayPage } from './pages/may'
import { MqttSessionPage, MqttSessions } from './pages/mqtt'
import { Overview } from './pages/overview'
import { RealmPage, Realms } from './pages/realms'
import { RetainedEvents } from './pages/retained'
import { RegistrationPage, Registrations, SubscriptionPage, Subscriptions } from './pages/routes'
import { SessionPage, Sessions } from './pages/sessions'
import { Sources } from './pages/sources'
import { Tickets } from './pages/tickets'
import { TracePage } from './pages/trace'
import { Floods, Slow } from './pages/traffic'
import { TryIt } from './pages/try'
import { UserPage, Users } from './pages/users'
import { Webhooks } from './pages/webhooks'
import { Heading } from './parts/page'
import { to } from './route'

/** In the order of the menu. */
export const GROUPS = ['Clients', 'Data', 'Integrations', 'Access', 'Why?', 'Cluster'] as const

export type Group = (typeof GROUPS)[number]

export interface Kind {
  /** In the address. */
  name: string
  title: string
  /** Missing for the links above the groups. */
  group?: Group
  /** Whether the menu lists the page only while its integration is in use. */
  isOptional?: boolean
  /** A procedure that observers may lack, and without which the page is useless. */
  needs?: string
  Page: ComponentType<{ realm: string }>
  /** The page of one item, by its id or name. `below` is the next segment of the address. */
  One?: ComponentType<{ realm: string; id: string; name: string; below: string | undefined }>
}

const inGroup = (group: Group, ...kinds: Kind[]) => kinds.map((kind) => ({ ...kind, group }))

/** What all realms share, at `NAME`. */
const OF_CLUSTER: Kind[] = [
  { name: '', title: 'Overview', Page: Overview },
  { name: 'alarms', title: 'Alarms', Page: AlarmsPage },
  ...inGroup(
    'Integrations',
    { name: 'kafka', title: 'Kafka rules', isOptional: true, Page: KafkaRules, One: RulesPage },
    { name: 'bridges', title: 'Bridges', isOptional: true, Page: Bridges, One: BridgePage },
    { name: 'documents', title: 'Integrations', isOptional: true, Page: Integrations, One: KindPage },
  ),
  ...inGroup(
    'Cluster',
    { name: 'realms', title: 'Realms', Page: Realms },
    { name: 'listeners', title: 'Listeners', Page: Listeners },
    { name: 'configuration', title: 'Configuration', needs: 'cluster.configuration', Page: Configuration },
    { name: 'audit', title: 'Audit log', needs: 'audit.read', Page: AuditLog },
  ),
]

/** At `why/NAME`. */
const QUESTIONS = inGroup(
  'Why?',
  { name: 'may', title: 'Would it work?', Page: MayPage },
  { name: 'logins', title: 'Refused logins', Page: RefusedLogins },
  { name: 'losses', title: 'Lost messages', Page: Losses },
  { name: 'slow', title: 'What is slow?', Page: Slow },
  { name: 'floods', title: 'Who floods?', Page: Floods },
  { name: 'trace', title: 'Live trace', Page: TracePage },
)

/** At `realms/REALM/NAME`. */
const OF_REALM: Kind[] = [
  ...inGroup(
    'Clients',
    { name: 'sessions', title: 'Sessions', Page: Sessions, One: SessionPage },
    { name: 'registrations', title: 'Registrations', Page: Registrations, One: RegistrationPage },
    { name: 'subscriptions', title: 'Subscriptions', Page: Subscriptions, One: SubscriptionPage },
    { name: 'try', title: 'Try it', needs: 'try.call', Page: TryIt },
  ),
  ...inGroup(
    'Data',
    { name: 'histories', title: 'Histories', Page: Histories, One: HistoryPage },
    { name: 'retained', title: 'Retained events', needs: 'retained.read', Page: RetainedEvents },
    { name: 'consumers', title: 'Consumers', Page: Consumers, One: ConsumerPage },
    { name: 'dead-letters', title: 'Dead letters', needs: 'consumer.dead_letter.replay', Page: DeadLetters },
  ),
  ...inGroup(
    'Integrations',
    { name: 'apis', title: 'APIs', isOptional: true, Page: Apis, One: ApiPage },
    { name: 'webhooks', title: 'Webhooks', isOptional: true, Page: Webhooks },
    { name: 'mqtt', title: 'MQTT sessions', isOptional: true, Page: MqttSessions, One: MqttSessionPage },
    { name: 'documents', title: 'All integrations', Page: Integrations, One: KindPage },
  ),
  ...inGroup(
    'Access',
    { name: '', title: 'Realm settings', Page: RealmPage },
    { name: 'users', title: 'Users', Page: Users, One: UserPage },
    { name: 'groups', title: 'Groups', Page: Groups, One: GroupPage },
    { name: 'grants', title: 'Grants', Page: Grants },
    { name: 'sources', title: 'Sources', Page: Sources },
    { name: 'tickets', title: 'Tickets', Page: Tickets },
  ),
]

export type Entry = Kind & { href: string }

const below = (kinds: Kind[], ...above: string[]): Entry[] =>
  kinds.map((kind) => ({ ...kind, href: to(...above, ...(kind.name ? [kind.name] : [])) }))

/** Returns the pages for a user. Only the master realm can see the cluster and a realm's settings. */
export function entriesOf(login: Login, realm: string): Entry[] {
  const ofRealm = OF_REALM.filter(({ name }) => realm && (name || !login.realm))
  return [
    ...below(login.realm ? [] : OF_CLUSTER),
    ...below(ofRealm, 'realms', realm),
    ...below(QUESTIONS, 'why'),
  ]
}

export interface Located {
  /** Empty for pages about the cluster. */
  realm: string
  entry: Entry | undefined
  /** The segments after the entry's own. */
  rest: string[]
}

export function locate(segments: string[], login: Login): Located {
  const [root, realm = '', ...tail] = segments
  const among = (entries: Entry[], inRealm: string, [name = '', ...rest]: string[]) => ({
    realm: inRealm,
    entry: entries.find((entry) => entry.name === name),
    rest,
  })
  if (!root && login.realm) {
    return locate(['realms', login.realm, 'sessions'], login)
  }
  if (root === 'realms' && realm) {
    return among(below(OF_REALM, 'realms', realm), realm, tail)
  }
  return root === 'why'
    ? among(below(QUESTIONS, 'why'), '', segments.slice(1))
    : among(below(OF_CLUSTER), '', segments)
}

export function pageOf({ realm, entry, rest: [id, next] }: Located): ComponentChildren {
  if (entry && id === undefined) {
    return <entry.Page realm={realm} />
  }
  if (entry?.One && id !== undefined) {
    return <entry.One realm={realm} id={id} name={id} below={next} />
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
