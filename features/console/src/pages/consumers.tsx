import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { find, present } from '../few'
import { FRESH, LIVE, useLoad } from '../load'
import type { ConsumerView } from '../model'
import { Act, Change, changed, Opener, only, Pause } from '../parts/change'
import { Choice, Text, useDraft } from '../parts/fields'
import { ListPage } from '../parts/list'
import { Count, Facts, Heading, Of, Problem, Remarks, Section, Tag } from '../parts/page'
import type { Column } from '../parts/table'
import { Uri } from '../parts/uri'
import { useMay } from '../rights'
import { go, showing, to } from '../route'
import { count, counted, instant, plain, rate, when } from '../text'
import { MATCHES, resource } from './grants'

const STARTS = 'now, earliest, a publication id, or a time such as 2026-11-20T10:30:00Z.'

/** What a consumer says of how it goes; all else is what was set, where 0 stands for no bound. */
const TOLD = [
  'created_by',
  'protected',
  'paused',
  'node',
  'run_as',
  'run_as_role',
  'pending',
  'in_flight',
  'retrying',
  'next_attempt',
  'delayed',
  'dead_letters',
  'rate',
  'oldest_pending_seconds',
  'behind_since',
  'missed',
  'missed_by_cause',
  'skipped',
  'waits',
  'last_error',
  'last_error_at',
]

/** A retry schedule is a list or an object, and is edited as the string that the node also accepts. */
function textOf(value: unknown) {
  if (typeof value !== 'object' || value === null) {
    return value
  }
  const parts = Array.isArray(value) ? value : Object.entries(value).map((entry) => entry.join('='))
  return parts.join(', ')
}

const settingsOf = (consumer: ConsumerView): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(consumer)
      .filter(([key, value]) => !TOLD.includes(key) && value !== 0)
      .map(([key, value]) => [key, textOf(value)]),
  )

export function ConsumerState({
  of: { paused, waits, dead_letters, retrying, pending, delayed },
}: {
  of: ConsumerView
}) {
  if (paused || waits) {
    return <Tag state={paused ? 'paused' : 'blocked'} />
  }
  if (dead_letters || retrying) {
    return <Tag state={dead_letters ? 'dead letters' : 'retrying'} />
  }
  if (pending) {
    return <Tag state={pending > delayed ? 'processing' : 'delayed'} />
  }
  return <Tag state="caught up" />
}

const deadLettersOf = (realm: string, consumer: string) =>
  showing(to('realms', realm, 'dead-letters'), { consumer })

const behind = ({ behind_since }: ConsumerView) => (behind_since ? when(Date.parse(behind_since)) : '–')

export const nextAttempt = ({ next_attempt }: ConsumerView) => (next_attempt ? instant(next_attempt) : '–')

export const lastError = ({ last_error, last_error_at }: ConsumerView) =>
  last_error && last_error_at ? `${when(Date.parse(last_error_at))}: ${last_error}` : last_error

/** Ends the delay of a consumer's failed events, if it has any. */
function RetryNow({ realm, of }: { realm: string; of: ConsumerView }) {
  return (
    of.next_attempt && (
      <Act
        label="Retry now"
        does="consumer.retry"
        args={[realm, of.name]}
        title={`Retry ${counted(of.retrying, 'failed event')} now?`}
        before={{ 'next attempt': nextAttempt(of) }}
        after={{ 'next attempt': 'now' }}
      />
    )
  )
}

/** The last error of a consumer that has failed events, and their repair. */
export function ConsumerProblem({ realm, of }: { realm: string; of: ConsumerView }) {
  const { name, dead_letters, retrying, next_attempt, last_error } = of
  const mayReplay = useMay('consumer.dead_letter.replay')
  if (!dead_letters && !retrying && !next_attempt) {
    return null
  }
  const counts = [
    retrying && `${counted(retrying, 'event')} will be retried.`,
    dead_letters && `${counted(dead_letters, 'dead letter')} can be replayed.`,
  ]
  return (
    <Problem
      state={dead_letters ? 'failed' : 'retrying'}
      message={last_error ?? 'Events have failed.'}
      about={counts.filter(Boolean).join(' ')}
    >
      <RetryNow realm={realm} of={of} />
      {dead_letters > 0 && mayReplay && (
        <a class="button" href={deadLettersOf(realm, name)}>
          Review and replay
        </a>
      )}
    </Problem>
  )
}

