// Shows the node's advice. A command that has a page in the console becomes a link to that page.
import type { ComponentChildren } from 'preact'
import { useWho } from '../rights'
import { realmOfPage, showing, to } from '../route'

/**
 * Returns a page's title and address.
 *
 * @param args the words after the command and its realm
 * @param known the realm that the advice is about; empty if `realm` is only the menu's
 */
type Page = (realm: string, args: string[], known: string) => [title: string, href: string]

const inRealm =
  (title: string, ...path: string[]): Page =>
  (realm) => [title, to('realms', realm, ...path)]

const question =
  (title: string, name: string): Page =>
  (_realm, _args, known) => [title, showing(to('why', name), { realm: known })]

/** For the arguments `--procedure URI --unread`. */
const failedTasks: Page = (realm, [, procedure = '']) => [
  'Failed tasks',
  showing(to('realms', realm, 'tasks'), { procedure, state: 'unread' }),
]

const consumer: Page = (realm, [name]) =>
  name
    ? [`Consumer ${name}`, to('realms', realm, 'consumers', name)]
    : ['Consumers', to('realms', realm, 'consumers')]

const PAGES: Record<string, Page> = {
  'alarm list': () => ['Alarms', to('alarms')],
  'bridge status': () => ['Bridges', to('bridges')],
  'cluster status': () => ['Overview', to()],
  'connector resume': inRealm('Connectors', 'documents', 'connector'),
  'connector status': inRealm('Connectors', 'documents', 'connector'),
  'consumer create': inRealm('Consumers', 'consumers'),
  'consumer dead-letters list': (realm, [name = '']) => [
    'Dead letters',
    showing(to('realms', realm, 'dead-letters'), { consumer: name }),
  ],
  'consumer get': consumer,
  'consumer resume': consumer,
  'grant create': inRealm('Grants', 'grants'),
  'grant explain': question('Would it work?', 'may'),
  'grant revoke': inRealm('Grants', 'grants'),
  'history set': inRealm('Histories', 'histories'),
  'kafka status': () => ['Kafka rules', to('kafka')],
  'listener resume': () => ['Listeners', to('listeners')],
  'mqtt session list': inRealm('MQTT sessions', 'mqtt'),
  'mqtt-bridge status': () => ['MQTT bridge rules', to('documents', 'mqtt_bridge')],
  'rabbitmq status': () => ['RabbitMQ rules', to('documents', 'rabbitmq')],
  'registration list': inRealm('Registrations', 'registrations'),
  'session list': inRealm('Sessions', 'sessions'),
  'source add': inRealm('Sources', 'sources'),
  'subscription list': inRealm('Subscriptions', 'subscriptions'),
  'task inspect': (realm, [id = '']) => [`Task ${id.slice(0, 8)}`, to('realms', realm, 'tasks', id)],
  'task list': failedTasks,
  'task retry': failedTasks,
  top: question('Who floods?', 'floods'),
  trace: question('Live trace', 'trace'),
  'user add': inRealm('Users', 'users'),
  'user enable': inRealm('Users', 'users'),
  'why dropped': question('Lost messages', 'losses'),
  'why login': question('Refused logins', 'logins'),
}

/** Code in backquotes, a command in single quotes, or the one command that alarms do not quote. */
const QUOTED =
  /(\b[Rr]un |\buntil )?(?:`([^`]*)`|'(starling [^']*)'|(starling consumer dead-letters list \S+ \S*[^\s.]))/g

/** Replaces the word before a command, so that the sentence fits a link. */
const LEADS: Record<string, string> = {
  'Run ': 'Open ',
  'run ': 'open ',
  'until ': 'until you resume it in ',
}

/** @param realm what the text is about, unless a command names a realm. It is empty for the whole cluster. */
export function Advice({ text, realm }: { text: string; realm?: string }) {
  const { realm: chosen, realms } = useWho()
  const pageOf = (code: string) => {
    const [command = '', page] =
      Object.entries(PAGES).find(([name]) => `${code} `.startsWith(`starling ${name} `)) ?? []
    const args = code.split(' ').slice(command.split(' ').length + 1)
    const isNamed = [realm, ...realms].includes(args[0] ?? '-')
    const known = (isNamed ? args.shift() : realm) ?? realmOfPage()
    return page?.(known || chosen, args, known)
  }
  const link = ([title, href]: [string, string]) => <a href={href}>{title}</a>
  // A remedy that is only a command has the values to enter, so it stays next to the link.
  const only = pageOf(text)
  if (only) {
    return (
      <>
        use {link(only)}, or run <code>{text}</code>
      </>
    )
  }
  const parts: ComponentChildren[] = []
  const linked = new Set<string>()
  let end = 0
  for (const match of text.matchAll(QUOTED)) {
    const [whole, lead = '', ...quoted] = match
    const code = quoted.find((each) => each !== undefined) ?? ''
    const page = pageOf(code)
    parts.push(text.slice(end, match.index))
    // A second link to the same page would not say what to do there.
    if (page && !linked.has(page[1])) {
      linked.add(page[1])
      parts.push(LEADS[lead], link(page))
    } else {
      parts.push(lead, <code>{code}</code>)
    }
    end = match.index + whole.length
  }
  return <>{[...parts, text.slice(end)]}</>
}
