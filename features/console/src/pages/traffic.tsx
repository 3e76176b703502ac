// Who had the most traffic in the last minute: what is slow, who floods, and who calls what.

import type { ComponentChildren } from 'preact'
import { call } from '../api'
import { useLoad } from '../load'
import type { Top, TrafficRow } from '../model'
import { CallMap } from '../parts/call-map'
import { Count, Heading, Of, Remarks, Section } from '../parts/page'
import { useScope } from '../parts/scope'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { showing, to, useNoted } from '../route'
import { bytes, count, millis } from '../text'

const SECONDS = 5
const ROWS = 10
/** The node's limit for each measure. */
const MAP_ROWS = 50

type Measure = Exclude<keyof TrafficRow, 'realm' | 'uri' | 'session' | 'authid' | 'address'>

const measure = (title: string, key: Measure, text = count): Column<TrafficRow> => ({
  title,
  sort: key,
  isNumber: true,
  cell: (row) => text(row[key] ?? 0),
})

const failures = (title: string, key: Measure): Column<TrafficRow> => ({
  ...measure(title, key),
  cell: (row) => <Count of={row[key] ?? 0} state="failed" />,
})

const minor = (column: Column<TrafficRow>): Column<TrafficRow> => ({ ...column, isMinor: true })

const TIME = measure('Time', 'time_ms', (sum) => millis(sum * 1000))
const BYTES = minor(measure('Payload', 'bytes', bytes))
const SENT = [
  measure('Events', 'events'),
  measure('Calls', 'calls'),
  minor(failures('Errors', 'errors')),
  BYTES,
]
const REALM: Column<TrafficRow> = { title: 'Realm', isMinor: true, cell: (row) => row.realm }

const uri = (title: string): Column<TrafficRow> => ({
  title,
  cell: ({ realm, uri = '' }) => <Uri of={uri} href={showing(to('why', 'trace'), { realm, uri })} />,
})

const SESSION: Column<TrafficRow> = {
  title: 'Session of',
  cell: ({ realm, session = 0, authid, address }) => (
    <>
      <a href={to('realms', realm, 'sessions', session)}>{authid}</a> <span class="quiet">{address}</span>
    </>
  ),
}

const USER: Column<TrafficRow> = {
  title: 'User',
  cell: ({ realm, authid = '' }) => (
    <a href={showing(to('realms', realm, 'sessions'), { search: authid })}>{authid}</a>
  ),
}

const ADDRESS: Column<TrafficRow> = {
  title: 'Address',
  cell: ({ realm, address }) => (
    <a href={showing(to('realms', realm, 'sessions'), { search: address ?? '' })}>{address}</a>
  ),
}

const EACH: Column<TrafficRow> = {
  title: 'Each',
  isNumber: true,
  cell: ({ calls = 0, queue = 0, time_ms = 0 }) =>
    calls > queue ? millis((time_ms * 1000) / (calls - queue)) : '–',
}

export const Slow = () => (
  <Traffic title="What is slow?">
    {(top) => (
      <>
        <Ranking
          title="Slowest procedures"
          rows={top.procedures}
          by={['time_ms', 'queue']}
          columns={[
            uri('Procedure'),
            REALM,
            TIME,
            EACH,
            minor(measure('Calls', 'calls')),
            minor(measure('Waiting', 'queue')),
            minor(failures('Errors', 'errors')),
          ]}
          empty="No call durations were recorded."
        />
        <Ranking
          title="Slow callees"
          rows={top.sessions}
          by={['time_ms']}
          columns={[SESSION, REALM, TIME]}
          empty="No call durations were recorded."
        />
        <Ranking
          title="Sessions that read slowly"
          rows={top.sessions}
          by={['drops', 'queue']}
          columns={[SESSION, REALM, failures('Missed events', 'drops'), measure('Waiting', 'queue', bytes)]}
          empty="All sessions keep up with their messages."
        />
      </>
    )}
  </Traffic>
)

