import type { Duration } from './types.js'

const MILLISECONDS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** Converts a duration such as `5s` to milliseconds. A number is returned unchanged. */
export function milliseconds(name: string, duration: Duration): number {
  if (typeof duration !== 'string') {
    return duration
  }
  const [, count, unit = ''] = /^(\d{1,12})(ms|[smhd])$/.exec(duration) ?? []
  const factor = MILLISECONDS[unit]
  if (!factor) {
    throw new TypeError(`${name} must be a number, or a duration such as 500ms, 10s, 2m or 1h`)
  }
  return Number(count) * factor
}
