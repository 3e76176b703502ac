// Retries, cancels or deletes all tasks that a filter selects.
import { type Answer, ask } from '../api'
import { counted, instant } from '../text'
import { Change, Opener } from './change'
import { Facts } from './page'

/** The keywords of `realm.task.list`. An empty string matches every task. */
export interface TaskFilter {
  procedure: string
  state: string
  owner: string
  since: string
  until: string
  unread: boolean
}

export const conditionsOf = (filter: TaskFilter) =>
  Object.fromEntries(Object.entries(filter).filter(([, value]) => value))

const REMEDIES = [
  {
    verb: 'Retry',
    done: 'retried',
    usually: 'failed',
    states: ['failed', 'canceled'],
    effect: 'Each task starts over with the same id and arguments. Its output and its error are discarded.',
  },
  {
    verb: 'Cancel',
    done: 'canceled',
    usually: 'unfinished',
    states: ['waiting', 'running'],
    effect: 'Their workers are interrupted. Work that is already done is not undone.',
  },
  {
    verb: 'Delete',
    done: 'deleted',
    usually: 'finished',
    states: ['completed', 'failed', 'canceled'],
    effect: 'Clients can no longer read these tasks, and their keys start new tasks. This cannot be undone.',
  },
] as const

type Done = (typeof REMEDIES)[number]['done']
type Page = Record<Done, number> & { skipped: Record<string, number>; next: string | null }

/** Calls a procedure for each page, and returns the number of changed tasks. */
async function repairAll(
  does: string,
  done: Done,
  realm: string,
  filter: TaskFilter,
): Promise<Answer<number>> {
  const skipped = new Map<string, number>()
  const warnings = new Set<string>()
  let total = 0
  let after: string | undefined
  do {
    const page = await ask<Page>(does, [realm], { ...conditionsOf(filter), all: true, after })
    total += page.value[done]
    for (const [reason, tasks] of Object.entries(page.value.skipped)) {
      skipped.set(reason, (skipped.get(reason) ?? 0) + tasks)
    }
    for (const warning of page.warnings) {
      warnings.add(warning)
    }
    after = page.value.next ?? undefined
  } while (after)
  const reasons = [...skipped].map(([reason, tasks]) => `Skipped ${counted(tasks, 'task')}: ${reason}.`)
  return { value: total, warnings: [...reasons, ...warnings] }
}

export function TaskRepair({
  realm,
  filter,
  onDone,
}: {
  realm: string
  filter: TaskFilter
  onDone: (outcome: string) => void
}) {
  const state = filter.unread ? 'failed' : filter.state
  const offered = REMEDIES.filter(({ states }) => !state || states.some((each) => each === state))
  return offered.map(({ verb, done, usually, effect }) => {
    const does = `realm.task.${verb.toLowerCase()}_many`
    const label = `${verb} ${state || usually} tasks`
    const isDanger = verb !== 'Retry'
    return (
      <Opener key={verb} label={label} does={does} isDanger={isDanger}>
        {(close) => (
          <Change
            title={`${label} on all pages?`}
            verb={label}
            isDanger={isDanger}
            difference={<p>{effect}</p>}
            apply={() => repairAll(does, done, realm, filter)}
            onDone={(total) => onDone(`${counted(total ?? 0, 'task')} ${done}.`)}
            close={close}
          >
            <Facts
              of={[
                ['Procedure', filter.procedure || 'all'],
                ['Owner', filter.owner || 'all'],
                ['Since', filter.since ? instant(filter.since) : undefined],
                ['Before', filter.until ? instant(filter.until) : undefined],
                ['Error', filter.unread ? 'not read by a client' : undefined],
              ]}
            />
          </Change>
        )}
      </Opener>
    )
  })
}
