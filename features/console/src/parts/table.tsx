import type { ComponentChildren } from 'preact'

export interface Column<T> {
  title: string
  /** The key that it is sorted by; without one it cannot be. */
  sort?: string
  /** Left out where there is no room for it. */
  isMinor?: boolean
  isNumber?: boolean
  /** It has buttons, which say themselves what they are for. */
  isAct?: boolean
  cell: (row: T) => ComponentChildren
}

interface Order {
  /** The key of a column, with a minus in front for the greatest first; empty for the usual order. */
  sort: string
  onSort: (sort: string) => void
}

const kindOf = <T,>({ isMinor, isNumber, isAct }: Column<T>) =>
  [isMinor && 'minor', isNumber && 'number', isAct && 'act'].filter(Boolean).join(' ')

/** Rows as they are given; without any, there is at most a text. */
export function Table<T>({
  columns,
  rows,
  keyOf = JSON.stringify,
  order,
  empty,
  isBusy = false,
}: {
  columns: Column<T>[]
  rows: T[]
  /** What stays the same of a row whose values change, so that it keeps the focus. */
  keyOf?: (row: T) => string | number
  order?: Order
  empty?: string
  isBusy?: boolean
}) {
  if (!rows.length) {
    return empty && <p class="quiet">{empty}</p>
  }
  return (
    <table aria-busy={isBusy}>
      <thead>
        <tr>
          {columns.map((column) => (
            <Title key={column.title} column={column} order={order} />
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={keyOf(row)}>
            {columns.map((column) => (
              <td key={column.title} class={kindOf(column)}>
                {column.cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Title<T>({ column, order }: { column: Column<T>; order: Order | undefined }) {
  const key = column.sort
  if (!key || !order) {
    return (
      <th scope="col" class={kindOf(column)}>
        <span class={column.isAct ? 'unseen' : ''}>{column.title}</span>
      </th>
    )
  }
  const isRising = order.sort === key
  const isFalling = order.sort === `-${key}`
  // Of numbers, people look for the greatest.
  const turns = column.isNumber ? [`-${key}`, key] : [key, `-${key}`]
  const next = turns[turns.indexOf(order.sort) + 1] ?? ''
  return (
    <th
      scope="col"
      class={kindOf(column)}
      aria-sort={isRising ? 'ascending' : isFalling ? 'descending' : undefined}
    >
      <button type="button" class="sort" onClick={() => order.onSort(next)}>
        {column.title}
        <span aria-hidden="true">{isRising ? ' ↑' : isFalling ? ' ↓' : ''}</span>
      </button>
    </th>
  )
}
