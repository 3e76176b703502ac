// The pages of every kind of document that has none of its own: a status table, and one document.
import type { ComponentChildren } from 'preact'
import { call } from '../api'
import { present } from '../few'
import { textsOf } from '../integrations'
import { isObject } from '../json'
import { FRESH, LIVE, useLoad } from '../load'
import type { DocumentKind } from '../model'
import { Act, Opener, Pause } from '../parts/change'
import { Document, EditDocument, type Edited } from '../parts/document'
import { FailedRows } from '../parts/failed-rows'
import { type Labels, LabelTable } from '../parts/labels'
import { Count, Facts, Heading, Of, Remarks, Section, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { go, showing, to, useNoted } from '../route'
import { capital, counted, labelOf, plain, rate } from '../text'
import { EditSchema } from './graphql'

/** An item of `KIND.status`, or a document. */
type Fields = Record<string, unknown>

interface Place {
  kind: DocumentKind
  /** The realm, for the procedures of a kind that belongs to realms. */
  args: string[]
  /** The segments of the address of the kind's page. */
  path: string[]
}

/** The table has room for this many of a status's fields. The document's page shows all. */
const COLUMNS_MAX = 6

const PROBLEMS = ['problem', 'error', 'last_error']
/** These repeat `pending` and `lost`. */
const SYNONYMS = ['waiting', 'dropped']
const PREFERRED = ['pending', 'rate']

/** The sections that list and repair the failures of a kind's document. */
const REPAIRS = new Map([['postgres', FailedRows]])

const failedRows = ({ failed }: Fields) => (typeof failed === 'number' ? failed : undefined)

function State({ of: status }: { of: Fields }) {
  const { state, paused, problem, error } = status
  // Without a state from the node, nothing shows that the document works.
  const text = String(state ?? (paused ? 'paused' : problem ? 'blocked' : error ? 'error' : 'loaded'))
  const failed = failedRows(status)
  return failed ? (
    <>
      <Tag state={text} /> <Tag state="failed">{counted(failed, 'failed row')}</Tag>
    </>
  ) : (
    <Tag state={text} />
  )
}

function shown(status: Fields, key: string): ComponentChildren {
  const value = status[key]
  if (typeof value === 'number' && Number.isInteger(value)) {
    return <Count of={value} state={key} />
  }
  if (isObject(value)) {
    return plain(Object.entries(value).map(([name, each]) => `${labelOf(name)}: ${plain(each)}`))
  }
  if (typeof value === 'boolean') {
    return value ? 'yes' : 'no'
  }
  return typeof value === 'number' ? rate(value) : plain(value)
}

const factsOf = (kind: DocumentKind, status: Fields) =>
  Object.keys(status).filter(
    (key) => ![kind.key, 'state', 'paused', 'labels', ...SYNONYMS, ...PROBLEMS].includes(key),
  )

/** `name` is the kind's, and `below` names one of its documents. */
export function KindPage({ realm, name, below }: { realm: string; name: string; below: string | undefined }) {
  const kind = useLoad(
    async () =>
      present(
        (await call('document.kinds')).find((each) => each.name === name),
        `integration “${name}”`,
      ),
    [name],
  )
  const args = realm ? [realm] : []
  const path = [...(realm ? ['realms', realm] : []), 'documents', name]
  return (
    <Of loaded={kind}>
      {(value) =>
        below === undefined ? (
          <All kind={value} args={args} path={path} />
        ) : (
          <One kind={value} args={args} path={path} name={below} />
        )
      }
    </Of>
  )
}

function All(place: Place) {
  const { kind, args } = place
  const statuses = useLoad(() => call<Fields[]>(`${kind.name}.status`, args), [], FRESH)
  const { title, about } = textsOf(kind.name, kind.noun)
  return (
    <>
      <Heading text={title} about={about}>
        <Edit {...place} />
      </Heading>
      <Of loaded={statuses}>
        {(rows) => (
          <Table
            rows={rows}
            columns={columns(rows, place)}
            keyOf={(row) => `${row[kind.key]} ${row.match}`}
            empty={`There are no ${kind.noun.replace(/y$/, 'ie').replace(/x$/, 'xe')}s.`}
          />
        )}
      </Of>
    </>
  )
}

function columns(rows: Fields[], { kind, path }: Place): Column<Fields>[] {
  const all = [...new Set(rows.flatMap((row) => factsOf(kind, row)))].filter((key) =>
    rows.every((row) => !isObject(row[key]) && typeof row[key] !== 'boolean'),
  )
  const preferred = PREFERRED.filter((key) => all.includes(key))
  const keys = [
    ...all.filter((key) => !preferred.includes(key)).slice(0, COLUMNS_MAX - preferred.length),
    ...preferred,
  ]
  return [
    {
      title: labelOf(kind.key),
      cell: (row) => (
        <Uri
          of={String(row[kind.key])}
          href={showing(to(...path, String(row[kind.key])), { match: String(row.match ?? '') })}
        />
      ),
    },
    {
      title: 'State',
      cell: (row) => (
        <>
          <State of={row} />
          {!!(row.problem ?? row.error) && <div class="quiet words">{plain(row.problem ?? row.error)}</div>}
        </>
      ),
    },
    ...keys.map((key) => ({
      title: labelOf(key),
      isNumber: rows.some((row) => typeof row[key] === 'number'),
      cell: (row: Fields) => shown(row, key),
    })),
  ]
}

/** An exact and a prefix rule can share a name. Observers can list documents, but cannot call `get`. */
const documentsOf = ({ kind, args }: Place, name: string) =>
  call<Fields[]>(`${kind.name}.list`, args, { name })

function One({ name, ...place }: Place & { name: string }) {
  const { kind, args, path } = place
  const [match] = useNoted('match')
  const isMeant = (each: Fields) => !match || (each.match ?? match) === match
  const documents = useLoad(() => documentsOf(place, name), [name], FRESH)
  const document = documents.value?.find(isMeant)
  const all = documents.value ?? []
  const find = async () => (await documentsOf(place, name)).find(isMeant)
  const status = useLoad(
    async () =>
      present(
        (await call<Fields[]>(`${kind.name}.status`, args)).find(
          (row) => row[kind.key] === name && isMeant(row),
        ),
        `${kind.noun} “${name}”`,
      ),
    [name],
    LIVE,
  )
  const Repair = REPAIRS.get(kind.name)
  // A deleted call policy has a status as long as calls wait under it.
  const stored = status.value?.state === 'deleted' ? undefined : status.value
  return (
    <>
      <Heading text={name}>
        {document && <Edit {...place} edited={{ name, document, find }} />}
        {stored && kind.pausable && (
          <Pause kind={kind.name} args={[...args, name]} isPaused={stored.paused === true}>
            <p>The {kind.noun} stops on all nodes until it is resumed.</p>
          </Pause>
        )}
        {stored && (
          <Act
            label="Delete"
            does={`${kind.name}.delete`}
            args={[...args, name]}
            title={`Delete the ${kind.noun} “${name}”?`}
            isDanger
            before={{ [kind.key]: name }}
            onDone={() => go(to(...path))}
          >
            {all.length > 1 && (
              <>
                <p>This deletes {counted(all.length, kind.noun)}, which have the same name.</p>
                <Document of={all} />
              </>
            )}
          </Act>
        )}
      </Heading>
      <Of loaded={status}>
        {(row) => (
          <>
            <Remarks
              of={PROBLEMS.filter((key) => row[key]).map((key) => `${labelOf(key)}: ${plain(row[key])}`)}
            />
            {Repair && (!row.problem || !!failedRows(row)) && <Repair name={name} total={failedRows(row)} />}
            <Facts
              of={[
                ['State', <State of={row} />],
                ...factsOf(kind, row).map((key): [string, ComponentChildren] => [
                  labelOf(key),
                  shown(row, key),
                ]),
              ]}
            />
            {isObject(row.labels) && <LabelTable labels={row.labels as Labels} />}
          </>
        )}
      </Of>
      <Of loaded={documents}>
        {() =>
          document && (
            <Section title={capital(kind.noun)}>
              {kind.name === 'graphql' ? (
                <pre class="document">{String(document.schema)}</pre>
              ) : (
                <Document of={document} />
              )}
            </Section>
          )
        }
      </Of>
    </>
  )
}

function Edit({ kind, args, edited }: Place & { edited?: Edited<Fields> }) {
  const title = edited
    ? `Edit “${edited.name}”`
    : `Add ${/^[aeiou]/i.test(kind.noun) ? 'an' : 'a'} ${kind.noun}`
  const does = `${kind.name}.load`
  return (
    <Opener label={edited ? 'Edit' : title} does={does}>
      {(close) => {
        const dialog = { title, args, edited, close }
        return kind.name === 'graphql' ? (
          <EditSchema {...dialog} />
        ) : (
          <EditDocument {...dialog} does={does} example={kind.examples[0] ?? ''} />
        )
      }}
    </Opener>
  )
}
