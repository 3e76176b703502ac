import { call, Refusal } from '../api'
import { receives } from '../contracts'
import { refresh } from '../load'
import type { History } from '../model'
import { contains, EventTable } from '../parts/events'
import { Text, Time } from '../parts/fields'
import { usePause } from '../parts/list'
import { Of, Remarks } from '../parts/page'
import { Pager, usePages } from '../parts/pager'
import { useNoted } from '../route'
import { count, counted } from '../text'

const ROWS = 100

/** Browses a durable history. It does not poll, because each read is recorded in the audit log. */
export function StoredEvents({ realm, history }: { realm: string; history: History }) {
  const [topic, setTopic] = useNoted('topic')
  const [since, setSince] = useNoted('since')
  const [text, setText] = useNoted('contains')
  const exact = usePause(topic)
  const page = usePages(
    async (position) => {
      // The node would read the topic from any history that has it.
      if (exact && !receives(history, exact)) {
        throw new Refusal(404, 'not_found', `this history does not store the topic “${exact}”`)
      }
      const content = await call('history.read', [realm, exact || history.uri], {
        match: exact ? 'exact' : history.match,
        limit: ROWS,
        ...(since ? { after: position ?? since } : { last: ROWS, one_page: true, earlier_than: position }),
      })
      return {
        content,
        next: since ? content.more && content.position : content.earlier,
        isEmpty: !content.events.length,
      }
    },
    [realm, history.uri, exact, since],
    { version: history.stored_events === 0 },
  )
  return (
    <>
      <div class="tools">
        {history.match !== 'exact' && (
          <Text label="Only this topic" value={topic} onInput={setTopic} isOptional />
        )}
        <Time label="From" value={since === 'earliest' ? '' : since} onInput={setSince} />
        <Text label="Filter this page" value={text} onInput={setText} isOptional />
        <button type="button" onClick={() => (since === 'earliest' ? page.turnTo(0) : setSince('earliest'))}>
          Oldest
        </button>
        <button
          type="button"
          onClick={() => (since ? setSince('') : page.value?.index ? page.turnTo(0) : refresh())}
        >
          Latest
        </button>
      </div>
      <Of loaded={page}>
        {({ content: { events, missed }, index }) => {
          const found = events.filter((event) => contains(event, text))
          return (
            <>
              <Remarks
                of={
                  since && missed && index
                    ? [`${counted(missed, 'event')} expired before this page was read`]
                    : []
                }
              />
              <EventTable events={since ? found : found.toReversed()} empty="No events match." />
              <div class="tools" role="status">
                <span class="quiet">
                  {text && `${count(found.length)} of `}
                  {counted(events.length, 'event')}, {since ? 'oldest' : 'newest'} first
                </span>
                <Pager of={page} />
              </div>
            </>
          )
        }}
      </Of>
    </>
  )
}
