// Shows the node's advice. A command that has a page in the console becomes a link to that page.
import type { ComponentChildren } from 'preact'
import { useWho } from '../rights'
import { showing, to } from '../route'

/** Returns a page's title and address. `args` are the words after the command. */
type Page = (realm: string, args: string[]) => [title: string, href: string]

const inRealm =
  (title: string, ...path: string[]): Page =>
  (realm) => [title, to('realms', realm, ...path)]

const question =
  (title: string, name: string): Page =>
  (realm) => [title, showing(to('why', name), { realm })]

/** For the arguments `REALM --procedure URI --unread`. */
const failedTasks: Page = (realm, [named = realm, , procedure = '']) => [
  'Failed tasks',
  showing(to('realms', named, 'tasks'), { procedure, state: 'unread' }),
]

const PAGES: Record<string, Page> = {
  'alarm list': () => ['Alarms', to('alarms')],
  'bridge status': () => ['Bridges', to('bridges')],
  'cluster status': () => ['Overview', to()],
  'connector resume': inRealm('Connectors', 'documents', 'connector'),
  'connector status': inRealm('Connectors', 'documents', 'connector'),
  'consumer create': inRealm('Consumers', 'consumers'),
  'consumer dead-letters list': (realm, [named, consumer = '']) => [
    'Dead letters',
    showing(to('realms', named ?? realm, 'dead-letters'), { consumer }),
  ],
  'consumer get': inRealm('Consumers', 'consumers'),
  'consumer resume': inRealm('Consumers', 'consumers'),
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
  'task inspect': (realm, [named = realm, id = '']) => [
    `Task ${id.slice(0, 8)}`,
    to('realms', named, 'tasks', id),
  ],
  'task list': failedTasks,
  'task retry': failedTasks,
  top: question('Who floods?', 'floods'),
  trace: question('Live trace', 'trace'),
  'user add': inRealm('Users', 'users'),
  'user enable': inRealm('Users', 'users'),
  'why dropped': () => ['Lost messages', to('why', 'losses')],
  'why login': () => ['Refused logins', to('why', 'logins')],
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

export function Advice({ text, realm }: { text: string; realm?: string }) {
  const chosen = useWho().realm
  const linkTo = (code: string) => {
    const [command = '', page] =
      Object.entries(PAGES).find(([name]) => `${code} `.startsWith(`starling ${name} `)) ?? []
    const [title, href] = page?.(realm ?? chosen, code.split(' ').slice(command.split(' ').length + 1)) ?? []
    return href && <a href={href}>{title}</a>
  }
  // A remedy that is only a command has the values to enter, so it stays next to the link.
  if (linkTo(text)) {
    return (
      <>
        use {linkTo(text)}, or run <code>{text}</code>
      </>
    )
  }
  const parts: ComponentChildren[] = []
  let end = 0
  for (const match of text.matchAll(QUOTED)) {
    const [whole, lead = '', ...quoted] = match
    const code = quoted.find((each) => each !== undefined) ?? ''
    const link = linkTo(code)
    parts.push(text.slice(end, match.index), link ? LEADS[lead] : lead, link || <code>{code}</code>)
    end = match.index + whole.length
  }
  return <>{[...parts, text.slice(end)]}</>
}
