import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import { Refusal } from './api'

/** What was asked for. The previous value stays while it loads again, and while the node cannot answer. */
export interface Loaded<T> {
  value: T | undefined
  failure: Refusal | undefined
  isLoading: boolean
  reload: () => void
}

const reloads = new Set<() => void>()

/** Loads everything again that is shown: the page, the menu and the alarms. Call it after any change. */
export function refresh(): void {
  for (const reload of reloads) {
    reload()
  }
}

/**
 * Asks the node, and again when one of the inputs changes or on `refresh`.
 *
 * @param seconds after which it asks again by itself; 0 for never. A page that nobody sees does not.
 */
export function useLoad<T>(load: () => Promise<T>, inputs: unknown[], seconds = 0): Loaded<T> {
  const [state, setState] = useState<Omit<Loaded<T>, 'reload'>>(LOADING)
  const latest = useRef(0)
  const isWaiting = useRef(false)
  isWaiting.current = state.isLoading
  /** The `reload` that has loaded the value. There is another one for other inputs. */
  const loadedBy = useRef<() => void>(undefined)
  const reload: () => void = useCallback(() => {
    const mine = ++latest.current
    setState((before) => ({ ...before, isLoading: true }))
    load().then(
      (value) => {
        if (mine === latest.current) {
          loadedBy.current = reload
          setState({ value, failure: undefined, isLoading: false })
        }
      },
      (thrown) => {
        if (mine === latest.current) {
          const failure = asRefusal(thrown)
          // An open dialog would vanish with the value, and with it what the user has typed.
          const keeps =
            (isPassing(failure) && loadedBy.current === reload) || document.querySelector('dialog')
          setState(({ value }) => ({ value: keeps ? value : undefined, failure, isLoading: false }))
        }
      },
    )
  }, inputs)
  useEffect(() => {
    reload()
    reloads.add(reload)
    // A request that is slow has to end: if another took its place, nobody would hear that it failed.
    const again = () => document.hidden || isWaiting.current || reload()
    const timer = seconds && setInterval(again, seconds * 1000)
    if (seconds) {
      document.addEventListener('visibilitychange', again)
    }
    return () => {
      latest.current++
      reloads.delete(reload)
      clearInterval(timer)
      document.removeEventListener('visibilitychange', again)
    }
  }, [reload, seconds])
  return { ...state, reload }
}

/** Returns whether a failure says nothing about the data: the node is unreachable, busy or broken. */
const isPassing = ({ status }: Refusal) => status === 0 || status === 429 || status >= 500

const LOADING = { value: undefined, failure: undefined, isLoading: true }

/** Returns what people are told of a failure, also of one in the page itself. */
export function asRefusal(failure: unknown): Refusal {
  return failure instanceof Refusal ? failure : new Refusal(0, 'console', `the console failed: ${failure}`)
}

/** So many seconds a page shows something that can be edited before it asks again: others edit it, too. */
export const FRESH = 10

/** The same for a page that tells how something goes, which a change reaches a moment later. */
export const LIVE = 2
