import { useEffect, useRef, useState } from 'preact/hooks'
import { follow, type Refusal } from './api'
import { asRefusal } from './load'

/** A trace keeps the latest messages, as long as they are not more or longer than this. */
export const KEPT = 10_000
const CHARACTERS = 20_000_000

/** A page is drawn anew after so many milliseconds at the earliest, however many messages come. */
const FRAME = 250

/** What a trace has brought. */
export interface Recording {
  state: 'starting' | 'running' | 'ended'
  /** Each message as the node has written it, so that large numbers stay exact; the latest last. */
  lines: string[]
  /** How many have come, with those that are forgotten. */
  total: number
  remarks: string[]
  /** The final result, once it has ended. */
  result?: unknown
  failure?: Refusal
}

export interface Wanted {
  procedure: string
  args: string[]
  kwargs: Record<string, unknown>
}

const EMPTY: Recording = { state: 'starting', lines: [], total: 0, remarks: [] }

/** Runs a trace or a subscription until it ends or is stopped, another one is wanted, or the page is left. */
export function useRecording(wanted: Wanted | undefined): [Recording, stop: () => void] {
  const [shown, show] = useState(EMPTY)
  const running = useRef<AbortController>(undefined)
  useEffect(() => {
    if (!wanted) {
      return
    }
    const stop = new AbortController()
    running.current = stop
    let now = EMPTY
    let isWanted = true
    show(now)
    const timer = setInterval(() => show(now), FRAME)
    follow(wanted, stop.signal, (texts) => {
      if (texts.length || now.state !== 'running') {
        now = {
          ...now,
          state: 'running',
          lines: latest(now.lines.concat(texts)),
          total: now.total + texts.length,
        }
      }
    })
      .then(
        ({ value, warnings }) => ({ result: value, remarks: warnings }),
        (failure) => (stop.signal.aborted ? {} : { failure: asRefusal(failure) }),
      )
      .then((end) => {
        clearInterval(timer)
        if (isWanted) {
          show({ ...now, ...end, state: 'ended' })
        }
      })
    return () => {
      isWanted = false
      clearInterval(timer)
      stop.abort()
    }
  }, [wanted])
  return [shown, () => running.current?.abort()]
}

function latest(lines: string[]): string[] {
  let characters = 0
  const last = lines.findLastIndex((line, at) => {
    characters += line.length
    return characters > CHARACTERS || lines.length - at > KEPT
  })
  return lines.slice(last + 1)
}
