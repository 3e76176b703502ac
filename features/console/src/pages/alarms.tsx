import advice from 'virtual:advice'
import { useEffect } from 'preact/hooks'
import { affects, type RootAlarm, useAlarms } from '../alarms'
import { ask, call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Alarm, PastAlarm } from '../model'
import { moodOf } from '../moods'
import { Advice } from '../parts/advice'
import { useNodeFilter } from '../parts/nodes'
import { Heading, Of, Remarks, Section, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { useWho } from '../rights'
import { to } from '../route'
import { counted, duration, sentence, when } from '../text'

/** The pages about an alarm's subject, by the start of its name. */
const PAGES = new Map<string, (subject: string) => string>([
  ['bridge', () => to('bridges')],
  ['certificate', () => to('listeners')],
  ['config', () => to('configuration')],
  ['kafka', () => to('kafka')],
  ['mqtt_bridge', () => to('documents', 'mqtt_bridge')],
  ['postgres', (outbox) => to('documents', 'postgres', outbox)],
  ['rabbitmq', () => to('documents', 'rabbitmq')],
])

function pageOf(name: string, subject: string): string | undefined {
  const [, webhook, realm] = /^webhook (\S+) in (\S+)$/.exec(subject) ?? []
  if (webhook && realm) {
    return to('realms', realm, 'webhooks', webhook)
  }
  return [...PAGES].find(([start]) => name.startsWith(`${start}_`))?.[1](subject)
}

/** An alarm's text, with links into the realm that its subject names. */
function AlarmText({ subject, text }: { subject: string; text: string }) {
  const { realms } = useWho()
  // Such as `billing in com.shop`, or with the realm first, such as `com.shop/crm`.
  const words = [/ (?:in|of) (\S+)$/.exec(subject)?.[1] ?? '', ...subject.split(/[ /]/)]
  return <Advice text={text} realm={words.find((word) => realms.includes(word)) ?? ''} />
}

function Subject({ name, subject }: { name: string; subject: string }) {
  const href = pageOf(name, subject)
  return href ? <a href={href}>{subject}</a> : subject
}

export function AlarmsPage() {
  const active = useAlarms()
  useEffect(active.reload, [])
  const past = useLoad(() => ask('alarm.history'), [active.value?.value.length], FRESH)
  const members = useLoad(() => call('cluster.members'), [])
  const [node, nodeChoice] = useNodeFilter(members.value?.map(({ name }) => name) ?? [])
  return (
    <>
      <Heading text="Alarms">{nodeChoice}</Heading>
      <Of loaded={active}>
        {(answer) => {
          const alarms = answer?.value.filter((alarm) => !node || affects(alarm, node)) ?? []
          const isClear = answer && !alarms.length && !answer.warnings.length && !active.failure
          return (
            <>
              <Remarks of={[...(answer?.warnings ?? []), ...(past.value?.warnings ?? [])]} />
              <AlarmList alarms={alarms} />
              {isClear && (
                <p class="note good">{node ? `Node “${node}” has no alarm.` : 'No node has an alarm.'}</p>
              )}
            </>
          )
        }}
      </Of>
      <Section title="Past alarms" about="Each node remembers its last 100 alarms until it restarts.">
        <Of loaded={past}>
          {({ value }) => (
            <Table
              rows={value.filter((alarm) => !node || alarm.node === node)}
              columns={PAST}
              empty="No alarm has cleared since the nodes started."
            />
          )}
        </Of>
      </Section>
    </>
  )
}

const keyOf = ({ name, subject, nodes }: Alarm) => `${name} ${subject} ${nodes}`

function Origin({ alarm: { name, subject, nodes, severity, raised_at } }: { alarm: Alarm }) {
  return (
    <p class="quiet">
      {severity} · <code>{name}</code> · <Subject name={name} subject={subject} /> · on{' '}
      {nodes.length > 1 ? 'nodes' : 'node'} {nodes.join(', ')} · since {when(raised_at * 1000)}
    </p>
  )
}

function Description({
  alarm: { name, subject, summary, text },
  isBrief,
}: {
  alarm: Alarm
  isBrief: boolean
}) {
  return (
    <>
      {summary && (
        <p>
          <strong>
            <AlarmText subject={subject} text={summary} />
          </strong>{' '}
          {!isBrief && <AlarmText subject={subject} text={advice[name] ?? ''} />}
        </p>
      )}
      <p>
        <AlarmText subject={subject} text={sentence(text)} />
      </p>
    </>
  )
}

function Consequences({ alarms }: { alarms: Alarm[] }) {
  const names = new Set(alarms.map(({ name }) => name))
  return (
    <details>
      <summary>
        {counted(alarms.length, 'consequence')}: {[...names].join(', ')}
      </summary>
      <ul class="alarms" aria-label="Consequences">
        {alarms.map((alarm) => (
          <li key={keyOf(alarm)} class="note">
            <Description alarm={alarm} isBrief />
            <Origin alarm={alarm} />
          </li>
        ))}
      </ul>
    </details>
  )
}

/** A brief list leaves out the manual's advice. */
export function AlarmList({ alarms, isBrief = false }: { alarms: RootAlarm[]; isBrief?: boolean }) {
  return (
    alarms.length > 0 && (
      <ul class="alarms" aria-label="Alarms">
        {alarms.map((alarm) => (
          <li key={keyOf(alarm)} class={`note ${moodOf(alarm.severity)}`}>
            <Description alarm={alarm} isBrief={isBrief} />
            <Origin alarm={alarm} />
            {alarm.consequences.length > 0 && <Consequences alarms={alarm.consequences} />}
          </li>
        ))}
      </ul>
    )
  )
}

const PAST: Column<PastAlarm>[] = [
  { title: 'Raised', isTight: true, cell: ({ raised_at }) => when(raised_at * 1000) },
  {
    title: 'Lasted',
    isTight: true,
    cell: ({ raised_at, cleared_at }) => duration(cleared_at - raised_at + 1),
  },
  { title: 'Node', isTight: true, cell: ({ node }) => node },
  { title: 'Severity', isTight: true, cell: ({ severity }) => <Tag state={severity} /> },
  {
    title: 'Alarm',
    isWide: true,
    cell: ({ name, subject, text }) => (
      <div class="words">
        <AlarmText subject={subject} text={sentence(text)} />
        <div class="quiet">
          <code>{name}</code> · <Subject name={name} subject={subject} />
        </div>
      </div>
    ),
  },
]
