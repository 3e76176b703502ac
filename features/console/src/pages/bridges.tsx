import { useState } from 'preact/hooks'
import { call } from '../api'
import { find, present } from '../few'
import { FRESH, LIVE, useLoad } from '../load'
import type { BridgeStatus, BridgeTraffic, BridgeView } from '../model'
import { Act, Opener, Pause } from '../parts/change'
import { Document, EditDocument } from '../parts/document'
import { ListPage, type Part } from '../parts/list'
import { Count, Facts, Heading, Of, Remarks, Section, Tag } from '../parts/page'
import { Uri } from '../parts/uri'
import { useWho } from '../rights'
import { go, to } from '../route'
import { count, counted, instant, plain, rate } from '../text'

const example = (realm: string) => ({
  name: 'centre',
  urls: ['wss://centre.example.com/ws'],
  realms: [{ uri: realm, authid: 'plant-7', password: '', topics: [{ uri: 'com.heat.', match: 'prefix' }] }],
})

const findBridge = (name: string) => find<BridgeView>('bridge.list', [], 'name', name)

const allSpans = () => call('bridge.status')

function Edit({ bridge }: { bridge?: BridgeView }) {
  const { realm } = useWho()
  return (
    <Opener label={bridge ? 'Edit' : 'Load a bridge'} does="bridge.load">
      {(close) => (
        <EditDocument
          title={bridge ? `Edit “${bridge.name}”` : 'Load a bridge'}
          does="bridge.load"
          edited={bridge && { name: bridge.name, document: bridge, find: () => findBridge(bridge.name) }}
          example={example(realm)}
          close={close}
        >
          {bridge && <p>A secret that is shown as “(hidden)” keeps its value.</p>}
        </EditDocument>
      )}
    </Opener>
  )
}

export function Bridges() {
  const [spans, setSpans] = useState<BridgeStatus[]>([])
  /** A bridge is open only if all of its realms are. */
  const worst = ({ name }: BridgeView) => {
    const own = spans.filter(({ bridge }) => bridge === name)
    return (
      own.find(({ state }) => state === 'down' || state === 'blocked') ??
      own.find(({ state }) => state !== 'open') ??
      own[0]
    )
  }
  const sum = ({ name }: BridgeView, key: 'pending' | 'rate' | 'lost') =>
    spans.filter(({ bridge }) => bridge === name).reduce((all, span) => all + (span[key] ?? 0), 0)
  const load = async (part: Part) => {
    setSpans(await allSpans())
    return call('bridge.list', [], { ...part })
  }
  return (
    <ListPage
      title="Bridges"
      about="Topics and procedures that this cluster shares with others."
      adder={<Edit />}
      of="bridges"
      seconds={FRESH}
      columns={[
        {
          title: 'Name',
          sort: 'name',
          cell: ({ name }: BridgeView) => <a href={to('bridges', name)}>{name}</a>,
        },
        {
          title: 'To',
          sort: 'urls',
          isMinor: true,
          cell: ({ urls }) => <Uri of={plain(urls)} />,
        },
        {
          title: 'State',
          cell: (bridge) => (
            <>
              <Tag state={worst(bridge)?.state ?? 'new'} />
              <div class="quiet words">{worst(bridge)?.problem}</div>
            </>
          ),
        },
        { title: 'Backlog', isNumber: true, cell: (bridge) => count(sum(bridge, 'pending')) },
        { title: 'Per second', isNumber: true, cell: (bridge) => rate(sum(bridge, 'rate')) },
        { title: 'Lost', isNumber: true, cell: (bridge) => <Count of={sum(bridge, 'lost')} state="lost" /> },
        { title: 'Node', isMinor: true, cell: (bridge) => plain(worst(bridge)?.node) },
      ]}
      load={load}
      name={(bridge) => bridge.name}
      empty="There are no bridges."
    />
  )
}

export function BridgePage({ name }: { name: string }) {
  const loaded = useLoad(
    async () => ({
      bridge: present(await findBridge(name), `bridge “${name}”`),
      spans: (await allSpans()).filter(({ bridge }) => bridge === name),
    }),
    [name],
    LIVE,
  )
  return (
    <>
      <Heading text={name}>
        {loaded.value && (
          <>
            <Edit bridge={loaded.value.bridge} />
            <Pause
              kind="bridge"
              args={[name]}
              isPaused={loaded.value.spans.some(({ state }) => state === 'paused')}
            >
              <p>Its connections close. Only events on durable topics are forwarded after it resumes.</p>
            </Pause>
            <Act
              label="Delete"
              does="bridge.delete"
              args={[name]}
              title={`Delete the bridge “${name}”?`}
              isDanger
              before={{ name, urls: loaded.value.bridge.urls }}
              onDone={() => go(to('bridges'))}
            >
              <p>Its connections close, and forwarding stops.</p>
            </Act>
          </>
        )}
      </Heading>
      <Of loaded={loaded}>
        {({ bridge, spans }) => (
          <>
            {spans.map((span) => (
              <Crossing key={span.realm} span={span} />
            ))}
            <Section title="Document">
              <Document of={bridge} />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

const crossed = (traffic: BridgeTraffic | undefined) =>
  traffic &&
  `${counted(traffic.events, 'event')}, ${counted(traffic.calls, 'call')}, ${count(traffic.lost)} lost`

function Crossing({ span }: { span: BridgeStatus }) {
  const refused = Object.entries(span.refused ?? {}).map(([what, why]) => `refused: ${what}: ${why}`)
  const waits = Object.entries(span.waits ?? {}).map(([topic, since]) =>
    since === 'unknown' ? `perhaps of ${topic}` : `${topic} since ${instant(since)}`,
  )
  return (
    <>
      <Remarks of={[...(span.problem ? [span.problem] : []), ...refused]} />
      <Facts
        of={[
          ['Realm', span.realm],
          ['State', <Tag state={span.state} />],
          ['Since', span.since && instant(span.since)],
          ['Node', span.node ?? undefined],
          ['Out', crossed(span.out)],
          ['In', crossed(span.in)],
          ['Backlog', span.pending === null ? undefined : count(span.pending)],
          ['In flight', span.in_flight === undefined ? undefined : count(span.in_flight)],
          ['Events per second', span.rate === undefined ? undefined : rate(span.rate)],
          ['Lost', span.lost === undefined ? undefined : <Count of={span.lost} state="lost" />],
          ['Events wait', waits.join(', ') || undefined],
        ]}
      />
      {span.state === 'on another node' && (
        <p class="quiet">See that node's console for the bridge's traffic.</p>
      )}
    </>
  )
}
