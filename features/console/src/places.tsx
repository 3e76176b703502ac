// Which page is at which address, in the order of the menu.
import type { ComponentChildren, ComponentType } from 'preact'
import type { Login } from './api'
import { AlarmsPage } from './pages/alarms'
import { ApiPage, Apis } from './pages/apis'
import { AuditLog } from './pages/audit'
import { BridgePage, Bridges } from './pages/bridges'
import { Configuration } from './pages/configuration'
import { ConsumerPage, Consumers } from './pages/consumers'
import { ContractPage, Contracts } from './pages/contracts'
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
import { Replicas } from './pages/replicas'
import { RetainedEvents } from './pages/retained'
import { RegistrationPage, Registrations, SubscriptionPage, Subscriptions } from './pages/routes'
import { SessionPage, Sessions } from './pages/sessions'
import { Sources } from './pages/sources'
import { TaskPage, Tasks } from './pages/tasks'
import { Tickets } from './pages/tickets'
import { TracePage } from './pages/trace'
import { Callers, Floods, Slow } from './pages/traffic'
import { TryIt } from './pages/try'
import { UserPage, Users } from './pages/users'
import { Violations } from './pages/violations'
import { WebhookPage, Webhooks } from './pages/webhooks'
import { Heading } from './parts/page'
import { to } from './route'

/** The menu's entries, in three blocks. Each entry is a group of pages, which appear as tabs. */
export const MENU = {
  top: ['Overview', 'Alarms'],
  realm: ['Clients', 'Contracts', 'Try it', 'Events', 'Consumers', 'Tasks', 'Integrations', 'Access'],
  operations: ['Troubleshooting', 'Traffic', 'Realms', 'Nodes', 'Audit log'],
} as const

export type Group = (typeof MENU)[keyof typeof MENU][number]

export interface Kind {
  /** In the address. */
  name: string
  title: string
  /** The page of the manual that explains it, without `.md`. */
  help: string
  group: Group
  /** Whether the page has a tab only while its integration is in use. */
  isOptional?: boolean
  /** A procedure without which the page is useless. */
  needs?: string
  Page: ComponentType<{ realm: string }>
  /** The page of one item, by its id or name. `below` is the next segment of the address. */
  One?: ComponentType<{ realm: string; id: string; name: string; below: string | undefined }>
}

const inGroup = (group: Group, ...kinds: Omit<Kind, 'group'>[]) => kinds.map((kind) => ({ ...kind, group }))

/** What all realms share, at `NAME`. */
const OF_CLUSTER: Kind[] = [
  {
    name: '',
    title: 'Overview',
    group: 'Overview',
    help: 'console',
    needs: 'cluster.status',
    Page: Overview,
  },
  { name: 'alarms', title: 'Alarms', group: 'Alarms', help: 'alarms', needs: 'alarm.list', Page: AlarmsPage },
  ...inGroup(
    'Integrations',
    {
      name: 'kafka',
      title: 'Kafka rules',
      help: 'kafka',
      isOptional: true,
      Page: KafkaRules,
      One: RulesPage,
    },
    { name: 'bridges', title: 'Bridges', help: 'edge', isOptional: true, Page: Bridges, One: BridgePage },
    {
      name: 'documents',
      title: 'Integrations',
      help: 'documents',
      isOptional: true,
      Page: Integrations,
      One: KindPage,
    },
  ),
  {
    name: 'realms',
    title: 'Realms',
    group: 'Realms',
    help: 'administration',
    needs: 'realm.list',
    Page: Realms,
  },
  ...inGroup(
    'Nodes',
    {
      name: 'listeners',
      title: 'Listeners',
      help: 'protocol',
      needs: 'cluster.listener.list',
      Page: Listeners,
    },
    { name: 'replicas', title: 'Replicas', help: 'cluster', needs: 'data.status', Page: Replicas },
    {
      name: 'configuration',
      title: 'Configuration',
      help: 'configuration',
      needs: 'cluster.configuration',
      Page: Configuration,
    },
  ),
  {
    name: 'audit',
    title: 'Audit log',
    group: 'Audit log',
    help: 'administration',
    needs: 'audit.read',
    Page: AuditLog,
  },
]

/** At `why/NAME`. */
const QUESTIONS = [
  ...inGroup(
    'Troubleshooting',
    { name: 'may', title: 'Would it work?', help: 'troubleshooting', needs: 'why.call', Page: MayPage },
    {
      name: 'logins',
      title: 'Refused logins',
      help: 'troubleshooting',
      needs: 'why.login',
      Page: RefusedLogins,
    },
    { name: 'losses', title: 'Lost messages', help: 'troubleshooting', needs: 'why.dropped', Page: Losses },
  ),
  ...inGroup(
    'Traffic',
    { name: 'slow', title: 'What is slow?', help: 'troubleshooting', needs: 'top', Page: Slow },
    { name: 'floods', title: 'Who floods?', help: 'troubleshooting', needs: 'top', Page: Floods },
    { name: 'callers', title: 'Who calls what?', help: 'troubleshooting', needs: 'top', Page: Callers },
    { name: 'trace', title: 'Live trace', help: 'troubleshooting', needs: 'trace', Page: TracePage },
  ),
]

