// The rate, errors and latency of each label of a call policy.
import { useRef } from 'preact/hooks'
import type { LabelCounts } from '../model'
import { count, millis, rate } from '../text'
import { Section } from './page'
import { Table } from './table'

/** The field `labels` of `policy.status`: totals by label value. */
export type Labels = Record<string, LabelCounts>

interface Sample {
  labels: Labels
  at: number
}

/** Rates cover about this many of the latest samples. */
const SAMPLES = 6

/** Returns what has happened between two samples. A node's restart lowers the totals. */
function change(label: string, first: Sample, last: Sample) {
  const grown = (key: keyof LabelCounts) =>
    Math.max(0, (last.labels[label]?.[key] ?? 0) - (first.labels[label]?.[key] ?? 0))
  const calls = grown('results') + grown('errors')
  return {
    rate: last.at > first.at ? rate((1000 * calls) / (last.at - first.at)) : '',
    errors: calls ? `${rate((100 * grown('errors')) / calls)}%` : '',
    latency: calls ? millis(grown('micros') / calls) : '',
  }
}

export function LabelTable({ labels }: { labels: Labels }) {
  const samples = useRef<Sample[]>([])
  if (samples.current.at(-1)?.labels !== labels) {
    samples.current = [...samples.current.slice(1 - SAMPLES), { labels, at: performance.now() }]
  }
  const last = samples.current.at(-1) ?? { labels, at: 0 }
  const first = samples.current[0] ?? last
  const isSplit = Object.keys(labels).length > 1
  const rows = Object.entries(labels)
    .map(([label, counts]) => ({
      label,
      calls: counts.results + counts.errors,
      ...change(label, first, last),
    }))
    .filter(({ label, calls }) => label || calls > 0 || !isSplit)
  return (
    <Section title="Labels">
      <Table
        rows={rows}
        keyOf={(row) => row.label}
        empty="No node has applied the policy yet."
        columns={[
          { title: 'Label', cell: (row) => row.label || (isSplit ? 'Other callees' : 'All callees') },
          { title: 'Calls', isNumber: true, cell: (row) => count(row.calls) },
          { title: 'Per second', isNumber: true, cell: (row) => row.rate },
          { title: 'Errors', isNumber: true, cell: (row) => row.errors },
          { title: 'Mean latency', isNumber: true, cell: (row) => row.latency },
        ]}
      />
    </Section>
  )
}
