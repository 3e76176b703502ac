import { call } from '../api'
import { textsOf } from '../integrations'
import { FRESH, LIVE, useLoad } from '../load'
import type { MqttGroup, MqttQueue, MqttSession } from '../model'
import { Act } from '../parts/change'
import { List } from '../parts/list'
import { Facts, Heading, Of, Section, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { go, to } from '../route'
import { bytes, count, counted, duration, instant, plain, when } from '../text'

const State = ({ online }: MqttSession) => <Tag state={online ? 'online' : 'offline'} />

const oldest = ({ queued, oldest_age_ms }: MqttQueue) => (queued ? duration(oldest_age_ms / 1000) : '–')

const QUEUE: Column<MqttQueue>[] = [
  { title: 'Queued', sort: 'queued', isNumber: true, cell: ({ queued }) => count(queued) },
  {
    title: 'Size',
    sort: 'queued_bytes',
    isNumber: true,
    isMinor: true,
    cell: ({ queued_bytes }) => bytes(queued_bytes),
  },
  { title: 'Oldest', sort: 'oldest_age_ms', isNumber: true, cell: oldest },
]

export function MqttSessions({ realm }: { realm: string }) {
  const groups = useLoad(() => call('mqtt.group.list', [realm]), [realm], FRESH)
  const { title, about } = textsOf('mqtt')
  return (
    <>
      <Heading text={title} about={about} />
      <List<MqttSession>
        of="sessions"
        columns={[
          {
            title: 'Client id',
            sort: 'client_id',
            cell: ({ id, client_id }) => <Uri of={client_id} href={to('realms', realm, 'mqtt', id)} />,
          },
          {
            title: 'User',
            sort: 'user',
            cell: ({ user }) => <span class="words">{user ?? 'anonymous'}</span>,
          },
          { title: 'State', sort: 'online', cell: State },
          { title: 'Since', sort: 'since', isMinor: true, cell: ({ since }) => when(Date.parse(since)) },
          {
            title: 'Subscriptions',
            sort: 'subscriptions',
            isNumber: true,
            isMinor: true,
            cell: ({ subscriptions }) => count(subscriptions),
          },
          ...QUEUE,
        ]}
        load={(part) => call('mqtt.session.list', [realm], { ...part })}
        name={({ id }) => id}
        empty="This realm has no persistent MQTT sessions."
      />
      {!!groups.value?.length && (
        <Section title="Shared subscriptions">
          <Table<MqttGroup>
            rows={groups.value}
            columns={[
              { title: 'Group', cell: ({ group }) => <span class="words">{group}</span> },
              { title: 'Filter', cell: ({ filter }) => <Uri of={filter} /> },
              {
                title: 'Online',
                isNumber: true,
                cell: ({ online, members }) => `${count(online)} of ${count(members)}`,
              },
              ...QUEUE,
            ]}
          />
        </Section>
      )}
    </>
  )
}

export function MqttSessionPage({ realm, id }: { realm: string; id: string }) {
  const loaded = useLoad(() => call('mqtt.session.get', [realm, id]), [realm, id], LIVE)
  const session = loaded.value
  return (
    <>
      <Heading text={session?.client_id ?? 'MQTT session'}>
        {session && (
          <Act
            label="Delete"
            does="mqtt.session.delete"
            args={[realm, id]}
            title={`Delete the session of “${session.client_id}”?`}
            isDanger
            before={{ subscriptions: session.subscriptions, 'queued messages': session.queued }}
            onDone={() => go(to('realms', realm, 'mqtt'))}
          >
            <p>
              This disconnects the client and discards {counted(session.queued, 'queued message')}. It cannot
              be undone.
            </p>
          </Act>
        )}
      </Heading>
      <Of loaded={loaded}>
        {(value) => (
          <>
            <Facts
              of={[
                ['State', <State {...value} />],
                ['Since', instant(value.since)],
                [
                  'User',
                  value.user ? (
                    <a href={to('realms', realm, 'users', value.user)}>{value.user}</a>
                  ) : (
                    'anonymous'
                  ),
                ],
                ['Node', plain(value.node)],
                ['Expires', value.expires ? instant(value.expires) : undefined],
                ['Queued', `${count(value.queued)} (${bytes(value.queued_bytes)})`],
                ['Oldest message', oldest(value)],
                ['In flight', count(value.in_flight)],
                ['Will', value.will ? <Uri of={value.will.topic} /> : undefined],
              ]}
            />
            <Section title="Subscriptions">
              <Table
                rows={value.filters}
                empty="This session has no subscriptions."
                columns={[
                  { title: 'Filter', cell: ({ filter }) => <Uri of={filter} /> },
                  { title: 'QoS', cell: ({ qos }) => qos },
                  { title: 'Own messages', cell: ({ no_local }) => (no_local ? 'excluded' : 'included') },
                ]}
              />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}
