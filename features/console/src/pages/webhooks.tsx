import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { present } from '../few'
import { textsOf, WEBHOOK_PREFIX } from '../integrations'
import { FRESH, LIVE, useLoad } from '../load'
import type { AddedWebhook, ConsumerView, WebhookAttempt } from '../model'
import { Act, Change, changed, Opener, only } from '../parts/change'
import { Choice, Text } from '../parts/fields'
import { Facts, Heading, Of, Problem, Remarks, Section, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { useMay } from '../rights'
import { go, to } from '../route'
import { count, moment } from '../text'
import {
  backlogColumns,
  ConsumerProblem,
  ConsumerState,
  DeadLetterCount,
  lastError,
  nextAttempt,
} from './consumers'
import { MATCHES, resource } from './grants'

/** A webhook is a consumer and a connector with the same `name`. Its own name is `webhook`. */
interface Webhook extends ConsumerView {
  webhook: string
  url: string
  isConnectorPaused: boolean
  /** Whether deliveries are signed with more than one key. */
  isRotating: boolean
}

async function webhooksOf(realm: string, search = WEBHOOK_PREFIX): Promise<Webhook[]> {
  const [consumers, connectors, statuses] = await Promise.all([
    call('consumer.list', [realm], { search }),
    call('connector.list', [realm], { search }),
    call('connector.status', [realm]),
  ])
  return consumers.flatMap((consumer) => {
    const connector = connectors.find(({ name }) => name === consumer.name && name.startsWith(WEBHOOK_PREFIX))
    if (!connector) {
      return []
    }
    const { base_url, procedures } = connector
    const isConnectorPaused = statuses.some(({ name, paused }) => name === consumer.name && paused)
    return {
      ...consumer,
      webhook: consumer.name.slice(WEBHOOK_PREFIX.length),
      url: typeof base_url === 'string' ? base_url : `secret:${(base_url as { secret: string }).secret}`,
      paused: consumer.paused || isConnectorPaused,
      isConnectorPaused,
      isRotating: (procedures[0]?.webhook?.keys.length ?? 0) > 1,
    }
  })
}

const findWebhook = async (realm: string, name: string) =>
  (await webhooksOf(realm, WEBHOOK_PREFIX + name)).find(({ webhook }) => webhook === name)

const NewKey = ({ name, keys: [newest] }: { name: string; keys: string[] }) =>
  newest && (
    <p class="note good" role="status">
      Give the receiver of {name} this signing key: <code>{newest}</code>
    </p>
  )

export function Webhooks({ realm }: { realm: string }) {
  const webhooks = useLoad(() => webhooksOf(realm), [realm], FRESH)
  const [added, setAdded] = useState<AddedWebhook>()
  const { title, about } = textsOf('webhook')
  return (
    <>
      <Heading text={title} about={about}>
        <Opener label="Add a webhook" does="webhook.add">
          {(close) => <Edit realm={realm} close={close} onDone={setAdded} />}
        </Opener>
      </Heading>
      {added && <NewKey name={added.name} keys={added.keys} />}
      <Of loaded={webhooks}>
        {(rows) => (
          <Table
            rows={rows}
            keyOf={({ name }) => name}
            empty="This realm has no webhooks."
            columns={[
              {
                title: 'Name',
                cell: ({ webhook }) => <a href={to('realms', realm, 'webhooks', webhook)}>{webhook}</a>,
              },
              { title: 'Topic', cell: ({ topic }) => <Uri of={topic} /> },
              {
                title: 'Endpoint',
                cell: (webhook) => (
                  <>
                    <Uri of={webhook.url} />
                    <div class="quiet words">{lastError(webhook)}</div>
                  </>
                ),
              },
              { title: 'State', cell: (webhook) => <ConsumerState of={webhook} /> },
              ...backlogColumns(realm),
              {
                title: 'Actions',
                isAct: true,
                cell: (webhook) => <PauseWebhook realm={realm} of={webhook} />,
              },
            ]}
          />
        )}
      </Of>
    </>
  )
}

/** A webhook that an operator has paused waits "until it is resumed". */
const hasPausedItself = ({ paused, isConnectorPaused, waits }: Webhook) =>
  paused && !isConnectorPaused && !!waits && !waits.startsWith('until ')

export function WebhookPage({ realm, name }: { realm: string; name: string }) {
  const webhook = useLoad(
    async () => present(await findWebhook(realm, name), `webhook “${name}”`),
    [realm, name],
    LIVE,
  )
  const mayRead = useMay('webhook.attempts')
  const [keys, setKeys] = useState<string[]>()
  return (
    <>
      <Heading text={name}>
        {webhook.value && <Acts realm={realm} of={webhook.value} onKeys={setKeys} />}
      </Heading>
      {keys && <NewKey name={name} keys={keys} />}
      <Of loaded={webhook}>
        {(value) => (
          <>
            {hasPausedItself(value) ? (
              <Problem
                state="failed"
                message={value.last_error ?? 'The endpoint responded with status 410.'}
                about="The endpoint has asked for no more events, so the webhook has paused itself."
              >
                <PauseWebhook realm={realm} of={value} />
              </Problem>
            ) : (
              <ConsumerProblem realm={realm} of={value} />
            )}
            <Remarks of={value.waits && !value.paused ? [value.waits] : []} />
            <Facts
              of={[
                ['State', <ConsumerState of={value} />],
                ['Topic', <Uri of={resource({ uri: value.topic, match: value.match })} />],
                [
                  'Endpoint',
                  <Uri of={value.url} href={to('realms', realm, 'documents', 'connector', value.name)} />,
                ],
                [
                  'Backlog',
                  <a href={to('realms', realm, 'consumers', value.name)}>{count(value.pending)}</a>,
                ],
                ['Next attempt', nextAttempt(value)],
                ['Dead letters', <DeadLetterCount realm={realm} of={value} />],
                ['Last error', lastError(value) ?? '–'],
              ]}
            />
            {mayRead && <Attempts realm={realm} name={name} />}
          </>
        )}
      </Of>
    </>
  )
}

const ATTEMPT_COLUMNS: Column<WebhookAttempt>[] = [
  { title: 'Time', isTight: true, cell: ({ time }) => moment(Date.parse(time)) },
  { title: 'Id', isMinor: true, cell: ({ id }) => <Uri of={id} /> },
  { title: 'Attempt', isNumber: true, cell: ({ attempt }) => attempt },
  {
    title: 'Status',
    isTight: true,
    cell: ({ status, error }) => <Tag state={error ? 'failed' : 'success'}>{status ?? 'no response'}</Tag>,
  },
  { title: 'Duration', isNumber: true, cell: ({ duration_ms }) => `${count(duration_ms)} ms` },
  {
    title: 'Response',
    isWide: true,
    cell: ({ status, response, error }) => <div class="words">{status ? response : error}</div>,
  },
]

function Attempts({ realm, name }: { realm: string; name: string }) {
  const attempts = useLoad(() => call('webhook.attempts', [realm, name]), [realm, name], LIVE)
  return (
    <Section title="Recent attempts" about="Each node remembers its last 20 attempts until it restarts.">
      <Of loaded={attempts}>
        {(rows) => <Table rows={rows} columns={ATTEMPT_COLUMNS} empty="There have been no attempts." />}
      </Of>
    </Section>
  )
}

interface Action {
  realm: string
  of: Webhook
}

function Acts({ onKeys, ...action }: Action & { onKeys: (keys?: string[]) => void }) {
  const { realm, of } = action
  return (
    <>
      <Act
        label="Send a test event"
        does="webhook.test"
        args={[realm, of.webhook]}
        title={`Send a test event to “${of.webhook}”?`}
        after={{ type: 'starling.webhook.test' }}
      >
        <p>The event is signed, and is not retried. Its result appears among the recent attempts.</p>
      </Act>
      <Opener label="Edit" does="webhook.add">
        {(close) => <Edit realm={realm} webhook={of} close={close} />}
      </Opener>
      <Opener label="Rotate the key" does="webhook.rotate">
        {(close) => (
          <Change
            title={`Add a signing key to “${of.webhook}”?`}
            verb="Rotate"
            difference={<p>Deliveries are signed with the old key too, until you finish the rotation.</p>}
            apply={() => ask('webhook.rotate', [realm, of.webhook])}
            onDone={onKeys}
            close={close}
          />
        )}
      </Opener>
      {of.isRotating && (
        <Act
          label="Finish the rotation"
          does="webhook.finish_rotation"
          args={[realm, of.webhook]}
          title={`Remove the old signing keys of “${of.webhook}”?`}
          isDanger
          before={{ 'signed with': 'all keys' }}
          after={{ 'signed with': 'the newest key' }}
        >
          <p>A receiver that does not have the newest key will refuse the deliveries.</p>
        </Act>
      )}
      <PauseWebhook {...action} />
      <Act
        label="Delete"
        does="webhook.remove"
        args={[realm, of.webhook]}
        title={`Delete the webhook “${of.webhook}”?`}
        isDanger
        before={{ topic: of.topic, url: of.url }}
        onDone={() => go(to('realms', realm, 'webhooks'))}
      >
        <p>Its generated signing keys are deleted too.</p>
      </Act>
    </>
  )
}

function PauseWebhook({ realm, of: { name, webhook, paused, isConnectorPaused } }: Action) {
  const label = paused ? 'Resume' : 'Pause'
  const does = `consumer.${label.toLowerCase()}`
  const apply = async () => {
    if (paused && isConnectorPaused) {
      await call('connector.resume', [realm, name])
    }
    return ask(does, [realm, name])
  }
  return (
    <Opener key={label} label={label} does={does}>
      {(close) => (
        <Change
          title={`${label} “${webhook}”?`}
          verb={label}
          before={{ paused }}
          after={{ paused: !paused }}
          apply={apply}
          close={close}
        >
          {!paused && <p>Undelivered events remain available as long as their history retains them.</p>}
        </Change>
      )}
    </Opener>
  )
}

/** Sends only the changed settings, because the node shows a URL without its path. */
function Edit({
  realm,
  webhook,
  close,
  onDone,
}: {
  realm: string
  webhook?: Webhook
  close: () => void
  onDone?: (result?: AddedWebhook) => void
}) {
  const [before] = useState<Record<string, string>>(
    webhook ? { topic: webhook.topic, match: webhook.match, key: webhook.key ?? '' } : {},
  )
  const [after, setAfter] = useState<Record<string, string>>({ match: 'exact', ...before })
  const field = (key: string) => ({
    value: after[key] ?? '',
    onInput: (text: string) => setAfter({ ...after, [key]: text }),
  })
  const name = webhook?.webhook ?? after.name ?? ''
  const apply = () => ask('webhook.add', [realm, { ...changed(before, after), name }], only(webhook?.webhook))
  return (
    <Change
      title={webhook ? `Edit “${webhook.webhook}”` : 'Add a webhook'}
      verb={webhook ? 'Save' : 'Add'}
      before={before}
      after={after}
      apply={apply}
      onDone={(result) => onDone?.(result)}
      close={close}
    >
      {!webhook && <Text label="Name" {...field('name')} />}
      <Text label="Topic" {...field('topic')} />
      <Choice label="Match" of={MATCHES} value={field('match').value} onChoose={field('match').onInput} />
      <Text
        label="URL"
        hint={webhook ? 'Leave it empty to keep the current URL.' : 'Or secret:NAME for a named secret.'}
        placeholder={webhook?.url ?? 'https://partner.example.com/hooks'}
        {...field('url')}
        isOptional={!!webhook}
      />
      <Text
        label="Key"
        hint="Events with different values, such as {{event.kwargs.customer}}, are sent concurrently."
        {...field('key')}
        isOptional
      />
    </Change>
  )
}
