import { call } from '../api'
import { FRESH, useLoad } from '../load'
import type { DataHolder, DataSubject } from '../model'
import { Advice } from '../parts/advice'
import { Heading, Of, Section, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { count, sentence } from '../text'

/** The replicas of all stored data, and the nodes that the cluster could lose. */
export function Replicas() {
  const status = useLoad(() => call('data.status'), [], FRESH)
  return (
    <>
      <Heading text="Replicas" />
      <Of loaded={status}>
        {({ nodes, subjects }) => (
          <>
            <Section title="Nodes" about="A node is safe to stop if other nodes hold all of its data.">
              <Table rows={nodes} columns={nodeColumns(!status.failure)} keyOf={({ name }) => name} />
            </Section>
            <Section title="Stored data">
              <Table
                rows={subjects}
                columns={SUBJECTS}
                keyOf={({ realm, subject }) => `${realm} ${subject}`}
              />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

const nodeColumns = (isCurrent: boolean): Column<DataHolder>[] => [
  { title: 'Node', isTight: true, cell: ({ name }) => name },
  {
    title: 'State',
    isTight: true,
    cell: ({ safe_to_stop }) => {
      if (!isCurrent) return <Tag state="unknown" />
      return safe_to_stop ? <Tag state="safe to stop" /> : <Tag state="at risk">needed</Tag>
    },
  },
  {
    title: 'At risk',
    isWide: true,
    cell: ({ risks }) => (
      <ul class="steps">
        {risks.map((risk) => (
          <li key={risk}>
            <Advice text={sentence(risk)} />
          </li>
        ))}
      </ul>
    ),
  },
]

const SUBJECTS: Column<DataSubject>[] = [
  { title: 'Data', cell: ({ subject }) => subject },
  { title: 'Realm', cell: ({ realm }) => realm },
  { title: 'Size', isNumber: true, isMinor: true, cell: ({ items, unit }) => `${count(items)} ${unit}` },
  { title: 'Reachable replicas', isNumber: true, cell: ({ replicas, copies }) => `${replicas} of ${copies}` },
  { title: 'State', cell: stateOf },
]

function stateOf({ items, uncertain, unreachable, under_replicated }: DataSubject) {
  if (unreachable) return <Tag state="lost">{count(unreachable)} unreachable</Tag>
  if (uncertain) return <Tag state="lost">may be incomplete</Tag>
  if (under_replicated) return <Tag state="at risk">{count(under_replicated)} under-replicated</Tag>
  return <Tag state={items ? 'complete' : 'empty'} />
}