/** The backlog, rate and dead letters of a consumer. */
export const backlogColumns = (realm: string): Column<ConsumerView>[] => [
  { title: 'Backlog', sort: 'pending', isNumber: true, cell: ({ pending }) => count(pending) },
  { title: 'Per second', sort: 'rate', isNumber: true, cell: (consumer) => rate(consumer.rate) },
  {
    title: 'Dead letters',
    sort: 'dead_letters',
    isNumber: true,
    cell: (consumer) => <DeadLetterCount realm={realm} of={consumer} />,
  },
]

export function DeadLetterCount({ realm, of: { name, dead_letters } }: { realm: string; of: ConsumerView }) {
  const mayRead = useMay('consumer.dead_letter.replay')
  return <Count of={dead_letters} state="failed" href={mayRead ? deadLettersOf(realm, name) : undefined} />
}

export function Consumers({ realm }: { realm: string }) {
  return (
    <ListPage
      title="Consumers"
      about="A durable consumer calls a procedure with each event of a durable history, and retries failed calls."
      adder={
        <Opener label="Add a consumer" does="consumer.create">
          {(close) => <Edit realm={realm} close={close} />}
        </Opener>
      }
      of="consumers"
      seconds={FRESH}
      columns={[
        {
          title: 'Name',
          sort: 'name',
          cell: ({ name }: ConsumerView) => <a href={to('realms', realm, 'consumers', name)}>{name}</a>,
        },
        { title: 'Topic', sort: 'topic', cell: ({ topic }) => <Uri of={topic} /> },
        {
          title: 'Procedure',
          sort: 'procedure',
          isMinor: true,
          cell: ({ procedure }) => <Uri of={procedure} />,
        },
        { title: 'State', sort: 'waits', cell: (consumer) => <ConsumerState of={consumer} /> },
        ...backlogColumns(realm),
        { title: 'Behind since', sort: 'behind_since', isMinor: true, cell: behind },
      ]}
      load={(part) => call('consumer.list', [realm], { ...part })}
      name={(consumer) => consumer.name}
      empty="This realm has no consumers."
    />
  )
}

