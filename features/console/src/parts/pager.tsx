// The pages of a list. The address has the page's number, because a cursor can contain a row's data.
import type { ComponentProps } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import { parse } from '../json'
import { type Loaded, useLoad } from '../load'
import { keep, kept, useNoted } from '../route'
import { count } from '../text'
import { Table } from './table'

interface Page<T> {
  content: T
  /** The cursor of the following page. The last page has none. */
  next: unknown
  /** Whether it has no rows. A list as `content` shows that by itself. */
  isEmpty?: boolean
}

const isEmpty = (page: Page<unknown>) => page.isEmpty ?? (Array.isArray(page.content) && !page.content.length)

export interface Paged<T> extends Loaded<Page<T> & { index: number }> {
  turnTo: (index: number) => void
}

/**
 * Loads the page that the address names, or the last one if the list is shorter. After a copied link,
 * it reads the earlier pages to find the cursor.
 *
 * @param filters select the rows, so a change leads back to the first page
 * @param version loads the same page again when it changes
 */
export function usePages<T>(
  load: (after: unknown) => Promise<Page<T>>,
  filters: unknown[],
  { name = 'page', seconds = 0, version }: { name?: string; seconds?: number; version?: unknown } = {},
): Paged<T> {
  const [number, setNumber] = useNoted(name)
  const previous = useRef<unknown[]>(undefined)
  const cursors = useMemo(
    () => parse<unknown[]>((!previous.current && kept(`${name}.cursors`)) || '[null]'),
    filters,
  )
  previous.current ??= cursors
  const turnTo = (index: number) => {
    keep(`${name}.cursors`, JSON.stringify(cursors.slice(0, index + 1)))
    setNumber(index ? String(index + 1) : '')
  }
  const wanted = previous.current === cursors ? Math.max(0, Number.parseInt(number, 10) - 1) || 0 : 0
  if (previous.current !== cursors) {
    previous.current = cursors
    turnTo(0)
  }
  const loaded = useLoad(
    async () => {
      let last = wanted
      let index = Math.min(wanted, cursors.length - 1)
      for (;;) {
        const page = await load(cursors[index] ?? undefined)
        if (page.next) {
          cursors[index + 1] = page.next
        }
        if (index > 0 && !page.next && isEmpty(page)) {
          last = --index
        } else if (!page.next || index === last) {
          return { ...page, index }
        } else {
          index++
        }
      }
    },
    [cursors, wanted, version],
    seconds,
  )
  return { ...loaded, turnTo }
}

/** The buttons below a list. They also scroll back to the list's start. */
export function Pager({ of: { value, turnTo } }: { of: Paged<unknown> }) {
  const button = (label: string, index: number) => (
    <button
      type="button"
      onClick={({ currentTarget }) => {
        const list = currentTarget.closest('.list, td, section, main')
        if (list && list.getBoundingClientRect().top < 0) {
          list.scrollIntoView()
        }
        turnTo(index)
      }}
    >
      {label}
    </button>
  )
  return (
    value && (
      <>
        {value.index > 0 && button('Previous', value.index - 1)}{' '}
        {!!value.next && button('Next', value.index + 1)}
      </>
    )
  )
}

/** A table that cuts the given rows into pages. */
export function PagedTable<T>({
  name,
  size,
  filters = [],
  rows,
  ...table
}: ComponentProps<typeof Table<T>> & {
  /** Distinguishes this list's page number in the address from other lists' numbers. */
  name: string
  size: number
  filters?: unknown[]
}) {
  const page = usePages(
    async (after = 0) => {
      const start = Number(after)
      return {
        content: start,
        next: start + size < rows.length && start + size,
        isEmpty: start >= rows.length,
      }
    },
    filters,
    { name: `${name}.page`, version: rows.length },
  )
  const start = page.value && page.value.content < rows.length ? page.value.content : 0
  const shown = rows.slice(start, start + size)
  return (
    <>
      <Table {...table} rows={shown} />
      {rows.length > size && (
        <div class="tools" role="status">
          <span class="quiet">
            {count(start + 1)} to {count(start + shown.length)}, {count(rows.length)} in total
          </span>
          <Pager of={page} />
        </div>
      )}
    </>
  )
}
