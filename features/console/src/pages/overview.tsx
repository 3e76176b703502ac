import advice from 'virtual:advice'
import { useMemo } from 'preact/hooks'
import { call } from '../api'
import { useLoad } from '../load'
import type { Alarm, Cluster, ClusterNode, Member, Samples, Status } from '../model'
import { Links } from '../parts/links'
import { Facts, Heading, type Mood, Of, Section, Tag } from '../parts/page'
import { Plot } from '../parts/plot'
import { Table } from '../parts/table'
import { LastHour, rates } from '../samples'
import { count, duration, mebibytes, millis, rate, sentence, time, timeOfDay } from '../text'

const SECONDS = 10

/** How the node is: what is wrong first. */
export function Overview() {
  const status = useLoad(() => call<Status>('node.status'), [], SECONDS)
  const alarms = useLoad(() => call<Alarm[]>('alarm.list'), [], SECONDS)
  const hour = useMemo(() => new LastHour(), [])
  const samples = useLoad(() => hour.next(), [hour], SECONDS)
  return (
    <>
      <Heading text="Overview">
        {status.value && (
          <span class="quiet">
            of the node {status.value.node}, at {timeOfDay(status.value.time_ms)}
          </span>
        )}
      </Heading>
      <Of loaded={alarms}>
        {(wrong) => (
          <Wrong
            alarms={wrong}
            warnings={status.value?.warnings ?? []}
            isKnown={!!status.value && !status.failure && !alarms.failure}
          />
        )}
      </Of>
      <Of loaded={status}>{(node) => <Node status={node} />}</Of>
      <Of loaded={samples}>{(numbers) => <Plots samples={numbers} heap={status.value?.heap_max_bytes} />}</Of>
      <Nodes />
    </>
  )
}

function Wrong({
  alarms,
  warnings,
  isKnown,
}: {
  alarms: Alarm[]
  warnings: string[]
  /** Whether the node has just told all of them. */
  isKnown: boolean
}) {
  const others = warnings.filter((text) => !alarms.some((alarm) => text.endsWith(alarm.text)))
  if (!alarms.length && !others.length) {
    return isKnown ? <p class="note good">No node has an alarm.</p> : null
  }
  return (
    <ul class="alarms" aria-label="Alarms">
      {alarms.map((alarm) => (
        <li key={`${alarm.name} ${alarm.subject} ${alarm.nodes}`} class={`note ${mood(alarm.severity)}`}>
          <p>
            <Tag mood={mood(alarm.severity)}>{alarm.severity}</Tag> <strong>{sentence(alarm.text)}</strong>
          </p>
          <p>{advice[alarm.name]}</p>
          <p class="quiet">
            {alarm.name} of {alarm.subject} on {alarm.nodes.join(', ')}, since {time(alarm.raised_at)}
          </p>
        </li>
      ))}
      {others.map((text) => (
        <li key={text} class="note plain">
          {sentence(text)}
        </li>
      ))}
    </ul>
  )
}

const mood = (severity: string): Mood => (severity === 'critical' ? 'bad' : 'warning')

function Node({ status }: { status: Status }) {
  return (
    <Facts
      of={[
        ['State', <Tag mood={status.state === 'ready' ? 'good' : 'warning'}>{status.state}</Tag>],
        ['Uptime', duration(status.time_ms / 1000 - status.started_at)],
        ['Version', status.version],
        ['Realms', count(status.realms)],
        ['Connections', count(status.connections)],
      ]}
    />
  )
}

function Plots({ samples, heap }: { samples: Samples; heap: number | undefined }) {
  const times = samples.time_ms
  const perSecond = (name: keyof Samples) => rates(times, samples[name])
  return (
    <div class="plots">
      <Plot
        title="Sessions"
        times={times}
        text={count}
        lines={[{ name: 'open', values: samples.sessions }]}
      />
      <Plot
        title="Messages per second"
        times={times}
        text={rate}
        lines={[
          { name: 'received', values: perSecond('messages_received') },
          { name: 'sent', values: perSecond('messages_sent') },
        ]}
      />
      <Plot
        title="Calls per second"
        times={times}
        text={rate}
        lines={[
          { name: 'calls', values: perSecond('calls') },
          { name: 'errors', values: perSecond('errors') },
        ]}
      />
      <Plot
        title="Events per second"
        times={times}
        text={rate}
        lines={[
          { name: 'delivered', values: perSecond('events') },
          { name: 'published', values: perSecond('publications') },
        ]}
      />
      <Plot
        title="p99 call latency"
        times={times}
        text={millis}
        isWide
        lines={[
          { name: 'in the service', values: samples.callee_p99_us },
          { name: 'in the router', values: samples.router_p99_us },
        ]}
      />
      <Plot
        title="Memory"
        times={times}
        text={mebibytes}
        lines={[{ name: heap ? `of ${mebibytes(heap)}` : 'in use', values: samples.heap_used_bytes }]}
        {...(heap && { most: heap })}
      />
    </div>
  )
}

function Nodes() {
  const cluster = useLoad(() => call<Cluster>('cluster.status'), [], SECONDS)
  const members = useLoad(() => call<Member[]>('cluster.members'), [], SECONDS)
  return (
    <Section title="Cluster">
      <Of loaded={cluster}>
        {(seen) =>
          seen.nodes.length ? (
            <div class={(members.value?.length ?? 0) > 1 ? 'beside' : ''}>
              {members.value && members.value.length > 1 && <Links members={members.value} />}
              <NodeTable nodes={seen.nodes} />
            </div>
          ) : (
            <p class="quiet">This node has no peers. See docs/cluster.md to set up a cluster.</p>
          )
        }
      </Of>
    </Section>
  )
}

function NodeTable({ nodes }: { nodes: ClusterNode[] }) {
  return (
    <Table
      rows={nodes}
      columns={[
        {
          title: 'Node',
          cell: (node) => (
            <>
              {node.name} {node.self && <span class="quiet">(this one)</span>}
            </>
          ),
        },
        {
          title: 'State',
          cell: (node) => (
            <>
              <Tag mood={node.state === 'up' ? 'good' : 'bad'}>{node.state}</Tag> {node.refused}
            </>
          ),
        },
        {
          title: 'Sessions',
          isNumber: true,
          cell: (node) => (node.sessions === null ? '–' : count(node.sessions)),
        },
        {
          title: 'Link',
          isNumber: true,
          cell: (node) => (node.round_trip_us === null ? '–' : millis(node.round_trip_us)),
        },
        {
          title: 'Uptime',
          isMinor: true,
          cell: (node) => (node.started_at ? duration(Date.now() / 1000 - node.started_at) : '–'),
        },
        { title: 'Version', isMinor: true, cell: (node) => node.version ?? '–' },
      ]}
    />
  )
}
