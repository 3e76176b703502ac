import { useEffect, useRef, useState } from 'preact/hooks'
import { ask, call } from '../api'
import { FRESH, LIVE, type Loaded, useLoad } from '../load'
import type { InspectedTask, Payload, Task, TaskOutput, TaskStatus } from '../model'
import { Act, Change, Opener } from '../parts/change'
import { Choice, Text, Time } from '../parts/fields'
import { usePause } from '../parts/list'
import { Count, Facts, Heading, Of, Problem, Remarks, Section, Tag } from '../parts/page'
import { PagedTable, Pager, usePages } from '../parts/pager'
import { PayloadViewer, Preview } from '../parts/payload'
import { Table } from '../parts/table'
import { conditionsOf, type TaskFilter, TaskRepair } from '../parts/task-repair'
import { Uri } from '../parts/uri'
import { useMay } from '../rights'
import { go, showing, to, useNoted } from '../route'
import { capital, counted, instant, when } from '../text'

const STATES = ['waiting', 'running', 'completed', 'failed', 'canceled'] as const
const ROWS = 50

export function Tasks({ realm }: { realm: string }) {
  const totals = useLoad(() => ask('realm.task.status', [realm]), [realm], LIVE)
  // The node warns of each hold, even if no task waits for it.
  const hasHolds = !!totals.value?.warnings.length
  return (
    <>
      <Heading text="Tasks" about="Stored calls, which outlive their caller, their worker and their node.">
        {totals.value?.value.some((row) => !row.all_held) && <Hold realm={realm} verb="Hold" />}
        {hasHolds && <Hold realm={realm} verb="Release" />}
      </Heading>
      <Of loaded={totals}>
        {({ value, warnings }) => (
          <>
            <Remarks of={warnings} />
            <Procedures realm={realm} totals={value} />
            {value.length > 0 && <Search realm={realm} totals={value} />}
          </>
        )}
      </Of>
    </>
  )
}

const HOLD_EFFECTS = {
  Hold: 'New tasks are accepted, but no attempt starts. Running attempts finish, and deadlines still apply.',
  Release: 'The waiting tasks start.',
}

function Hold({
  realm,
  procedure,
  verb,
}: {
  realm: string
  procedure?: string
  verb: keyof typeof HOLD_EFFECTS
}) {
  const does = `realm.task.${verb.toLowerCase()}`
  return (
    <Opener key={verb} label={procedure ? verb : `${verb} all`} does={does}>
      {(close) => (
        <Change
          title={`${verb} all tasks of “${procedure ?? realm}”?`}
          verb={verb}
          difference={<p>{HOLD_EFFECTS[verb]}</p>}
          apply={() => ask(does, [realm], { procedure })}
          close={close}
        />
      )}
    </Opener>
  )
}

interface RealmTotals {
  realm: string
  totals: TaskStatus[]
}

function Search({ realm, totals }: RealmTotals) {
  const [procedure, setProcedure] = useNoted('procedure')
  const [state, setState] = useNoted('state')
  const [owner, setOwner] = useNoted('owner')
  const [since, setSince] = useNoted('since')
  const [until, setUntil] = useNoted('until')
  const [outcome, setOutcome] = useState('')
  const unread = state === 'unread'
  const filter = { procedure, state: unread ? '' : state, owner: usePause(owner), since, until, unread }
  return (
    <Section title="Newest tasks">
      <div class="tools">
        <Choice
          label="Procedure"
          of={[['', 'All'], ...totals.map((row) => row.procedure)]}
          value={procedure}
          onChoose={setProcedure}
        />
        <Choice
          label="State"
          of={[['', 'All'], ...STATES, ['unread', 'failed, unread']]}
          value={state}
          onChoose={setState}
        />
        <Text label="Owner" value={owner} onInput={setOwner} isOptional />
        <OpenById realm={realm} />
      </div>
      <div class="tools">
        <Time label="Since" value={since} onInput={setSince} />
        <Time label="Before" value={until} onInput={setUntil} />
        <TaskRepair realm={realm} filter={filter} onDone={setOutcome} />
      </div>
      {outcome && (
        <p class="note good" role="status">
          {outcome}
        </p>
      )}
      <TaskList realm={realm} filter={filter} />
    </Section>
  )
}

/** Opens a task by its id, or by the start of its id that the list shows. */
function OpenById({ realm }: { realm: string }) {
  const [text, setText] = useState('')
  const start = usePause(text.trim().toLowerCase())
  const found = useLoad(
    async () => (/^[0-9a-f]{8,32}$/.test(start) ? idsStartingWith(realm, start) : undefined),
    [realm, start],
  )
  const ids = found.value
  useEffect(() => {
    if (ids?.length === 1) {
      go(to('realms', realm, 'tasks', ...ids))
    }
  }, [ids])
  const outcome = ids && ids.length !== 1 && `${counted(ids.length, 'task')} with this id.`
  return (
    <Text
      label="Open by id"
      placeholder="8 or more characters"
      hint={found.failure?.message ?? (outcome || '')}
      value={text}
      onInput={setText}
      isOptional
    />
  )
}

