import { useState } from 'preact/hooks'
import { ask, call, Refusal } from '../api'
import { LIVE, useLoad } from '../load'
import type { ConsumerView, DeadLetter, EventPage, Payload } from '../model'
import { Change, Opener } from '../parts/change'
import { contains } from '../parts/events'
import { Choice, Text, Time } from '../parts/fields'
import { Count, Facts, Heading, Of } from '../parts/page'
import { Pager, usePages } from '../parts/pager'
import { PayloadViewer, Preview } from '../parts/payload'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { to, useNoted } from '../route'
import { count, counted, instant, rate, when } from '../text'
import { ConsumerState } from './consumers'

/** The node lists this in place of a large payload. */
const TOO_LARGE = /^\(larger than /

const GONE = { omitted: 'the dead letter was not found' }

export function DeadLetters({ realm }: { realm: string }) {
  const consumers = useLoad(() => call('consumer.list', [realm]), [realm], LIVE)
  const [chosen, choose] = useNoted('consumer')
  const all = consumers.value?.filter(({ dead_letter }) => dead_letter) ?? []
  const consumer = chosen
    ? all.find(({ name }) => name === chosen)
    : (all.find((it) => it.dead_letters) ?? all[0])
  if (consumer && !chosen) {
    choose(consumer.name)
  }
  return (
    <>
      <Heading
        text="Dead letters"
        about="Events that a consumer has given up on. Replay them once the cause is fixed."
      >
        {all.length > 0 && (
          <Choice
            label="Consumer"
            of={all.map(({ name, dead_letters }): [string, string] => [
              name,
              `${name} (${count(dead_letters)})`,
            ])}
            value={chosen}
            onChoose={choose}
          />
        )}
      </Heading>
      <Of loaded={consumers}>
        {() =>
          consumer ? (
            <Letters key={consumer.name} realm={realm} consumer={consumer} />
          ) : (
            <p class="empty">
              No consumer {chosen && `named “${chosen}” `}has a dead-letter topic. Set one under{' '}
              <a href={to('realms', realm, 'consumers')}>Consumers</a>.
            </p>
          )
        }
      </Of>
    </>
  )
}

interface Source {
  realm: string
  consumer: ConsumerView
}

function Letters({ realm, consumer }: Source) {
  const [since, setSince] = useNoted('since')
  const [until, setUntil] = useNoted('until')
  const [text, setText] = useNoted('contains')
  const [outcome, setOutcome] = useState('')
  const letters = usePages(
    async (after) => {
      // The list's only warning says that more pages follow.
      const { value, next } = await ask('consumer.dead_letter.list', [realm, consumer.name], {
        since,
        until,
        after,
        paged: true,
      })
      return { content: value, next }
    },
    [since, until],
    { name: `${consumer.name}.page`, version: `${consumer.dead_letters} ${consumer.pending === 0}` },
  )
  const isRange = !!(since || until)
  const matches = (letter: DeadLetter) =>
    contains(letter, text) || `${letter.error} ${letter.message}`.toLowerCase().includes(text.toLowerCase())
  return (
    <>
      <Facts
        of={[
          ['Consumer', <a href={to('realms', realm, 'consumers', consumer.name)}>{consumer.name}</a>],
          ['State', <ConsumerState of={consumer} />],
          ['Dead letters', <Count of={consumer.dead_letters} state="failed" />],
          ['Backlog', count(consumer.pending)],
          ['Events per second', rate(consumer.rate)],
        ]}
      />
      <div class="tools">
        <Time label="Failed since" value={since} onInput={setSince} />
        <Time label="Failed before" value={until} onInput={setUntil} />
        <Text label="Filter this page" value={text} onInput={setText} isOptional />
        {/* The node cannot select by text, so these would affect dead letters that are not shown. */}
        {!text && !!letters.value?.content.length && (
          <Repair
            realm={realm}
            consumer={consumer}
            suffix={isRange ? ' these' : ' all'}
            what={isRange ? 'all dead letters of this period' : `all dead letters of “${consumer.name}”`}
            selection={isRange ? { since, until } : { all: true }}
            onDone={setOutcome}
          />
        )}
      </div>
      {outcome && (
        <p class="note good" role="status">
          {outcome}
        </p>
      )}
      <Of loaded={letters}>
        {({ content }) => (
          <>
            <Table
              rows={content.filter(matches)}
              keyOf={(letter) => letter.dead_letter_publication}
              empty={text || isRange ? 'No dead letters match.' : `“${consumer.name}” has no dead letters.`}
              detail={(letter) => <Detail realm={realm} consumer={consumer} letter={letter} />}
              columns={[
                { title: 'Failed', isTight: true, cell: ({ failed_at }) => when(Date.parse(failed_at)) },
                {
                  title: 'Error',
                  cell: ({ error, message }) => (
                    <>
                      <div class="words">{message?.replace(`${error}: `, '')}</div>
                      <div class="quiet">
                        <Uri of={error} />
                      </div>
                    </>
                  ),
                },
                {
                  title: 'Payload',
                  isWide: true,
                  cell: (letter) =>
                    isLarge(letter) ? (
                      <span class="quiet">Large; expand the row to read it.</span>
                    ) : (
                      <Preview of={letter} />
                    ),
                },
                {
                  title: 'Actions',
                  isAct: true,
                  cell: ({ publication }) => (
                    <Repair
                      realm={realm}
                      consumer={consumer}
                      suffix=""
                      what={`publication ${publication}`}
                      selection={{ publication }}
                      onDone={setOutcome}
                    />
                  ),
                },
              ]}
            />
            <div class="tools">
              <Pager of={letters} />
            </div>
          </>
        )}
      </Of>
    </>
  )
}

const isLarge = ({ args }: DeadLetter) =>
  args?.length === 1 && typeof args[0] === 'string' && TOO_LARGE.test(args[0])

function Detail({ letter, ...source }: Source & { letter: DeadLetter }) {
  return (
    <>
      <Facts
        of={[
          ['Topic', <Uri of={letter.topic} />],
          ['Published', instant(letter.time)],
          ['Attempts', letter.attempt],
          ['Publication', letter.publication],
          ['Deduplication id', letter.x_id ?? undefined],
        ]}
      />
      {isLarge(letter) ? <LargePayload {...source} letter={letter} /> : <PayloadViewer of={letter} />}
    </>
  )
}

/** Finds a dead letter's payload in its history, among the events of the same millisecond. */
async function storedPayload({ realm, consumer }: Source, letter: DeadLetter): Promise<Payload> {
  const failed = Date.parse(letter.failed_at)
  let after = new Date(failed - 1).toISOString()
  for (;;) {
    const page: EventPage = await call('history.read', [realm, consumer.dead_letter], { after, limit: 20 })
    const event = page.events.find(({ publication }) => publication === letter.dead_letter_publication)
    if (event) {
      const { dead_letter: _, ...kwargs } = event.kwargs ?? {}
      return { ...event, kwargs }
    }
    if (!page.more || page.events.some(({ time }) => Date.parse(time) > failed)) {
      return GONE
    }
    after = page.position
  }
}

/** This searches all dead letters, but needs no permission to read histories. */
async function listedPayload({ realm, consumer }: Source, letter: DeadLetter): Promise<Payload> {
  const [found] = await call('consumer.dead_letter.list', [realm, consumer.name], {
    publication: letter.dead_letter_publication,
  })
  return found ?? GONE
}

function LargePayload({ letter, ...source }: Source & { letter: DeadLetter }) {
  const loaded = useLoad(
    () =>
      storedPayload(source, letter).catch((failure) =>
        failure instanceof Refusal && failure.status === 403
          ? listedPayload(source, letter)
          : Promise.reject(failure),
      ),
    [letter.dead_letter_publication],
  )
  return <Of loaded={loaded}>{(payload) => <PayloadViewer of={payload} />}</Of>
}

const REPAIRS = [
  {
    verb: 'Replay',
    done: 'replayed',
    effect: 'The consumer retries each event. If it fails again, it becomes a dead letter again.',
  },
  {
    verb: 'Discard',
    done: 'discarded',
    effect: 'The consumer will never process these events. This cannot be undone.',
  },
]

function Repair({
  realm,
  consumer,
  suffix,
  what,
  selection,
  onDone,
}: Source & {
  suffix: string
  what: string
  selection: Record<string, unknown>
  onDone: (outcome: string) => void
}) {
  return REPAIRS.map(({ verb, done, effect }) => {
    const does = `consumer.dead_letter.${verb.toLowerCase()}`
    const isDanger = verb === 'Discard'
    return (
      <Opener key={verb} label={verb + suffix} does={does} isDanger={isDanger}>
        {(close) => (
          <Change
            title={`${verb} ${what}?`}
            verb={verb}
            isDanger={isDanger}
            difference={<p>{effect}</p>}
            apply={() => ask<Record<string, number>>(does, [realm, consumer.name], selection)}
            onDone={(result) => onDone(`${counted(result?.[done] ?? 0, 'dead letter')} ${done}.`)}
            close={close}
          />
        )}
      </Opener>
    )
  })
}
