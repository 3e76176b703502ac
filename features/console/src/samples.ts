// The last hour of all nodes, and its sums for charts.
import { type Answer, ask } from './api'
import type { NodeOverview, Samples } from './model'

const HOUR = 3_600_000

/** Nodes take a sample at this interval, each at its own moment. */
const STEP = 10_000

/** A node's times are corrected if its clock differs from the browser's by more than this. */
const SKEW_MAX = 30_000

export interface Measured extends Answer<NodeOverview[]> {
  /** By node. It keeps the samples of nodes that have stopped. */
  samples: Map<string, Samples>
}

/** Polls the nodes, and asks only for samples that it does not have. */
export class LastHour {
  #samples = new Map<string, Samples>()
  #offsets = new Map<string, number>()
  #completeAt = 0

  async next(): Promise<Measured> {
    const asked = Date.now()
    const seconds = Math.ceil(Math.min(HOUR, asked - this.#completeAt + 2 * STEP) / 1000)
    const answer = await ask('cluster.overview', [], { seconds })
    const hasNewNode = seconds * 1000 < HOUR && answer.value.some(({ node }) => !this.#samples.has(node))
    for (const { node, time_ms, samples } of answer.value) {
      if (!this.#offsets.has(node)) {
        this.#offsets.set(node, Math.abs(Date.now() - time_ms) > SKEW_MAX ? Date.now() - time_ms : 0)
      }
      const times = samples.time_ms.map((time) => time + (this.#offsets.get(node) ?? 0))
      this.#samples.set(node, merged(this.#samples.get(node), { ...samples, time_ms: times }))
    }
    this.#completeAt = hasNewNode ? 0 : asked
    return { ...answer, samples: new Map(this.#samples) }
  }
}

function merged(old: Samples | undefined, fresh: Samples): Samples {
  const [first = Number.POSITIVE_INFINITY] = fresh.time_ms
  const oldest = Date.now() - HOUR
  const isKept = (at: number) => (old?.time_ms[at] ?? 0) >= oldest && (old?.time_ms[at] ?? 0) < first
  const names = Object.keys(fresh) as (keyof Samples)[]
  return Object.fromEntries(
    names.map((name) => [name, [...(old?.[name].filter((_, at) => isKept(at)) ?? []), ...fresh[name]]]),
  ) as Samples
}

/** Combines the samples of several nodes on one time axis. Null marks a time without samples. */
export class Series {
  readonly times: number[] = []

  constructor(readonly nodes: Samples[]) {
    const all = nodes.flatMap(({ time_ms }) => [time_ms[0] ?? [], time_ms.at(-1) ?? []].flat())
    const first = Math.min(...all)
    for (let time = Math.max(...all); time >= first; time -= STEP) {
      this.times.unshift(time)
    }
  }

  sum = (name: keyof Samples) => this.#combine((node) => node[name], add)

  highest = (name: keyof Samples) => this.#combine((node) => node[name], Math.max)

  /** A counter that has decreased belongs to a restarted node. */
  perSecond = (name: keyof Samples) =>
    this.#combine(
      ({ time_ms, [name]: counts }) =>
        counts.map((count, at) => {
          const seconds = ((time_ms[at] ?? 0) - (time_ms[at - 1] ?? 0)) / 1000
          return at === 0 ? 0 : Math.max(0, count - (counts[at - 1] ?? 0)) / seconds
        }),
      add,
    )

  #combine(valuesOf: (node: Samples) => number[], join: (a: number, b: number) => number) {
    const combined: (number | null)[] = this.times.map(() => null)
    for (const node of this.nodes) {
      const values = valuesOf(node)
      let latest = -1
      this.times.forEach((time, at) => {
        while ((node.time_ms[latest + 1] ?? Number.POSITIVE_INFINITY) <= time + STEP / 2) {
          latest++
        }
        if (time - (node.time_ms[latest] ?? 0) < 1.5 * STEP) {
          combined[at] = join(combined[at] ?? 0, values[latest] ?? 0)
        }
      })
    }
    return combined
  }
}

const add = (a: number, b: number) => a + b
