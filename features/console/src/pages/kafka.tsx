import { useState } from 'preact/hooks'
import { call } from '../api'
import { find, present } from '../few'
import { FRESH, LIVE, useLoad } from '../load'
import type { KafkaStatus, KafkaView } from '../model'
import { Act, Opener, Pause } from '../parts/change'
import { Document, EditDocument } from '../parts/document'
import { ListPage, type Part } from '../parts/list'
import { Count, Facts, Heading, Of, Remarks, Section, Tag } from '../parts/page'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { useWho } from '../rights'
import { go, to } from '../route'
import { bytes, count, plain } from '../text'

const example = (realm: string) => ({
  id: 'shop',
  subscriptions: [{ match: { realm, topic: 'com.shop.sold' }, action: { topic: 'orders' } }],
})

const findRules = (id: string) => find<KafkaView>('kafka.list', [], 'id', id)

const statuses = () => call('kafka.status')

const State = ({ status }: { status: KafkaStatus | undefined }) => status && <Tag state={status.state} />

function Edit({ rules }: { rules?: KafkaView }) {
  const { realm } = useWho()
  return (
    <Opener label={rules ? 'Edit' : 'Load rules'} does="kafka.load">
      {(close) => (
        <EditDocument
          title={rules ? `Edit “${rules.id}”` : 'Load rules'}
          does="kafka.load"
          edited={rules && { name: rules.id, document: rules, find: () => findRules(rules.id) }}
          example={example(realm)}
          close={close}
        />
      )}
    </Opener>
  )
}

export function KafkaRules() {
  const [all, setAll] = useState<KafkaStatus[]>([])
  const statusOf = ({ id }: KafkaView) => all.find((each) => each.id === id)
  const load = async (part: Part) => {
    setAll(await statuses())
    return call('kafka.list', [], { ...part })
  }
  return (
    <ListPage
      title="Kafka rules"
      about="Rules for writing to and reading from Kafka."
      adder={<Edit />}
      of="rules"
      seconds={FRESH}
      columns={[
        { title: 'Id', sort: 'id', cell: ({ id }: KafkaView) => <a href={to('kafka', id)}>{id}</a> },
        {
          title: 'State',
          cell: (rules) => (
            <>
              <State status={statusOf(rules)} />
              <div class="quiet words">{statusOf(rules)?.problem}</div>
            </>
          ),
        },
        { title: 'Sent', isNumber: true, cell: (rules) => count(statusOf(rules)?.sent ?? 0) },
        {
          title: 'Received',
          isNumber: true,
          isMinor: true,
          cell: (rules) => count(statusOf(rules)?.received ?? 0),
        },
        {
          title: 'Not sent',
          isNumber: true,
          isMinor: true,
          cell: (rules) => <Count of={statusOf(rules)?.send_errors ?? 0} state="failed" />,
        },
      ]}
      load={load}
      name={(rules) => rules.id}
      empty="There are no rules."
    />
  )
}

export function RulesPage({ id }: { id: string }) {
  const loaded = useLoad(
    async () => ({
      rules: present(await findRules(id), `document “${id}” with rules`),
      status: present(
        (await statuses()).find((each) => each.id === id),
        `document “${id}” with rules`,
      ),
    }),
    [id],
    LIVE,
  )
  return (
    <>
      <Heading text={id}>
        {loaded.value && (
          <>
            <Edit rules={loaded.value.rules} />
            <Pause kind="kafka" args={[id]} isPaused={loaded.value.status.paused ?? false}>
              <p>All nodes stop applying these rules.</p>
            </Pause>
            <Act
              label="Delete"
              does="kafka.delete"
              args={[id]}
              title={`Delete the rules “${id}”?`}
              isDanger
              before={{ id }}
              onDone={() => go(to('kafka'))}
            >
              <p>All nodes stop applying these rules and delete them.</p>
            </Act>
          </>
        )}
      </Heading>
      <Of loaded={loaded}>
        {({ rules, status }) => (
          <>
            <Status status={status} />
            <Section title="Rules">
              <Document of={rules} />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

function Status({ status }: { status: KafkaStatus }) {
  return (
    <>
      <Remarks of={status.problem ? [status.problem] : []} />
      <Facts
        of={[
          ['State', <State status={status} />],
          ['Backlog', status.pending === null ? 'unknown' : count(status.pending)],
          ['Sent', count(status.sent ?? 0)],
          ['Not sent', <Count of={status.send_errors ?? 0} state="failed" />],
          ['Received', count(status.received ?? 0)],
          ['Unreadable', <Count of={status.unreadable ?? 0} state="failed" />],
          ...Object.entries(status.connections ?? {}).map(([name, each]): [string, string] => [
            `Spool of ${name}`,
            typeof each === 'string' ? each : bytes(each.spool_bytes),
          ]),
          ['Last error', status.last_error ?? undefined],
        ]}
      />
      <Table
        rows={status.consumers ?? []}
        columns={[
          { title: 'Reads', cell: ({ topics }) => <Uri of={plain(topics)} /> },
          { title: 'Group', isMinor: true, cell: ({ group }) => group },
          { title: 'State', cell: ({ state }) => state },
          { title: 'Lag', isNumber: true, cell: ({ lag }) => count(lag) },
        ]}
      />
    </>
  )
}
