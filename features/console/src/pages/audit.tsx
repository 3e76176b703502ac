import { call } from '../api'
import type { AuditEntry } from '../model'
import { List } from '../parts/list'
import { Facts, Heading, Tag } from '../parts/page'
import { Json } from '../parts/payload'
import type { Column } from '../parts/table'
import { Uri } from '../parts/uri'
import { instant, plain, when } from '../text'

export function AuditLog() {
  return (
    <>
      <Heading
        text="Audit log"
        about="Changes, payload reads and actions in a user's name, from all nodes, newest first."
      />
      <List
        of="entries"
        columns={COLUMNS}
        load={({ search, limit, after }) => call('audit.read', [], { search, limit, before: after })}
        name={({ time }) => time}
        detail={detail}
        empty="The audit log is empty."
      />
    </>
  )
}

const COLUMNS: Column<AuditEntry>[] = [
  { title: 'Time', isTight: true, cell: ({ time }) => when(Date.parse(time)) },
  { title: 'User', cell: ({ who }) => <span class="words">{who?.name ?? who?.authid ?? '–'}</span> },
  {
    title: 'Action',
    cell: ({ procedure = 'old files removed', number, error, after }) => (
      <>
        <Uri of={procedure.replace(/^starling\./, '')} /> {number && `× ${number}`}{' '}
        {!!(error ?? after?.error) && <Tag state="error">{plain(error ?? after?.error)}</Tag>}
      </>
    ),
  },
  {
    title: 'Object',
    cell: ({ object, procedure, after }) => (
      <>
        {object ? <Uri of={object} /> : '–'}{' '}
        {procedure?.includes('.try.') && after && <span class="quiet words">as {plain(after.user)}</span>}
      </>
    ),
  },
  { title: 'Realm', isMinor: true, cell: ({ realm }) => realm && <Uri of={realm} /> },
  { title: 'Node', isMinor: true, cell: ({ node }) => node },
]

const detail = ({ time, seq, node, who, arguments: given = {}, before, after, omitted }: AuditEntry) => (
  <>
    <Facts
      of={[
        ['Time', instant(time)],
        ['Entry', `${seq} on node ${node}`],
        ['Authid', who?.name && who.authid],
        ["User's realm", who?.realm],
        ['Address', who && plain(who.address)],
        ['Login', who?.authmethod],
        ['Not shown', omitted],
      ]}
    />
    {Object.keys(given).length > 0 && <Json title="Arguments" of={given} />}
    {(before || after) && (
      <div class="payloads">
        {before && <Json title="Before" of={before} />}
        {after && <Json title="After" of={after} />}
      </div>
    )}
  </>
)
