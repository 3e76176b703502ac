import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'

export interface Column<T> {
  title: string
  /** The key that it is sorted by; without one it cannot be. */
  sort?: string
  /** Left out where there is no room for it. */
  isMinor?: boolean
  isNumber?: boolean
  /** It is as narrow as its content, which does not wrap. */
  isTight?: boolean
  /** It takes the remaining width, and a line of its own on a phone. */
  isWide?: boolean
  /** It has buttons, which say themselves what they are for. */
  isAct?: boolean
  cell: (row: T) => ComponentChildren
}

interface Order {
  /** The key of a column, with a minus in front for the greatest first; empty for the usual order. */
  sort: string
  onSort: (sort: string) => void
}

const kindOf = <T,>({ isMinor, isNumber, isAct, isTight, isWide }: Column<T>) =>
  [isTight && 'tight', isWide && 'wide', isMinor && 'minor', isNumber && 'number', isAct && 'act']
    .filter(Boolean)
    .join(' ')

/** Rows as they are given; without any, there is at most a text. */
export function Table<T>({
  columns,
  rows,
  keyOf = JSON.stringify,
  order,
  empty,
  detail,
  isBusy = false,
}: {
  columns: Column<T>[]
  rows: T[]
  /** What stays the same of a row whose values change, so that it keeps the focus. */
  keyOf?: (row: T) => string | number
  order?: Order
  empty?: string
  /** Makes rows expandable, and returns what an expanded row shows. */
  detail?: ((row: T) => ComponentChildren) | undefined
  isBusy?: boolean
}) {
  if (!rows.length) {
    return empty && <p class="empty">{empty}</p>
  }
  return (
    <div class="table">
      <table
        class={
          detail ||
          columns.some(({ isWide }) => isWide) ||
          columns.filter(({ isMinor }) => !isMinor).length > 2
            ? 'stacked'
            : ''
        }
        aria-busy={isBusy}
      >
        <thead>
          <tr>
            {detail && (
              <th scope="col" class="expander">
                <span class="unseen">Details</span>
              </th>
            )}
            {columns.map((column) => (
              <Title key={column.title} column={column} order={order} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={keyOf(row)} columns={columns} row={row} detail={detail} />
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Row<T>({
  columns,
  row,
  detail,
}: {
  columns: Column<T>[]
  row: T
  detail: ((row: T) => ComponentChildren) | undefined
}) {
  const [isExpanded, setExpanded] = useState(false)
  // The whole row is a target for the pointer. Its button serves the keyboard.
  const onClick = ({ target }: Event) =>
    (target as Element).closest('a, button, dialog') || getSelection()?.toString() || setExpanded(!isExpanded)
  return (
    <>
      <tr {...(detail && { class: 'expandable', onClick })}>
        {detail && (
          <td class="expander">
            <button
              type="button"
              aria-label="Details"
              aria-expanded={isExpanded}
              onClick={() => setExpanded(!isExpanded)}
            />
          </td>
        )}
        {columns.map((column) => (
          <td key={column.title} class={kindOf(column)} data-label={column.isAct ? undefined : column.title}>
            {column.cell(row)}
          </td>
        ))}
      </tr>
      {detail && isExpanded && (
        <tr class="detail">
          <td colSpan={columns.length + 1}>
            <div>{detail(row)}</div>
          </td>
        </tr>
      )}
    </>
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
