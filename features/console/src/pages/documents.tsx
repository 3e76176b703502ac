// One page for every kind of document that has no page of its own.
import { call } from '../api'
import { FRESH, useLoad } from '../load'
import { Act, Opener, Pause } from '../parts/change'
import { EditDocument } from '../parts/document'
import { Heading, Of, Section } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { plain } from '../text'

/** An item of `document.kinds`. */
interface Kind {
  name: string
  noun: string
  per_realm: boolean
  key: string
  pausable: boolean
  examples: string[]
}

/** An item of `KIND.status`. */
type Status = Record<string, unknown>

interface Place {
  kind: Kind
  /** The realm, for the procedures of a kind that realms have. */
  args: string[]
  onDone: () => void
}

const WITH_OWN_PAGE = ['api', 'bridge', 'consumer', 'kafka']

const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

/** Shows the documents of a realm, or those of the cluster if the realm is empty. */
export function Documents({ realm }: { realm: string }) {
  const kinds = useLoad(() => call<Kind[]>('document.kinds'), [])
  return (
    <>
      <Heading text={realm ? 'Documents' : 'Cluster documents'} />
      <Of loaded={kinds}>
        {(all) => {
          const here = all.filter((kind) => kind.per_realm === !!realm && !WITH_OWN_PAGE.includes(kind.name))
          return here.length ? (
            here.map((kind) => <OfKind key={kind.name} kind={kind} realm={realm} />)
          ) : (
            <p class="quiet">Every kind of document has its own page.</p>
          )
        }}
      </Of>
    </>
  )
}

function OfKind({ kind, realm }: { kind: Kind; realm: string }) {
  const args = realm ? [realm] : []
  const statuses = useLoad(() => call<Status[]>(`${kind.name}.status`, args), [realm], FRESH)
  const place = { kind, args, onDone: statuses.reload }
  return (
    <Section
      title={`${capital(kind.noun)}s`}
      actions={
        <Opener label={`Load ${kind.noun}`} does={`${kind.name}.load`}>
          {(close) => <Editor {...place} title={`Load ${kind.noun}`} close={close} />}
        </Opener>
      }
    >
      <Of loaded={statuses}>
        {(rows) => (
          <Table
            rows={rows}
            columns={columns(rows, place)}
            keyOf={(row) => String(row[kind.key])}
            empty={`There are no ${kind.noun}s.`}
          />
        )}
      </Of>
    </Section>
  )
}

function columns(rows: Status[], place: Place): Column<Status>[] {
  const keys = [...new Set(rows.flatMap(Object.keys))]
  return [
    ...keys.map((key, at) => ({
      title: capital(key.replaceAll('_', ' ')),
      isMinor: at > 0 && key !== 'problem',
      cell: (row: Status) => plain(row[key]),
    })),
    { title: 'Actions', isAct: true, cell: (row) => <Actions {...place} status={row} /> },
  ]
}

function Actions({ status, ...place }: Place & { status: Status }) {
  const { kind, onDone } = place
  const name = String(status[kind.key])
  const args = [...place.args, name]
  return (
    <>
      <Opener label="Edit" does={`${kind.name}.load`}>
        {(close) => <StoredEditor {...place} name={name} close={close} />}
      </Opener>
      {kind.pausable && (
        <Pause kind={kind.name} args={args} isPaused={status.paused === true} onDone={onDone}>
          <p>The {kind.noun} stops on all nodes until it is resumed.</p>
        </Pause>
      )}
      <Act
        label="Delete"
        does={`${kind.name}.delete`}
        args={args}
        title={`Delete the ${kind.noun} ${name}?`}
        isDanger
        before={{ [kind.key]: name }}
        onDone={onDone}
      />
    </>
  )
}

function StoredEditor({ name, close, ...place }: Place & { name: string; close: () => void }) {
  const stored = useLoad(() => call<object>(`${place.kind.name}.get`, [...place.args, name]), [name])
  return (
    <Of loaded={stored}>
      {(present) => <Editor {...place} title={`Edit ${name}`} present={present} close={close} />}
    </Of>
  )
}

function Editor({ kind, ...editing }: Place & { title: string; present?: object; close: () => void }) {
  return (
    <EditDocument
      {...editing}
      does={`${kind.name}.load`}
      nameKey={kind.key}
      example={kind.examples[0] ?? ''}
    />
  )
}
