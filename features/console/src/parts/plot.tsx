import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import UPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { timeOfDay } from '../text'

export interface Line {
  name: string
  /** One for each time; null leaves a gap. */
  values: (number | null)[]
}

interface Chart {
  title: string
  /** In milliseconds. */
  times: number[]
  lines: Line[]
  /** Formats a value with its unit, for the legend and the axis. */
  text: (value: number) => string
  /** The axis has ticks at round multiples of this, such as 2 ** 20 for MiB. */
  unit?: number
}

const HEIGHT = 130
const SPAN_MIN = 120_000
const MINUTES = [1, 2, 5, 10, 15, 30].map((minutes) => minutes * 60_000)
const ROUND = Array.from({ length: 12 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat()
const DARK = matchMedia('(prefers-color-scheme: dark)')

/** A time series chart. Its legend shows the latest values, or the values under the pointer. */
export function Plot(chart: Chart) {
  const { title, times, lines, text } = chart
  const canvas = useRef<HTMLDivElement>(null)
  const plot = useRef<UPlot>(undefined)
  const [pointed, setPointed] = useState<number | null>(null)

  useLayoutEffect(() => {
    const element = canvas.current as HTMLElement
    const made = new UPlot(options(chart, element, setPointed), [[]], element)
    plot.current = made
    const resizing = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height: HEIGHT }))
    resizing.observe(element)
    const redraw = () => made.redraw(false, true)
    DARK.addEventListener('change', redraw)
    return () => {
      DARK.removeEventListener('change', redraw)
      resizing.disconnect()
      made.destroy()
    }
  }, [])
  useEffect(() => plot.current?.setData([times, ...lines.map(({ values }) => values)]), [times])

  const shown = pointed ?? times.length - 1
  const highest = Math.max(0, ...lines.flatMap(({ values }) => values.map((value) => value ?? 0)))
  return (
    <figure class="plot">
      <figcaption>
        <h2>
          {title} <span>{pointed !== null && timeOfDay(times[pointed] ?? 0)}</span>
        </h2>
        {lines.map(({ name, values: { [shown]: value } }, at) => (
          <p key={name} class={`line${at}`}>
            <strong>{typeof value === 'number' ? text(value) : '–'}</strong> <span>{name}</span>
          </p>
        ))}
      </figcaption>
      <div ref={canvas} class="canvas" role="img" aria-label={`${title}: at most ${text(highest)}`} />
    </figure>
  )
}

function options(
  { lines, text, unit = 1 }: Chart,
  element: HTMLElement,
  onPoint: (index: number | null) => void,
): UPlot.Options {
  // A canvas cannot use CSS variables, so the colours are read from the elements around it.
  const colourOf = (selector: string) => () =>
    getComputedStyle(element.parentElement?.querySelector(selector) ?? element).color
  const axis = {
    font: '11px system-ui, sans-serif',
    stroke: colourOf('h2'),
    grid: { stroke: colourOf('.canvas'), width: 1 },
    ticks: { show: false },
    gap: 4,
  }
  return {
    width: element.clientWidth,
    height: HEIGHT,
    ms: 1,
    padding: [8, 14, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    hooks: { setCursor: [({ cursor }) => onPoint(cursor.idx ?? null)] },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - SPAN_MIN), last] },
      y: { range: (_, __, highest) => [0, Math.max(2 * unit, (highest ?? 0) * 1.15)] },
    },
    axes: [
      {
        ...axis,
        size: 22,
        space: 56,
        incrs: MINUTES,
        values: (_, ticks) => ticks.map((tick) => timeOfDay(tick).slice(0, 5)),
      },
      {
        ...axis,
        size: (_, labels) => 10 + 6.5 * Math.max(2, ...(labels ?? []).map((label) => label.length)),
        space: 24,
        incrs: ROUND.map((step) => step * unit),
        values: (_, ticks) => ticks.map(text),
      },
    ],
    series: [
      {},
      ...lines.map((_, at) => {
        const stroke = colourOf(`.line${at}`)
        const fill = () => stroke().replace(')', ', 0.12)')
        return { stroke, width: 1.75, points: { show: false }, ...(at ? { dash: [5, 3] } : { fill }) }
      }),
    ],
  }
}
