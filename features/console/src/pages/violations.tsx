import { call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Violation } from '../model'
import { Heading, Of, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { to } from '../route'
import { count, when } from '../text'

const columns = (realm: string): Column<Violation>[] => [
  { title: 'Last', isMinor: true, isTight: true, cell: ({ time }) => when(Date.parse(time)) },
  {
    title: 'Message',
    cell: ({ uri, part }) => (
      <>
        <span class="quiet">{part}</span>{' '}
        <Uri
          of={uri}
          href={to('realms', realm, 'contracts', part === 'event' ? 'topics' : 'procedures', uri)}
        />
      </>
    ),
  },
  {
    title: 'Sender',
    cell: ({ sender, session }) =>
      session ? <a href={to('realms', realm, 'sessions', session)}>{sender}</a> : sender,
  },
  { title: 'Latest problem', isWide: true, cell: ({ problem }) => <div class="words">{problem}</div> },
  {
    title: 'Effect',
    isTight: true,
    cell: ({ mode }) => (mode === 'warn' ? <Tag state="warning">delivered</Tag> : <Tag state="refused" />),
  },
  { title: 'Times', isNumber: true, cell: (violation) => count(violation.count) },
]

export function Violations({ realm }: { realm: string }) {
  const violations = useLoad(() => call('contract.violation.list', [realm]), [realm], FRESH)
  return (
    <>
      <Heading text="Contract violations" about="Senders of invalid messages, on all nodes, newest first." />
      <Of loaded={violations}>
        {(value) => (
          <Table
            columns={columns(realm)}
            rows={value}
            keyOf={({ uri, part, sender, mode }) => [uri, part, mode, sender].join(' ')}
            empty="There are no violations. Only URIs in the mode warn or enforce are validated."
          />
        )}
      </Of>
    </>
  )
}
