// The cluster's active alarms, which every page shows as a badge.
import { createContext } from 'preact'
import { useContext, useEffect } from 'preact/hooks'
import { type Answer, ask } from './api'
import { FRESH, type Loaded, useLoad } from './load'
import type { Alarm } from './model'
import { setTitle } from './title'

/** An alarm that no other explains. */
export interface RootAlarm extends Alarm {
  consequences: Alarm[]
}

async function askAlarms(): Promise<Answer<RootAlarm[]>> {
  const answer = await ask('alarm.list')
  const roots: RootAlarm[] = []
  for (const alarm of answer.value) {
    const cause = alarm.caused_by && roots.at(-1)
    if (cause) {
      cause.consequences.push(alarm)
    } else {
      roots.push({ ...alarm, consequences: [] })
    }
  }
  return { ...answer, value: roots }
}

/** Returns whether a node has raised an alarm or one of its consequences. */
export const affects = (alarm: RootAlarm, node: string) =>
  [alarm, ...alarm.consequences].some(({ nodes }) => nodes.includes(node))

/** The value is null for users of other realms than the master realm, who cannot see alarms. */
export type Alarms = Loaded<Answer<RootAlarm[]> | null>

const BACKGROUND_SECONDS = 60

export const ActiveAlarms = createContext<Alarms>({
  value: null,
  failure: undefined,
  isLoading: false,
  reload: () => {},
})

export const useAlarms = () => useContext(ActiveAlarms)

/** Polls the alarms, more slowly in a background tab, and shows their number in the tab's title. */
export function usePolledAlarms(isMaster: boolean): Alarms {
  const alarms = useLoad(async () => (isMaster ? askAlarms() : null), [isMaster], FRESH)
  useEffect(() => {
    const timer = setInterval(() => document.hidden && alarms.reload(), BACKGROUND_SECONDS * 1000)
    return () => clearInterval(timer)
  }, [alarms.reload])
  const isUnknown = alarms.failure && alarms.failure.status !== 403
  const badge = isUnknown ? '!' : String(alarms.value?.value.length || '')
  useEffect(() => {
    setTitle({ badge })
    return () => setTitle({ badge: '' })
  }, [badge])
  return alarms
}
