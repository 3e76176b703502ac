import { useState } from 'preact/hooks'
import type { Passage } from '../model'
import { Text } from '../parts/fields'
import { Failure, Heading, Remarks, Tag } from '../parts/page'
import { useScope } from '../parts/scope'
import { type Column, Table } from '../parts/table'
import { type Recording, useRecording, type Wanted } from '../recording'
import { useMay } from '../rights'
import { useNoted } from '../route'
import { count, moment } from '../text'
import { Message } from './losses'

/** So many messages are shown, and so many characters of a payload. The export has all. */
const ROWS = 100
const PAYLOAD = 500

/** Messages as they pass, on all nodes. */
export function TracePage() {
  const scope = useScope()
  const [uri, setUri] = useNoted('uri')
  const [user, setUser] = useNoted('user')
  const [session, setSession] = useNoted('session')
  const [address, setAddress] = useNoted('address')
  const [payload, setPayload] = useState(false)
  const maySeePayloads = useMay('trace.payload')
  const chosen = (): Wanted => ({
    args: scope.args,
    // What is no number goes as it is, and the node says so.
    kwargs: { uri, user, address, session: Number(session) || session, payload: payload || undefined },
  })
  // Whoever comes from the page of something wants to see its messages.
  const [wanted, setWanted] = useState(uri || user || session || address ? chosen : undefined)
  const [recording, stop] = useRecording(wanted)
  const [paused, setPaused] = useState<Recording>()
  const isRunning = wanted !== undefined && recording.state !== 'ended'

  const start = (event: Event) => {
    event.preventDefault()
    setPaused(undefined)
    setWanted(chosen())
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
              <input type="checkbox" checked={payload} onChange={() => setPayload(!payload)} /> With payloads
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
  const rows = lines
    .slice(-ROWS)
    .map((line, at, all) => ({ ...JSON.parse(line), nth: total - all.length + at }))
  const isLive = !paused && recording.state === 'running'
  return (
    <div class="list">
      {recording.failure && <Failure refusal={recording.failure} />}
      <Remarks of={recording.remarks} />
      <p>
        <span role="status">
          <Tag mood={isLive ? 'good' : 'plain'}>{paused ? 'paused' : STATES[recording.state]}</Tag>
        </span>{' '}
        <span class="quiet">
          {total === 1 ? '1 line' : `${count(total)} lines`}
          {total > ROWS && `, of which you see the latest ${ROWS}`}
          {total > lines.length && ` and export ${count(lines.length)}`}
          {paused && `; ${count(recording.total - total)} more since the pause`}
        </span>
      </p>
      <Table columns={columns(hasRealm)} rows={rows.toReversed()} keyOf={(row) => row.nth} />
    </div>
  )
}

const columns = (hasRealm: boolean): Column<Passage & { nth: number }>[] => [
  { title: 'Time', isMinor: true, cell: (passage) => moment(passage.time) },
  { title: 'Node', isMinor: true, cell: (passage) => passage.node },
  {
    title: 'Message',
    cell: (passage) =>
      passage.left_out ? (
        `${count(passage.left_out)} messages were skipped: narrow the filter, or raise limits.trace-rate.`
      ) : (
        <>
          <Message of={passage} hasRealm={hasRealm} />
          <Payload of={passage} />
        </>
      ),
  },
  {
    title: 'Outcome',
    cell: ({ outcome, text }) =>
      text ? (
        <div class="words">
          <Tag mood="warning">{outcome}</Tag> {text}
        </div>
      ) : (
        outcome
      ),
  },
]

function Payload({ of: { args = [], kwargs = {} } }: { of: Passage }) {
  const text = [args, kwargs]
    .filter((part) => Object.keys(part).length)
    .map((part) => JSON.stringify(part))
    .join(' ')
  return text && <pre>{text.length > PAYLOAD ? `${text.slice(0, PAYLOAD)}…` : text}</pre>
}

/** Has the browser save a file with a message in each line. */
function save(lines: string[]): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([lines.join('\n'), '\n'], { type: 'application/jsonl' }))
  link.download = `trace-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}.jsonl`
  link.click()
  URL.revokeObjectURL(link.href)
}
