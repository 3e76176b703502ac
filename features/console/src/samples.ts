import { call } from './api'
import type { Samples } from './model'

const HOUR = 3_600_000

/** The last hour of the node, of which only what is new is asked for. */
export class LastHour {
  #samples: Samples | undefined

  async next(): Promise<Samples> {
    const present = this.#samples
    const last = present?.time_ms.at(-1)
    const more = await call<Samples>('node.last_hour', [], { after: last })
    const first = (more.time_ms.at(-1) ?? last ?? 0) - HOUR
    const gone = present?.time_ms.filter((time) => time < first).length ?? 0
    const names = Object.keys(more) as (keyof Samples)[]
    this.#samples = Object.fromEntries(
      names.map((name) => [name, [...(present?.[name].slice(gone) ?? []), ...more[name]]]),
    ) as Samples
    return this.#samples
  }
}

/** Returns how much a count has grown each second since the sample before. */
export function rates(times: number[], counts: number[]): number[] {
  return counts.map((count, i) => {
    const seconds = ((times[i] ?? 0) - (times[i - 1] ?? 0)) / 1000
    return i === 0 ? 0 : Math.max(0, count - (counts[i - 1] ?? 0)) / seconds
  })
}