/** At `realms/REALM/NAME`. */
const OF_REALM: Kind[] = [
  ...inGroup(
    'Clients',
    {
      name: 'sessions',
      title: 'Sessions',
      help: 'concepts',
      needs: 'session.list',
      Page: Sessions,
      One: SessionPage,
    },
    {
      name: 'registrations',
      title: 'Registrations',
      help: 'calls',
      needs: 'registration.list',
      Page: Registrations,
      One: RegistrationPage,
    },
    {
      name: 'subscriptions',
      title: 'Subscriptions',
      help: 'events',
      needs: 'subscription.list',
      Page: Subscriptions,
      One: SubscriptionPage,
    },
  ),
  ...inGroup(
    'Contracts',
    {
      name: 'contracts',
      title: 'Procedures and topics',
      help: 'contracts',
      needs: 'contract.export',
      Page: Contracts,
      One: ContractPage,
    },
    {
      name: 'violations',
      title: 'Contract violations',
      help: 'contracts',
      needs: 'contract.violation.list',
      Page: Violations,
    },
  ),
  { name: 'try', title: 'Try it', group: 'Try it', help: 'console', needs: 'try.call', Page: TryIt },
  ...inGroup(
    'Events',
    {
      name: 'histories',
      title: 'Histories',
      help: 'durable-events',
      needs: 'history.list',
      Page: Histories,
      One: HistoryPage,
    },
    {
      name: 'retained',
      title: 'Retained events',
      help: 'administration',
      needs: 'retained.read',
      Page: RetainedEvents,
    },
  ),
  ...inGroup(
    'Consumers',
    {
      name: 'consumers',
      title: 'Consumers',
      help: 'consumers',
      needs: 'consumer.list',
      Page: Consumers,
      One: ConsumerPage,
    },
    {
      name: 'dead-letters',
      title: 'Dead letters',
      help: 'consumers',
      needs: 'consumer.dead_letter.replay',
      Page: DeadLetters,
    },
  ),
  {
    name: 'tasks',
    title: 'Tasks',
    group: 'Tasks',
    help: 'tasks',
    needs: 'realm.task.list',
    Page: Tasks,
    One: TaskPage,
  },
  ...inGroup(
    'Integrations',
    { name: 'apis', title: 'APIs', help: 'gateway', isOptional: true, Page: Apis, One: ApiPage },
    {
      name: 'webhooks',
      title: 'Webhooks',
      help: 'webhooks',
      isOptional: true,
      Page: Webhooks,
      One: WebhookPage,
    },
    {
      name: 'mqtt',
      title: 'MQTT sessions',
      help: 'mqtt-sessions',
      isOptional: true,
      Page: MqttSessions,
      One: MqttSessionPage,
    },
    {
      name: 'documents',
      title: 'All integrations',
      help: 'documents',
      needs: 'document.kinds',
      Page: Integrations,
      One: KindPage,
    },
  ),
  ...inGroup(
    'Access',
    { name: 'users', title: 'Users', help: 'logins', needs: 'user.list', Page: Users, One: UserPage },
    { name: 'groups', title: 'Groups', help: 'rights', needs: 'group.list', Page: Groups, One: GroupPage },
    { name: 'grants', title: 'Grants', help: 'rights', needs: 'grant.list', Page: Grants },
    { name: 'sources', title: 'Sources', help: 'logins', needs: 'source.list', Page: Sources },
    { name: 'tickets', title: 'Tickets', help: 'tickets', needs: 'ticket.list', Page: Tickets },
    { name: '', title: 'Realm settings', help: 'security', needs: 'realm.get', Page: RealmPage },
  ),
]

export type Entry = Kind & { href: string }

const below = (kinds: Kind[], ...above: string[]): Entry[] =>
  kinds.map((kind) => ({ ...kind, href: to(...above, ...(kind.name ? [kind.name] : [])) }))

/** Returns a group's fixed pages. Only the master realm can see the cluster and a realm's settings. */
export function pagesOf(group: Group, login: Login, realm: string): Entry[] {
  const ofRealm = OF_REALM.filter(({ name }) => realm && (name || !login.realm))
  return [
    ...below(login.realm ? [] : OF_CLUSTER),
    ...below(ofRealm, 'realms', realm),
    ...below(QUESTIONS, 'why'),
  ].filter((entry) => entry.group === group && !entry.isOptional)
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
