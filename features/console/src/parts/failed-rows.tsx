// The rows that a PostgreSQL outbox has set aside, and their repair.
import { useState } from 'preact/hooks'
import { ask } from '../api'
import { FRESH, LIVE } from '../load'
import { useMay } from '../rights'
import { Change, Opener } from './change'
import { Of, Section } from './page'
import { Pager, usePages } from './pager'
import { Table } from './table'
import { Uri } from './uri'

interface Outbox {
  name: string
  /** The number of failed rows; undefined while the table is not counted. */
  total: number | undefined
}

let latest: Promise<unknown> = Promise.resolve()

/** A node refuses a realm's second request to its database while the first one runs. */
function inTurn<T>(request: () => Promise<T>): Promise<T> {
  const answer = latest.then(request, request)
  latest = answer
  return answer
}

export function FailedRows(outbox: Outbox) {
  return useMay('postgres.failed') && outbox.total !== 0 && <Rows {...outbox} />
}

function Rows({ name, total }: Outbox) {
  // A retried row can fail again before the total changes.
  const [retries, setRetries] = useState(0)
  const rows = usePages(
    async (after) => {
      const { value, next } = await inTurn(() => ask('postgres.failed', [name], { after, paged: true }))
      return { content: value, next }
    },
    [name],
    { seconds: retries ? LIVE : FRESH, version: `${total} ${retries}` },
  )
  const onDone = () => setRetries(retries + 1)
  return (
    <Section
      title="Failed rows"
      about="Correct a row or the cause of its error, and retry it. To discard a row, delete it with SQL."
      actions={!!rows.value?.content.length && <Retry name={name} onDone={onDone} />}
    >
      <Of loaded={rows}>
        {({ content }) => (
          <>
            <Table
              rows={content}
              keyOf={(row) => row.id}
              empty="The table has no failed rows."
              columns={[
                { title: 'Id', isTight: true, cell: (row) => row.id },
                { title: 'Action', isTight: true, cell: (row) => row.action },
                { title: 'Topic', cell: (row) => <Uri of={row.topic} /> },
                { title: 'Error', cell: (row) => <span class="words">{row.error}</span> },
                {
                  title: 'Retry',
                  isAct: true,
                  cell: (row) => <Retry name={name} id={row.id} onDone={onDone} />,
                },
              ]}
            />
            <div class="tools">
              <Pager of={rows} />
            </div>
          </>
        )}
      </Of>
    </Section>
  )
}

function Retry({ name, id, onDone }: { name: string; id?: number; onDone: () => void }) {
  const label = id === undefined ? 'Retry all' : 'Retry'
  return (
    <Opener label={label} does="postgres.retry">
      {(close) => (
        <Change
          title={id === undefined ? `Retry all failed rows of “${name}”?` : `Retry row ${id}?`}
          verb={label}
          difference={<p>A retried row arrives after the rows that have overtaken it.</p>}
          apply={() => inTurn(() => ask('postgres.retry', [name], { id }))}
          onDone={onDone}
          close={close}
        />
      )}
    </Opener>
  )
}
