import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { idOf } from '../json'
import { FRESH, LIVE, useLoad } from '../load'
import type { Inspection, ListedSession, Session, SessionRoute } from '../model'
import { Change, Opener } from '../parts/change'
import { Text } from '../parts/fields'
import { List, type Part } from '../parts/list'
import { Facts, Heading, Of, Section } from '../parts/page'
import type { Column } from '../parts/table'
import { Uri } from '../parts/uri'
import { go, showing, to } from '../route'
import { bytes, capital, count, duration, labelOf, plain, time } from '../text'
import { LossesOf } from './losses'

const address = (session: Session) => session.transport.peer ?? `${session.transport.type}, on this machine`

/** Who is in no group has a role that says so. */
const groups = ({ authrole }: Session) => (authrole === 'undefined' ? '–' : authrole.replaceAll(',', ', '))

const age = (joinedAt: number) => duration(Math.max(0, Date.now() / 1000 - joinedAt))

const columns = (realm: string): Column<ListedSession>[] => [
  {
    title: 'User',
    sort: 'authid',
    cell: (session) => <a href={to('realms', realm, 'sessions', session.session)}>{session.authid}</a>,
  },
  { title: 'Address', sort: 'transport.peer', cell: address },
  { title: 'Protocol', sort: 'transport.type', isMinor: true, cell: ({ transport }) => transport.type },
  { title: 'Client id', sort: 'client_id', isMinor: true, cell: ({ client_id }) => client_id ?? '–' },
  { title: 'Node', sort: 'node', isMinor: true, cell: ({ node }) => node },
  {
    title: 'Age',
    sort: 'joined_at',
    isMinor: true,
    cell: ({ joined_at }) =>
      joined_at === undefined ? '–' : <span title={time(joined_at)}>{age(joined_at)}</span>,
  },
  {
    title: 'Groups',
    sort: 'authrole',
    isMinor: true,
    cell: (session) => <span class="words">{groups(session)}</span>,
  },
  { title: 'Login', sort: 'authmethod', isMinor: true, cell: (session) => session.authmethod },
  { title: 'Session', sort: 'session', isMinor: true, cell: (session) => session.session },
]

export function Sessions({ realm }: { realm: string }) {
  return (
    <>
      <Heading text="Sessions" />
      <SessionList realm={realm} />
    </>
  )
}

/** The sessions of a realm, or those of a user. */
export function SessionList({ realm, user }: { realm: string; user?: string }) {
  return (
    <List
      of="sessions"
      isInside={user !== undefined}
      columns={columns(realm)}
      load={(part) => call('session.list', [realm], { ...part, authid: user })}
      name={(session) => session.session}
      {...(user === undefined && { seconds: FRESH, total: () => call('session.count', [realm]) })}
      empty={user === undefined ? 'This realm has no sessions.' : `“${user}” is not connected.`}
    />
  )
}

export function SessionPage({ realm, id }: { realm: string; id: string }) {
  const session = useLoad(() => call('session.get', [realm, idOf(id)]), [realm, id], LIVE)
  const inspection = useLoad(() => call('session.inspect', [realm, idOf(id)]), [realm, id], LIVE)
  return (
    <>
      <Heading text={session.value ? `Session of ${session.value.authid}` : 'Session'}>
        {session.value && (
          <a class="button" href={showing(to('why', 'trace'), { realm, session: id })}>
            See its messages
          </a>
        )}
        {session.value && (
          <Opener label="Disconnect" does="session.kill" isDanger>
            {(close) => <Disconnect realm={realm} session={session.value as Session} close={close} />}
          </Opener>
        )}
      </Heading>
      <Of loaded={session}>
        {(value) => <Details realm={realm} session={value} inspection={inspection.value} />}
      </Of>
      {session.value && (
        <Of loaded={inspection}>
          {(value) => (
            <div class="panels">
              <Routes
                realm={realm}
                kind="registrations"
                rows={value.registrations}
                total={value.registration_count}
              />
              <Routes
                realm={realm}
                kind="subscriptions"
                rows={value.subscriptions}
                total={value.subscription_count}
              />
            </div>
          )}
        </Of>
      )}
      <Section title="Lost and refused messages">
        <LossesOf realm={realm} session={Number(id)} />
      </Section>
    </>
  )
}

/** Where the sessions are listed that have a text in them. */
const found = (realm: string, search: string) => showing(to('realms', realm, 'sessions'), { search })

function Details({
  realm,
  session,
  inspection,
}: {
  realm: string
  session: Session
  inspection: Inspection | undefined
}) {
  const { session: id, authid, authrole: _, authmethod, authprovider, transport, ...more } = session
  const { peer } = transport
  // Anonymous and external users have no account.
  const account = useLoad(() => call('user.get', [realm, authid]), [realm, authid])
  return (
    <>
      <Facts
        of={[
          ['User', account.value ? <a href={to('realms', realm, 'users', authid)}>{authid}</a> : authid],
          ['Node', inspection?.node],
          [
            'Connected',
            inspection && <span title={time(inspection.joined_at)}>for {age(inspection.joined_at)}</span>,
          ],
          ['Address', address(session)],
          ['Transport', transport.type],
          ['Listener', inspection?.listener],
          ['Outbound queue', inspection && bytes(inspection.queued_bytes)],
          ['Groups', groups(session)],
          ['Login', `${authmethod}, by ${authprovider}`],
          ['Session', id],
          ...Object.entries(more).map(([name, value]): [string, string] => [labelOf(name), plain(value)]),
        ]}
      />
      <p>
        See also the sessions <a href={found(realm, authid)}>of {authid}</a>
        {peer && (
          <>
            {' '}
            and <a href={found(realm, peer)}>from {peer}</a>
          </>
        )}
        .
      </p>
    </>
  )
}

function Routes({
  realm,
  kind,
  rows,
  total,
}: {
  realm: string
  kind: string
  rows: SessionRoute[]
  total: number
}) {
  const sorted = rows.toSorted((a, b) => a.uri.localeCompare(b.uri))
  const load = async ({ search = '', limit, after }: Part) => {
    const found = sorted.filter(({ uri }) => uri.toLowerCase().includes(search.toLowerCase()))
    const start = found.findIndex(({ id }) => id === after) + 1
    return found.slice(start, start + limit)
  }
  return (
    <Section title={`${capital(kind)} (${count(total)})`}>
      <List
        of={kind}
        isInside
        columns={[
          {
            title: 'URI',
            cell: ({ id, uri }: SessionRoute) => <Uri of={uri} href={to('realms', realm, kind, id)} />,
          },
          { title: 'Match', isTight: true, cell: ({ match }) => match },
        ]}
        load={load}
        version={sorted.map(({ id }) => id).join()}
        name={({ id }) => id}
        empty={`This session has no ${kind}.`}
      />
      {total > rows.length && <p class="quiet">The node reports only {count(rows.length)} of them.</p>}
    </Section>
  )
}

function Disconnect({ realm, session, close }: { realm: string; session: Session; close: () => void }) {
  const [message, setMessage] = useState('')
  return (
    <Change
      title={`Disconnect “${session.authid}”?`}
      verb="Disconnect"
      isDanger
      before={{ session: session.session, user: session.authid, address: address(session) }}
      apply={() => ask('session.kill', [realm, session.session], { message })}
      onDone={() => go(to('realms', realm, 'sessions'))}
      close={close}
    >
      <p>
        The client is told that it was disconnected. It can reconnect immediately: to keep the user out,
        disable them.
      </p>
      <Text label="Message to the client" value={message} onInput={setMessage} isOptional />
    </Change>
  )
}