/** Only the list can complete an id. */
async function idsStartingWith(realm: string, start: string): Promise<string[]> {
  if (start.length === 32) {
    return [start]
  }
  const ids: string[] = []
  let after: string | undefined
  do {
    const { tasks, next } = await call('realm.task.list', [realm], { after, limit: 1000 })
    ids.push(...tasks.map(({ id }) => id).filter((id) => id.startsWith(start)))
    after = next ?? undefined
  } while (after && !ids.length)
  return ids
}

function Procedures({ realm, totals }: RealmTotals) {
  return (
    <Table
      rows={totals}
      keyOf={(row) => row.procedure}
      empty="There are no tasks. A procedure can run as a task if its call policy has “durable: true”."
      columns={[
        { title: 'Procedure', cell: (row) => <Uri of={row.procedure} /> },
        {
          title: 'State',
          cell: ({ state, problem }) => (
            <>
              <Tag state={state} />
              {problem && <div class="quiet words">{problem}</div>}
            </>
          ),
        },
        ...STATES.map((state) => ({
          title: capital(state),
          isNumber: true,
          cell: ({ procedure, [state]: total }: TaskStatus) => (
            <Count
              of={total}
              state={state}
              href={showing(to('realms', realm, 'tasks'), { procedure, state })}
            />
          ),
        })),
        {
          title: 'Execution',
          isTight: true,
          cell: ({ procedure, state, all_held }) =>
            !all_held && (
              <Hold realm={realm} procedure={procedure} verb={state === 'paused' ? 'Release' : 'Hold'} />
            ),
        },
      ]}
    />
  )
}

function TaskList({ realm, filter }: { realm: string; filter: TaskFilter }) {
  const page = usePages(
    async (after) => {
      const { tasks, next } = await call('realm.task.list', [realm], {
        ...conditionsOf(filter),
        after,
        limit: ROWS,
      })
      return { content: tasks, next }
    },
    [realm, JSON.stringify(filter)],
    { seconds: FRESH },
  )
  return (
    <Of loaded={page}>
      {({ content: tasks }) => (
        <>
          <Table
            rows={tasks}
            keyOf={(task) => task.id}
            empty="No tasks match."
            columns={[
              {
                title: 'Task',
                isTight: true,
                cell: ({ id }) => <a href={to('realms', realm, 'tasks', id)}>{shortId(id)}</a>,
              },
              { title: 'Procedure', cell: (task) => <Uri of={task.procedure} /> },
              { title: 'Owner', cell: (task) => task.owner },
              { title: 'State', cell: (task) => <Tag state={task.state} /> },
              { title: 'Last error', isMinor: true, cell: (task) => <LastError of={task} /> },
              { title: 'Attempt', isNumber: true, isMinor: true, cell: (task) => task.attempt },
              { title: 'Created', isTight: true, cell: (task) => when(Date.parse(task.created)) },
              { title: 'Due', isMinor: true, cell: ({ due }) => due && when(Date.parse(due)) },
            ]}
          />
          <div class="tools">
            <Pager of={page} />
          </div>
        </>
      )}
    </Of>
  )
}

const LastError = ({ of: { last_error } }: { of: Task }) =>
  last_error && (
    <>
      <div class="words">{last_error.message}</div>
      <div class="quiet">
        <Uri of={last_error.uri} />
      </div>
    </>
  )

const shortId = (id: string) => id.slice(0, 8)

const isUnfinished = ({ state }: Task) => state === 'waiting' || state === 'running'

/** Returns the error of a task that has failed or waits for a retry. */
const failureOf = ({ state, last_error, error }: Task): Task['last_error'] =>
  state === 'failed' || state === 'waiting' ? (last_error ?? error) : undefined