export function ConsumerPage({ realm, name }: { realm: string; name: string }) {
  const consumer = useLoad(
    async () =>
      present(await find<ConsumerView>('consumer.list', [realm], 'name', name), `consumer “${name}”`),
    [realm, name],
    LIVE,
  )
  return (
    <>
      <Heading text={name}>{consumer.value && <Acts realm={realm} consumer={consumer.value} />}</Heading>
      <Of loaded={consumer}>
        {(value) => (
          <>
            <ConsumerProblem realm={realm} of={value} />
            <Remarks of={value.waits ? [value.waits.replace(/^until /, 'It waits until ')] : []} />
            <Facts
              of={[
                ['State', <ConsumerState of={value} />],
                ['Backlog', count(value.pending)],
                ['In flight', count(value.in_flight)],
                ['Next attempt', nextAttempt(value)],
                ['Dead letters', <DeadLetterCount realm={realm} of={value} />],
                ['Events per second', rate(value.rate)],
                ['Behind since', behind(value)],
                ['Missed events', <Count of={value.missed} state="lost" />],
                ['Skipped by receiver lists', count(value.skipped)],
                ['Node', plain(value.node)],
                ['Created by', value.created_by],
                ['Last error', lastError(value) ?? undefined],
              ]}
            />
            <Section title="Settings">
              <Facts
                of={[
                  ['Topic', <Uri of={resource({ uri: value.topic, match: value.match })} />],
                  [
                    'Procedure',
                    <Uri
                      of={value.procedure}
                      href={showing(to('realms', realm, 'registrations'), { search: value.procedure })}
                    />,
                  ],
                  ['Start', value.start],
                  ...OPTIONS.map(({ key, label }): [string, string] => [
                    label,
                    plain(settingsOf(value)[key]),
                  ]),
                ]}
              />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

function Acts({ realm, consumer }: { realm: string; consumer: ConsumerView }) {
  const { name, topic, procedure } = consumer
  return (
    <>
      <Opener label="Edit" does="consumer.create">
        {(close) => <Edit realm={realm} consumer={consumer} close={close} />}
      </Opener>
      <Opener label="Seek" does="consumer.seek">
        {(close) => <Seek realm={realm} consumer={consumer} close={close} />}
      </Opener>
      <Pause kind="consumer" args={[realm, name]} isPaused={consumer.paused}>
        <p>Pending events remain available as long as their history retains them.</p>
      </Pause>
      <Act
        label="Delete"
        does="consumer.delete"
        args={[realm, name]}
        title={`Delete the consumer “${name}”?`}
        isDanger
        before={{ name, topic, procedure }}
        onDone={() => go(to('realms', realm, 'consumers'))}
      >
        <p>Its position is deleted. The events stay in their history.</p>
      </Act>
    </>
  )
}

interface Dialog {
  realm: string
  close: () => void
}

function Seek({ realm, consumer, close }: Dialog & { consumer: ConsumerView }) {
  const [start, setStart] = useState('')
  return (
    <Change
      title={`Seek “${consumer.name}”`}
      verb="Seek"
      before={start ? { 'next event': consumer.behind_since ?? 'the next published event' } : {}}
      after={{ 'next event': start }}
      apply={(force) => ask('consumer.seek', [realm, consumer.name, start], force)}
      close={close}
    >
      <p>
        Events from this position are processed, even if they were processed before. Earlier events are
        skipped.
      </p>
      <Text label="Continue from" hint={STARTS} value={start} onInput={setStart} />
    </Change>
  )
}

/** The settings that may be left empty. */
const OPTIONS = [
  {
    key: 'key',
    label: 'Key',
    hint: 'Events with the same value, such as {{event.kwargs.customer}}, keep their order.',
  },
  { key: 'window', label: 'Events in flight' },
  { key: 'timeout', label: 'Call timeout', hint: 'Such as 30s.' },
  { key: 'attempts', label: 'Attempts' },
  { key: 'backoff', label: 'Delays between attempts', hint: 'Such as 1s, 1m, 1h.' },
  { key: 'delay', label: 'Delay of each event', hint: 'Such as 10m.' },
  { key: 'not_before', label: 'Not before', hint: 'A time in the event, such as {{event.kwargs.due}}.' },
  { key: 'dead_letter', label: 'Dead-letter topic' },
  { key: 'details_arg', label: 'Keyword for details' },
]

/** Adds a consumer, or edits one, which goes on where it is. */
function Edit({ realm, consumer, close }: Dialog & { consumer?: ConsumerView }) {
  const [before] = useState<Record<string, unknown>>(consumer ? settingsOf(consumer) : {})
  const [after, field] = useDraft({ match: 'exact', ...before })
  const changes = { ...changed(before, after), name: after.name }
  return (
    <Change
      title={consumer ? `Edit “${consumer.name}”` : 'Add a consumer'}
      verb={consumer ? 'Save' : 'Add'}
      before={before}
      after={after}
      apply={(force) => ask('consumer.create', [realm, changes], { ...only(consumer?.name), ...force })}
      close={close}
    >
      {!consumer && <Text label="Name" {...field('name')} />}
      <Text label="Topic" {...field('topic')} />
      <Choice label="Match" of={MATCHES} value={field('match').value} onChoose={field('match').onInput} />
      <Text label="Procedure" {...field('procedure')} />
      {!consumer && <Text label="Start" hint={STARTS} placeholder="now" {...field('start')} isOptional />}
      <details>
        <summary>Order, time and failures</summary>
        {OPTIONS.map(({ key, ...texts }) => (
          <Text key={key} {...texts} {...field(key)} isOptional />
        ))}
      </details>
    </Change>
  )
}
