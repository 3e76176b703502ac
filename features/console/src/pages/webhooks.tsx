import { call } from '../api'
import { textsOf, WEBHOOK_PREFIX } from '../integrations'
import { FRESH, useLoad } from '../load'
import type { Consumer } from '../model'
import { Pause } from '../parts/change'
import { Heading, Of } from '../parts/page'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { to } from '../route'
import { backlogColumns, ConsumerState } from './consumers'

interface Connector {
  name: string
  base_url?: string
  procedures?: { path?: string }[]
}

/** A webhook is a consumer and a connector with the same name. */
async function webhooksOf(realm: string): Promise<(Consumer & { url: string })[]> {
  const [consumers, connectors] = await Promise.all([
    call<Consumer[]>('consumer.list', [realm], { search: WEBHOOK_PREFIX }),
    call<Connector[]>('connector.list', [realm], { search: WEBHOOK_PREFIX }),
  ])
  return consumers.flatMap((consumer) => {
    const connector = connectors.find(({ name }) => name === consumer.name && name.startsWith(WEBHOOK_PREFIX))
    return connector
      ? [{ ...consumer, url: (connector.base_url ?? '') + (connector.procedures?.[0]?.path ?? '') }]
      : []
  })
}

export function Webhooks({ realm }: { realm: string }) {
  const webhooks = useLoad(() => webhooksOf(realm), [realm], FRESH)
  const { title, about } = textsOf('webhook')
  return (
    <>
      <Heading text={title} about={about} />
      <Of loaded={webhooks}>
        {(rows) => (
          <Table
            rows={rows}
            keyOf={({ name }) => name}
            empty="This realm has no webhooks."
            columns={[
              {
                title: 'Name',
                cell: ({ name }) => (
                  <a href={to('realms', realm, 'consumers', name)}>{name.slice(WEBHOOK_PREFIX.length)}</a>
                ),
              },
              { title: 'Topic', cell: ({ topic }) => <Uri of={topic} /> },
              {
                title: 'Endpoint',
                cell: ({ name, url, last_error }) => (
                  <>
                    <Uri of={url} href={to('realms', realm, 'documents', 'connector', name)} />
                    <div class="quiet words">{last_error}</div>
                  </>
                ),
              },
              { title: 'State', cell: (webhook) => <ConsumerState of={webhook} /> },
              ...backlogColumns(realm),
              {
                title: 'Actions',
                isAct: true,
                cell: ({ name, paused }) => (
                  <Pause kind="consumer" args={[realm, name]} isPaused={paused} onDone={webhooks.reload}>
                    <p>Undelivered events remain available as long as their history retains them.</p>
                  </Pause>
                ),
              },
            ]}
          />
        )}
      </Of>
      <p class="quiet">
        To add a webhook and get its signing key, run <code>starling webhook add</code>.
      </p>
    </>
  )
}
