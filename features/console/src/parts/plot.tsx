import { useState } from 'preact/hooks'
import { timeOfDay } from '../text'

export interface Line {
  name: string
  values: number[]
}

const MINUTE = 60_000
const WIDTH = 360
const HEIGHT = 80

/** In wide plots, values below this one are near the ground. */
const SMALL = 100

/** How some numbers went in the last hour. */
export function Plot({
  title,
  times,
  lines,
  text,
  most,
  isWide = false,
}: {
  title: string
  /** In milliseconds, one for each value. */
  times: number[]
  lines: Line[]
  text: (value: number) => string
  /** The most that there can be, when it is known. */
  most?: number
  /** Whether values differ so much that a high one would hide all others. */
  isWide?: boolean
}) {
  const [pointed, setPointed] = useState<number>()
  const end = times.at(-1) ?? 0
  // A node that has just started has less than an hour to show.
  const minutes = Math.min(60, Math.max(5, Math.ceil((end - (times[0] ?? end)) / MINUTE)))
  const span = minutes * MINUTE
  const highest = Math.max(...lines.flatMap((line) => line.values), 0)
  const top = most ?? (highest || 1)
  const x = (time: number) => WIDTH - ((end - time) / span) * WIDTH
  const height = (value: number) => (isWide ? Math.log10(1 + value / SMALL) : value)
  const y = (value: number) => HEIGHT - (height(Math.min(value, top)) / height(top)) * HEIGHT
  const shown = pointed ?? times.length - 1

  const point = (event: PointerEvent & { currentTarget: SVGSVGElement }) => {
    const box = event.currentTarget.getBoundingClientRect()
    const time = end - span * (1 - (event.clientX - box.left) / box.width)
    const next = times.findIndex((each) => each >= time)
    setPointed(next < 0 ? undefined : next)
  }

  return (
    <figure class="plot">
      <figcaption>
        <h2>{title}</h2>
        {lines.map((line, i) => (
          <p key={line.name} class={`line${i}`}>
            <strong>{text(line.values[shown] ?? 0)}</strong> <span>{line.name}</span>
          </p>
        ))}
      </figcaption>
      <svg
        viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={`${title}: at most ${text(highest)} in the last ${minutes} minutes`}
        onPointerMove={point}
        onPointerLeave={() => setPointed(undefined)}
      >
        {lines.map((line, i) => (
          <polyline
            key={line.name}
            class={`line${i}`}
            points={line.values
              .map((value, at) => `${x(times[at] ?? 0).toFixed(1)},${y(value).toFixed(1)}`)
              .join(' ')}
          />
        ))}
        {pointed !== undefined && (
          <line class="pointer" x1={x(times[pointed] ?? 0)} x2={x(times[pointed] ?? 0)} y1={0} y2={HEIGHT} />
        )}
      </svg>
      <p class="axis quiet" aria-hidden="true">
        <span>{minutes} min ago</span>
        <span>{pointed === undefined ? `at most ${text(highest)}` : timeOfDay(times[pointed] ?? 0)}</span>
        <span>now</span>
      </p>
    </figure>
  )
}