export const Floods = () => (
  <Traffic title="Who floods?">
    {(top) => (
      <>
        <Senders title="Sessions" rows={top.sessions} name={SESSION} />
        <Ranking
          title="Topics"
          rows={top.topics}
          by={['events']}
          columns={[uri('Topic'), REALM, measure('Events', 'events'), failures('Missed', 'drops'), BYTES]}
          empty="Nothing was published."
        />
        <Senders title="Users" rows={top.users} name={USER} />
        <Senders title="Addresses" rows={top.addresses} name={ADDRESS} />
        <Memory title="Memory by realm" rows={top.realm_memory} names={[{ ...REALM, isMinor: false }]} />
        <Memory title="Memory by user" rows={top.user_memory} names={[USER, REALM]} />
      </>
    )}
  </Traffic>
)

export const Callers = () => (
  <Traffic title="Who calls what?" limit={MAP_ROWS}>
    {({ callers }) => (
      <>
        {callers.length > 0 && <CallMap rows={callers} />}
        <Ranking
          title="Calls by user and procedure"
          rows={callers}
          limit={MAP_ROWS}
          by={['calls']}
          columns={[
            USER,
            uri('Procedure'),
            REALM,
            measure('Calls', 'calls'),
            failures('Errors', 'errors'),
            minor(EACH),
          ]}
          empty="No procedure was called."
        />
      </>
    )}
  </Traffic>
)

const Senders = ({ title, rows, name }: { title: string; rows: TrafficRow[]; name: Column<TrafficRow> }) => (
  <Ranking
    title={title}
    rows={rows}
    by={['events', 'calls']}
    columns={[name, REALM, ...SENT]}
    empty="No calls or publications."
  />
)

const Memory = ({
  title,
  rows,
  names,
}: {
  title: string
  rows: TrafficRow[]
  names: Column<TrafficRow>[]
}) => (
  <Ranking
    title={title}
    rows={rows}
    by={['memory']}
    columns={[...names, measure('In use now', 'memory', bytes)]}
    empty="No memory is in use."
  />
)

function Traffic({
  title,
  limit = ROWS,
  children,
}: {
  title: string
  limit?: number
  children: (top: Top) => ComponentChildren
}) {
  const scope = useScope()
  const top = useLoad(() => call('top', scope.args, { limit }), [scope.realm, limit], SECONDS)
  return (
    <>
      <Heading text={title} about="Totals for the last minute, across all nodes." />
      {scope.choice && <div class="tools">{scope.choice}</div>}
      <Of loaded={top}>
        {(value) => (
          <>
            <Remarks
              of={value.unreachable.map(
                (node) => `The node ${node} is not responding; its traffic is missing`,
              )}
            />
            {children(value)}
          </>
        )}
      </Of>
    </>
  )
}

/** The first by some measures together, or by the column that somebody chooses. */
function Ranking({
  title,
  rows,
  limit = ROWS,
  by,
  columns,
  empty,
}: {
  title: string
  rows: TrafficRow[]
  limit?: number
  by: Measure[]
  columns: Column<TrafficRow>[]
  empty: string
}) {
  const [chosen, choose] = useNoted(`${title.toLowerCase()}.sort`)
  const sum = (row: TrafficRow, measures: Measure[]) =>
    measures.reduce((all, key) => all + (row[key] ?? 0), 0)
  const weight = (row: TrafficRow) => sum(row, chosen ? [chosen as Measure] : by)
  // The node tells the greatest only, so there is no other direction.
  const onSort = (sort: string) => choose(sort.startsWith('-') ? sort.slice(1) : '')
  return (
    <Section title={title}>
      <div class="ranking">
        <Table
          columns={columns}
          rows={rows
            .filter((row) => sum(row, by) > 0)
            .toSorted((one, other) => weight(other) - weight(one))
            .slice(0, limit)}
          keyOf={({ realm, uri, session, authid, address }) =>
            JSON.stringify([realm, uri, session, authid, address])
          }
          order={{ sort: chosen ? `-${chosen}` : '', onSort }}
          empty={empty}
        />
      </div>
    </Section>
  )
}
