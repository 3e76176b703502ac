import { useState } from 'preact/hooks'
import { call } from '../api'
import { useLoad } from '../load'
import type { History } from '../model'
import { contains, EventTable } from '../parts/events'
import { Text, Time } from '../parts/fields'
import { usePause } from '../parts/list'
import { Of, Remarks } from '../parts/page'
import { useNoted } from '../route'
import { count, counted } from '../text'

const ROWS = 100

/** Browses a durable history. It does not poll, because each read is recorded in the audit log. */
export function StoredEvents({ realm, history }: { realm: string; history: History }) {
  const [topic, setTopic] = useNoted('topic')
  const [since, setSince] = useNoted('since')
  const [text, setText] = useNoted('contains')
  const [positions, setPositions] = useState<string[]>([])
  const exact = usePause(topic)
  const after = positions.at(-1) ?? since
  const page = useLoad(
    () =>
      call('history.read', [realm, exact || history.uri], {
        match: exact ? 'exact' : history.match,
        limit: ROWS,
        ...(after ? { after } : { last: ROWS }),
      }),
    [realm, history.uri, exact, after],
  )
  const fromStart = (set: (value: string) => void) => (value: string) => {
    setPositions([])
    set(value)
  }
  return (
    <>
      <div class="tools">
        {history.match !== 'exact' && (
          <Text label="Only this topic" value={topic} onInput={fromStart(setTopic)} isOptional />
        )}
        <Time label="From" value={since === 'earliest' ? '' : since} onInput={fromStart(setSince)} />
        <Text label="Filter this page" value={text} onInput={setText} isOptional />
        <button type="button" onClick={() => fromStart(setSince)('earliest')}>
          Oldest
        </button>
        <button type="button" onClick={() => (after ? fromStart(setSince)('') : page.reload())}>
          Latest
        </button>
      </div>
      <Of loaded={page}>
        {({ events, position, more, missed }) => {
          const found = events.filter((event) => contains(event, text))
          return (
            <>
              <Remarks
                of={
                  missed && positions.length
                    ? [`${counted(missed, 'event')} expired before this page was read`]
                    : []
                }
              />
              <EventTable events={after ? found : found.toReversed()} empty="No events match." />
              <div class="tools" role="status">
                <span class="quiet">
                  {text && `${count(found.length)} of `}
                  {counted(events.length, 'event')}, {after ? 'oldest' : 'newest'} first
                </span>
                {positions.length > 0 && (
                  <button type="button" onClick={() => setPositions(positions.slice(0, -1))}>
                    Previous
                  </button>
                )}
                {more && (
                  <button
                    type="button"
                    disabled={page.isLoading}
                    onClick={() => setPositions([...positions, position])}
                  >
                    Next
                  </button>
                )}
              </div>
            </>
          )
        }}
      </Of>
    </>
  )
}
