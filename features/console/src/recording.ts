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
  /** The nodes that do not answer at the moment, or the warnings of the final result. */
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
    const silent = new Map<string, string>()
    show(now)
    const timer = setInterval(() => show(now), FRAME)
    follow(wanted, stop.signal, (texts) => {
      if (texts.length || now.state !== 'running') {
        const messages = texts.filter((text) => !noteNode(text, silent))
        now = {
          ...now,
          state: 'running',
          lines: latest(now.lines.concat(messages)),
          total: now.total + messages.length,
          remarks: [...silent.values()],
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

/** Returns whether a line is about a node instead of a message, and then updates the warnings by node. */
function noteNode(line: string, silent: Map<string, string>): boolean {
  const { unreachable, node, text } = JSON.parse(line.includes('"unreachable"') ? line : '{}')
  if (unreachable) {
    silent.set(node, text)
  } else if (unreachable === false) {
    silent.delete(node)
  }
  return unreachable !== undefined
}

function latest(lines: string[]): string[] {
  let characters = 0
  const last = lines.findLastIndex((line, at) => {
    characters += line.length
    return characters > CHARACTERS || lines.length - at > KEPT
  })
  return lines.slice(last + 1)
}
