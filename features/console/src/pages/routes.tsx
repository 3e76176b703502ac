// Registrations and subscriptions: both are a URI with sessions behind it.

import { call } from '../api'
import type { Route } from '../contracts'
import { idOf } from '../json'
import { useLoad } from '../load'
import { List } from '../parts/list'
import { Facts, Heading, Of, Section } from '../parts/page'
import { Pager, usePages } from '../parts/pager'
import { Uri } from '../parts/uri'
import { useMay } from '../rights'
import { showing, to } from '../route'
import { count, instant, plain } from '../text'

interface Kind {
  /** As in the names of procedures. */
  name: 'registration' | 'subscription'
  title: string
  members: 'callees' | 'subscribers'
  member: 'callee' | 'subscriber'
  empty: string
}

const REGISTRATIONS: Kind = {
  name: 'registration',
  title: 'Registrations',
  members: 'callees',
  member: 'callee',
  empty: 'This realm has no registered procedures.',
}

const SUBSCRIPTIONS: Kind = {
  name: 'subscription',
  title: 'Subscriptions',
  members: 'subscribers',
  member: 'subscriber',
  empty: 'This realm has no subscriptions.',
}

/** The number of a route's members on one page. */
const MEMBERS = 50

export const Registrations = ({ realm }: { realm: string }) => <Routes realm={realm} kind={REGISTRATIONS} />

export const Subscriptions = ({ realm }: { realm: string }) => <Routes realm={realm} kind={SUBSCRIPTIONS} />

export const RegistrationPage = ({ realm, id }: { realm: string; id: string }) => (
  <RoutePage realm={realm} id={id} kind={REGISTRATIONS} />
)

export const SubscriptionPage = ({ realm, id }: { realm: string; id: string }) => (
  <RoutePage realm={realm} id={id} kind={SUBSCRIPTIONS} />
)

function Routes({ realm, kind }: { realm: string; kind: Kind }) {
  return (
    <>
      <Heading text={kind.title} />
      <List
        of={`${kind.name}s`}
        columns={[
          {
            title: 'URI',
            sort: 'uri',
            cell: (route: Route) => (
              <Uri of={route.uri} href={to('realms', realm, `${kind.name}s`, route.id)} />
            ),
          },
          { title: 'Match', sort: 'match', isMinor: true, cell: (route) => route.match },
          {
            title: kind.members === 'callees' ? 'Callees' : 'Subscribers',
            sort: kind.members,
            isNumber: true,
            cell: (route) => count(route[kind.members] ?? 0),
          },
          {
            title: 'Since',
            sort: 'created',
            isMinor: true,
            cell: (route) => instant(route.created),
          },
        ]}
        load={(part) => call<Route[]>(`${kind.name}.list`, [realm], { ...part, sort: part.sort || 'uri' })}
        empty={kind.empty}
      />
    </>
  )
}

/** Returns a pattern as traces take it, where a star stands for any characters. */
function starred({ uri, match }: Route): string {
  if (match === 'wildcard') {
    return uri
      .split('.')
      .map((part) => part || '*')
      .join('.')
  }
  return match === 'prefix' ? `${uri}*` : uri
}

function RoutePage({ realm, id, kind }: { realm: string; id: string; kind: Kind }) {
  const route = useLoad(() => call<Route>(`${kind.name}.get`, [realm, idOf(id)]), [realm, id])
  const mayTry = useMay('try.call')
  return (
    <>
      <Heading text={route.value?.uri || (route.value ? '(everything)' : kind.title)}>
        {route.value && mayTry && (
          <a
            class="button"
            href={showing(
              to('realms', realm, 'try'),
              kind === REGISTRATIONS
                ? { procedure: route.value.uri }
                : { action: 'publish', topic: route.value.uri },
            )}
          >
            Try it
          </a>
        )}
        {route.value && (
          <a class="button" href={showing(to('why', 'trace'), { realm, uri: starred(route.value) })}>
            See its messages
          </a>
        )}
      </Heading>
      <Of loaded={route}>
        {({ match, created, invoke }) => (
          <Facts
            of={[
              ['Match', match],
              ['Invokes', invoke],
              ['Since', instant(created)],
            ]}
          />
        )}
      </Of>
      <Section title={kind.members === 'callees' ? 'Callees' : 'Subscribers'}>
        <Members realm={realm} id={idOf(id)} of={kind.name} />
      </Section>
    </>
  )
}

/** The sessions of a registration or subscription. */
export function Members({ realm, id, of }: { realm: string; id: unknown; of: Kind['name'] }) {
  const kind = of === 'registration' ? REGISTRATIONS : SUBSCRIPTIONS
  const members = usePages(
    async (after) => {
      const ids = await call<number[]>(`${kind.name}.${kind.member}.list`, [realm, id], {
        limit: MEMBERS + 1,
        after,
      })
      const found = await Promise.allSettled(
        ids.slice(0, MEMBERS).map((session) => call('session.get', [realm, session])),
      )
      return {
        // The other sessions have ended since the list was read.
        content: found.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : [])),
        next: ids.length > MEMBERS && ids[MEMBERS - 1],
      }
    },
    [realm, plain(id)],
    { name: `${plain(id)}.page` },
  )
  return (
    <Of loaded={members}>
      {({ content: sessions }) => (
        <>
          <ul class="plain">
            {sessions.map((session) => (
              <li key={session.session}>
                <a href={to('realms', realm, 'sessions', session.session)}>{session.authid}</a>{' '}
                <span class="quiet">{session.transport.peer}</span>
              </li>
            ))}
          </ul>
          {!sessions.length && <p class="quiet">There are none left.</p>}
          <Pager of={members} />
        </>
      )}
    </Of>
  )
}
