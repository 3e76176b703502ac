import { useMemo } from 'preact/hooks'
import { affects, useAlarms } from '../alarms'
import { call } from '../api'
import { FRESH, useLoad } from '../load'
import type { ClusterNode, NodeOverview, Samples } from '../model'
import { Links } from '../parts/links'
import { useNodeFilter } from '../parts/nodes'
import { Heading, Of, Remarks, Section, Tag } from '../parts/page'
import { Plot } from '../parts/plot'
import { type Column, Table } from '../parts/table'
import { showing, to } from '../route'
import { LastHour, type Measured, Series } from '../samples'
import { brief, count, duration, mebibytes, millis } from '../text'
import { AlarmList } from './alarms'

/** More alarms would push the charts off the screen. */
const ALARMS_SHOWN = 3

/** The health of the cluster, or of one node. Problems come first. */
export function Overview() {
  const alarms = useAlarms().value?.value ?? []
  const hour = useMemo(() => new LastHour(), [])
  const measured = useLoad(() => hour.next(), [hour], FRESH)
  const cluster = useLoad(() => call('cluster.status'), [], FRESH)
  const members = useLoad(() => call('cluster.members'), [], FRESH)
  const isCurrent = !measured.failure && !cluster.failure
  const rows = rowsOf(measured.value?.value ?? [], cluster.value?.nodes ?? [], isCurrent)
  const [node, nodeChoice] = useNodeFilter(rows.map(({ name }) => name))
  const shown = alarms.filter((alarm) => !node || affects(alarm, node) || alarm.subject === node)
  const linked = (isCurrent && members.value) || []
  return (
    <>
      <Heading text="Overview">{nodeChoice}</Heading>
      <AlarmList alarms={shown.slice(0, ALARMS_SHOWN)} isBrief />
      {shown.length > ALARMS_SHOWN && (
        <p>
          <a href={showing(to('alarms'), { node })}>See all {shown.length} alarms</a>
        </p>
      )}
      <Of loaded={measured}>
        {(value) => (
          <>
            {isCurrent && <Remarks of={warningsOf(value, node)} />}
            <Plots samples={value.samples} node={node} isCurrent={isCurrent} />
            <Section title="Nodes">
              <div class={linked.length > 1 ? 'beside' : ''}>
                <Table rows={rows} columns={COLUMNS} keyOf={({ name }) => name} />
                {linked.length > 1 && <Links members={linked} />}
              </div>
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

const warningsOf = ({ value, warnings }: Measured, node: string) => [
  ...warnings,
  ...value
    .filter((status) => !node || status.node === node)
    .flatMap((status) => status.warnings.map((text) => `on node ${status.node}: ${text}`)),
]

function Plots({
  samples,
  node,
  isCurrent,
}: {
  samples: Map<string, Samples>
  node: string
  isCurrent: boolean
}) {
  const { times, sum, highest, perSecond, nodes } = useMemo(
    () => new Series([...samples].filter(([name]) => !node || name === node).map(([, each]) => each)),
    [samples, node],
  )
  return (
    <div class={isCurrent ? 'plots' : 'plots stale'}>
      <Plot title="Sessions" times={times} text={brief} lines={[{ name: 'open', values: sum('sessions') }]} />
      <Plot
        title="Messages per second"
        times={times}
        text={brief}
        lines={[
          { name: 'received', values: perSecond('messages_received') },
          { name: 'sent', values: perSecond('messages_sent') },
        ]}
      />
      <Plot
        title="Calls per second"
        times={times}
        text={brief}
        lines={[
          { name: 'calls', values: perSecond('calls') },
          { name: 'errors', values: perSecond('errors') },
        ]}
      />
      <Plot
        title="Events per second"
        times={times}
        text={brief}
        lines={[
          { name: 'delivered', values: perSecond('events') },
          { name: 'published', values: perSecond('publications') },
        ]}
      />
      <Plot
        title={nodes.length > 1 ? 'p99 call latency, slowest node' : 'p99 call latency'}
        times={times}
        text={millis}
        unit={100}
        lines={[
          { name: 'callee', values: highest('callee_p99_us') },
          { name: 'router', values: highest('router_p99_us') },
        ]}
      />
      <Plot
        title="Memory"
        times={times}
        text={mebibytes}
        unit={2 ** 20}
        lines={[{ name: 'heap in use', values: sum('heap_used_bytes') }]}
      />
    </div>
  )
}

interface Row {
  name: string
  state: string
  /** Missing if the node has not answered. */
  status: NodeOverview | undefined
  /** Missing on a node without a cluster. */
  link: ClusterNode | undefined
}

/** A node is "ready" only if it has said so in the latest answer. */
function rowsOf(statuses: NodeOverview[], links: ClusterNode[], isCurrent: boolean): Row[] {
  const names = new Set([...statuses.map(({ node }) => node), ...links.map(({ name }) => name)])
  return [...names].sort().map((name) => {
    const status = isCurrent ? statuses.find(({ node }) => node === name) : undefined
    const link = isCurrent ? links.find((each) => each.name === name) : undefined
    return {
      name,
      status,
      link,
      state: status?.state ?? (link && link.state !== 'up' ? link.state : 'unknown'),
    }
  })
}

/** A node in any other state is neither serving nor lost, for example while it starts. */
const SETTLED = ['ready', 'down', 'refused']

const COLUMNS: Column<Row>[] = [
  {
    title: 'Node',
    cell: ({ name, link }) => (
      <>
        <a href={showing(to(), { node: name })}>{name}</a>{' '}
        {link?.self && <span class="quiet">(this one)</span>}
      </>
    ),
  },
  {
    title: 'State',
    cell: ({ state, link }) => (
      <>
        <Tag state={SETTLED.includes(state) ? state : 'at risk'}>{state}</Tag> {link?.refused}
      </>
    ),
  },
  { title: 'Sessions', isNumber: true, cell: ({ status }) => (status ? count(status.sessions) : '–') },
  {
    title: 'Heap',
    isNumber: true,
    cell: ({ status }) =>
      status ? `${count(status.heap_used_bytes / 2 ** 20)} of ${mebibytes(status.heap_max_bytes)}` : '–',
  },
  {
    title: 'Link',
    isNumber: true,
    cell: ({ link }) => (link?.round_trip_us ? millis(link.round_trip_us) : '–'),
  },
  {
    title: 'Uptime',
    isNumber: true,
    cell: ({ status }) => (status ? duration(status.time_ms / 1000 - status.started_at) : '–'),
  },
  { title: 'Version', isMinor: true, cell: ({ status, link }) => status?.version ?? link?.version ?? '–' },
]
