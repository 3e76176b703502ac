import { useState } from 'preact/hooks'
import { type Exchange, exchanges, type Line } from '../calls'
import { idOf, parse } from '../json'
import type { Passage } from '../model'
import { Text } from '../parts/fields'
import { Failure, Heading, Remarks, Tag } from '../parts/page'
import { PayloadViewer, Preview, payloadText } from '../parts/payload'
import { useScope } from '../parts/scope'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { type Recording, useRecording, type Wanted } from '../recording'
import { useMay } from '../rights'
import { useNoted, useNotedFlag } from '../route'
import { count, moment } from '../text'
import { Message } from './losses'

/** The number of calls and other messages that are shown. The export has all. */
const ROWS = 100

/** A call has up to five lines. */
const LINES = 5 * ROWS

/** Messages as they pass, on all nodes. */
export function TracePage() {
  const scope = useScope()
  const [uri, setUri] = useNoted('uri')
  const [user, setUser] = useNoted('user')
  const [session, setSession] = useNoted('session')
  const [address, setAddress] = useNoted('address')
  const [payload, setPayload] = useNotedFlag('payload')
  const maySeePayloads = useMay('trace.payload')
  const chosen = (withPayloads = payload): Wanted => ({
    procedure: 'trace',
    args: scope.args,
    kwargs: {
      uri,
      user,
      address,
      session: idOf(session.trim()),
      payload: withPayloads || undefined,
    },
  })
  // Whoever comes from the page of something wants to see its messages.
  const [wanted, setWanted] = useState(uri || user || session || address ? chosen() : undefined)
  const [recording, stop] = useRecording(wanted)
  const [paused, setPaused] = useState<Recording>()
  const isRunning = wanted !== undefined && recording.state !== 'ended'

  const start = (event: Event) => {
    event.preventDefault()
    setPaused(undefined)
    setWanted(chosen())
  }

  const togglePayloads = () => {
    setPayload(!payload)
    if (isRunning) {
      setPaused(undefined)
      setWanted(chosen(!payload))
    }
  }

  return (
    <>
      <Heading text="Live trace" />
      <form onSubmit={start}>
        <div class="fields">
          {scope.choice}
          <Text label="URI" placeholder="com.shop.*" value={uri} onInput={setUri} isOptional />
          <Text label="User" value={user} onInput={setUser} isOptional />
          <Text label="Session" value={session} onInput={setSession} isOptional />
          <Text label="Address" value={address} onInput={setAddress} isOptional />
        </div>
        <div class="tools">
          <button type="submit" class="main">
            {wanted ? 'Start again' : 'Start'}
          </button>
          <button
            type="button"
            disabled={!isRunning && !paused}
            onClick={() => setPaused(paused ? undefined : recording)}
          >
            {paused ? 'Continue' : 'Pause'}
          </button>
          <button type="button" disabled={!isRunning} onClick={stop}>
            Stop
          </button>
          <button
            type="button"
            disabled={!recording.lines.length}
            onClick={() => save((paused ?? recording).lines)}
          >
            Export
          </button>
          {maySeePayloads && (
            <label>
              <input type="checkbox" checked={payload} onChange={togglePayloads} /> With payloads
            </label>
          )}
        </div>
      </form>
      {wanted ? (
        <Messages recording={recording} paused={paused} hasRealm={!wanted.args.length} />
      ) : (
        <p class="quiet">
          A trace shows who sends each message, who gets it, who does not, and why. Empty fields match
          everything.
        </p>
      )}
    </>
  )
}

const STATES = { starting: 'starting', running: 'live', ended: 'ended' }

function Messages({
  recording,
  paused,
  hasRealm,
}: {
  recording: Recording
  paused: Recording | undefined
  hasRealm: boolean
}) {
  const { lines, total } = paused ?? recording
  const all = exchanges(
    lines.slice(-LINES).map((line, at, kept) => ({ ...parse<Passage>(line), nth: total - kept.length + at })),
  )
  const rows = all.slice(-ROWS)
  return (
    <div class="list">
      {recording.failure && <Failure refusal={recording.failure} />}
      <Remarks of={recording.remarks} />
      <p>
        <span role="status">
          <Tag state={paused ? 'paused' : STATES[recording.state]} />
        </span>{' '}
        <span class="quiet">
          {total === 1 ? '1 line' : `${count(total)} lines`}
          {(all.length > ROWS || total > LINES) && `; the table shows the latest ${rows.length} rows`}
          {total > lines.length && `; an export has the latest ${count(lines.length)} lines`}
          {paused && `; ${count(recording.total - total)} more since the pause`}
        </span>
      </p>
      <Table
        columns={columns(hasRealm)}
        rows={rows.toReversed()}
        keyOf={({ first }) => first.nth}
        detail={(row) => <Steps of={row} />}
      />
    </div>
  )
}

const columns = (hasRealm: boolean): Column<Exchange>[] => [
  { title: 'Time', isTight: true, cell: ({ first }) => moment(first.time) },
  {
    title: 'Message',
    isWide: true,
    cell: ({ first, invocation, answer }) =>
      first.left_out ? (
        `${count(first.left_out)} messages were skipped: narrow the filter, or raise limits.trace-rate.`
      ) : (
        <>
          <Message
            of={{
              ...first,
              to: invocation?.to ?? (answer && answer !== first && answer.from ? answer.from : first.to),
            }}
            hasRealm={hasRealm}
          />
          {payloadText(first) && <Preview of={first} />}
        </>
      ),
  },
  {
    title: 'Outcome',
    cell: ({ first, call, answer, reply }) =>
      call && !call.text && !answer && !reply ? (
        <Tag state="waiting" />
      ) : (
        <Outcome of={answer ?? reply ?? first} />
      ),
  },
  {
    title: 'Duration',
    isNumber: true,
    cell: ({ call, answer }) => call && answer && `${count(answer.time - call.time)} ms`,
  },
]

function Outcome({ of: { type, outcome, text, error } }: { of: Line }) {
  if (text || error) {
    return (
      <div class="words">
        <Tag state={text ? 'lost' : 'error'}>{outcome}</Tag> {text ?? <Uri of={error ?? ''} />}
      </div>
    )
  }
  return type === 'RESULT' ? <Tag state="success">result</Tag> : outcome
}

/** Each line of a call, with the node that has seen it, and then the payloads. */
function Steps({ of: { first, lines, answer, reply } }: { of: Exchange }) {
  const result = answer ?? reply
  return (
    <>
      <ol class="steps">
        {lines.map((line) => (
          <li key={line.nth}>
            <span class="quiet">
              +{line.time - first.time} ms on node {line.node}
            </span>{' '}
            <code>{line.type}</code> from {line.from ?? 'an unknown session'} to {line.to}:{' '}
            {line.text ?? line.error ?? line.outcome}
          </li>
        ))}
      </ol>
      {payloadText(first) && <PayloadViewer of={first} />}
      {result && result !== first && payloadText(result) && (
        <>
          <h2>{result.error ? 'Error' : 'Result'}</h2>
          <PayloadViewer of={result} />
        </>
      )}
    </>
  )
}

/** Has the browser save a file with a message in each line. */
function save(lines: string[]): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([lines.join('\n'), '\n'], { type: 'application/jsonl' }))
  link.download = `trace-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}.jsonl`
  link.click()
  URL.revokeObjectURL(link.href)
}