export function TaskPage({ realm, id }: { realm: string; id: string }) {
  const loaded = useLoad(() => call('realm.task.get', [realm, id]), [realm, id], LIVE)
  const seesPayloads = useMay('trace.payload')
  const state = loaded.value?.state
  const action = { args: [realm, id] }
  const failure = loaded.value && failureOf(loaded.value)
  // An error's message is a payload. Each read is audited, so only a new outcome causes another.
  const outcome = loaded.value && (failure || !isUnfinished(loaded.value) ? loaded.value.updated : 'none')
  const payloads = useLoad(
    async () => (seesPayloads && outcome ? call('realm.task.inspect', [realm, id]) : undefined),
    [seesPayloads, outcome],
  )
  const repair = (
    <>
      {(state === 'failed' || state === 'canceled') && (
        <Act {...action} label="Retry" does="realm.task.retry" title="Retry this task?">
          <p>The task starts over with the same id and arguments. Its output and its error are discarded.</p>
        </Act>
      )}
      {state === 'waiting' && loaded.value?.due && (
        <Act {...action} label="Run now" does="realm.task.retry" title="Run this task now?">
          <p>The task skips the rest of its delay.</p>
        </Act>
      )}
    </>
  )
  return (
    <>
      <Heading text={`Task ${shortId(id)}`}>
        {!failure && repair}
        {loaded.value && isUnfinished(loaded.value) && (
          <Act {...action} label="Cancel task" does="realm.task.cancel" title="Cancel this task?" isDanger>
            <p>Its worker is interrupted. Work that is already done is not undone.</p>
          </Act>
        )}
        {loaded.value && !isUnfinished(loaded.value) && (
          <Act
            {...action}
            label="Delete"
            does="realm.task.delete"
            title="Delete this task?"
            isDanger
            onDone={() => go(to('realms', realm, 'tasks'))}
          >
            <p>Clients can no longer read the task, and its key starts a new task. This cannot be undone.</p>
          </Act>
        )}
      </Heading>
      <Of loaded={loaded}>
        {(task) => (
          <>
            {failure && (
              <Problem
                state={task.state === 'failed' ? 'failed' : 'retrying'}
                message={payloads.value?.last_error?.message || failure.uri}
                about={
                  <>
                    {task.state === 'failed' ? 'The task' : 'The last attempt'} failed with{' '}
                    <Uri of={(task.error ?? failure).uri} />.
                  </>
                }
              >
                {repair}
              </Problem>
            )}
            {task.waiting && <Remarks of={[task.waiting.message]} />}
            {task.conflict && <Remarks of={['Both sides of a network partition ended this task']} />}
            <Facts
              of={[
                ['State', <Tag state={task.state} />],
                ['Error', failure ? undefined : task.error && <Uri of={task.error.uri} />],
                [
                  'Last error',
                  task.last_error && task.last_error.uri !== task.error?.uri ? (
                    <LastError of={task} />
                  ) : undefined,
                ],
                ['Procedure', <Uri of={task.procedure} />],
                ['Owner', task.owner],
                ['Attempt', task.attempt],
                ['Created', instant(task.created)],
                ['Updated', instant(task.updated)],
                ['Due', task.due && instant(task.due)],
                [isUnfinished(task) ? 'Deadline' : 'Kept until', instant(task.expires)],
                ['Id', <code>{id}</code>],
              ]}
            />
            {seesPayloads && <Payloads loaded={payloads} realm={realm} task={task} />}
          </>
        )}
      </Of>
    </>
  )
}

function Payloads({
  loaded,
  realm,
  task,
}: {
  loaded: Loaded<InspectedTask | undefined>
  realm: string
  task: Task
}) {
  return (
    <Of loaded={loaded}>
      {({ input, result, error }) => (
        <>
          {Object.entries({ Input: input, Result: result, Error: error }).map(
            ([title, payload]) =>
              payload && (
                <Section key={title} title={title}>
                  <PayloadViewer of={payload} />
                </Section>
              ),
          )}
          {task.output_count > 0 && <Output realm={realm} task={task} />}
        </>
      )}
    </Of>
  )
}

/** Shows all items. Each reload reads only the pages after the previous one. */
function Output({ realm, task }: { realm: string; task: Task }) {
  const known = useRef({ items: [] as Payload[], after: '' })
  const loaded = useLoad(async () => {
    let { items, after } = known.current
    let page: TaskOutput
    do {
      page = await call('realm.task.output', [realm, task.id], { after })
      items = items.slice(0, page.offset).concat(page.output)
      after = page.position
      known.current = { items, after }
    } while (page.output.length > 0 && items.length < task.output_count)
    return items
  }, [task.output_count, task.attempt, task.updated])
  return (
    <Section title="Output" about="Newest first.">
      <Of loaded={loaded}>
        {(items) => (
          <PagedTable
            name="output"
            size={ROWS}
            rows={[...items.entries()].toReversed()}
            keyOf={([index]) => index}
            detail={([, item]) => <PayloadViewer of={item} />}
            columns={[
              { title: 'Index', isTight: true, cell: ([index]) => index },
              { title: 'Payload', isWide: true, cell: ([, item]) => <Preview of={item} /> },
            ]}
          />
        )}
      </Of>
    </Section>
  )
}
