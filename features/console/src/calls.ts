// Groups the lines of a trace, so that each call is one row.
import type { Passage, TraceLine } from './model'
import { sessionOf } from './parts/scope'

export interface Line extends Passage, Pick<TraceLine, 'left_out'> {
  /** The line's number in the trace. */
  nth: number
}

/** A call, or a single message of another kind. */
export interface Exchange {
  first: Line
  lines: Line[]
  call?: Line
  /** The CALL on its way to the callee's node. */
  forward?: Line
  invocation?: Line
  /** The callee's YIELD or ERROR. */
  reply?: Line
  /** The RESULT or ERROR for the caller. */
  answer?: Line
}

/** Breaks ties between lines of the same millisecond. */
const STEPS = ['CALL', 'INVOCATION', 'YIELD', 'ERROR', 'RESULT']

export function exchanges(lines: Line[]): Exchange[] {
  const all: Exchange[] = []
  const step = ({ type }: Line) => STEPS.indexOf(type)
  for (const line of lines.toSorted((a, b) => a.time - b.time || step(a) - step(b))) {
    const calls =
      step(line) < 0 ? [] : all.filter(({ first }) => first.realm === line.realm && first.uri === line.uri)
    let [exchange, role] = placeOf(line, calls)
    if (!exchange) {
      exchange = { first: line, lines: [] }
      all.push(exchange)
    }
    exchange.lines.push(line)
    if (role) {
      exchange[role] = line
    }
  }
  return all
}

type Role = 'call' | 'forward' | 'invocation' | 'reply' | 'answer'

const isSameSession = (one: string | null, other: string | null) => sessionOf(one) === sessionOf(other)

/** The caller's lines share one request id, and the callee's lines share another. */
function placeOf(line: Line, calls: Exchange[]): [Exchange | undefined, Role?] {
  const ofCaller = (caller: string | null) =>
    calls.findLast(({ call }) => call && call.request === line.request && isSameSession(call.from, caller))
  const ofCallee = calls.findLast(
    ({ invocation }) =>
      invocation && invocation.request === line.request && isSameSession(invocation.to, line.from),
  )
  switch (line.type) {
    case 'CALL':
      return [ofCaller(line.from), line.outcome === 'forwarded' ? 'forward' : 'call']
    case 'INVOCATION':
      return [calls.find((exchange) => awaits(exchange, line)), 'invocation']
    case 'YIELD':
      return [ofCallee, 'reply']
    case 'ERROR':
      return ofCallee && ofCallee.reply?.type !== 'ERROR' && !ofCallee.answer
        ? [ofCallee, 'reply']
        : [ofCaller(line.to), 'answer']
    case 'RESULT':
      return [ofCaller(line.to), 'answer']
    default:
      return [undefined]
  }
}

/**
 * Invocations arrive in the order of their calls, so the oldest call that fits is the right one. An
 * invocation from another node names that node instead of the caller.
 */
function awaits({ call, forward, invocation, answer }: Exchange, line: Line): boolean {
  if (invocation || answer) {
    return false
  }
  return forward
    ? forward.node === line.from && isSameSession(forward.to, line.to)
    : !!call && isSameSession(call.from, line.from)
}
