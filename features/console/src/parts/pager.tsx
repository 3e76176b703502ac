// The pages of a list. The address has the page's number, because a cursor can contain a row's data.
import { useMemo, useRef } from 'preact/hooks'
import { parse } from '../json'
import { type Loaded, useLoad } from '../load'
import { keep, kept, useNoted } from '../route'

interface Page<T> {
  content: T
  /** The cursor of the following page. The last page has none. */
  next: unknown
}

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
      for (let index = Math.min(wanted, cursors.length - 1); ; index++) {
        const page = await load(cursors[index] ?? undefined)
        if (page.next) {
          cursors[index + 1] = page.next
        }
        if (!page.next || index === wanted) {
          return { ...page, index }
        }
      }
    },
    [cursors, wanted, version],
    seconds,
  )
  return { ...loaded, turnTo }
}

export const Pager = ({ of: { value, turnTo } }: { of: Paged<unknown> }) =>
  value && (
    <>
      {value.index > 0 && (
        <button type="button" onClick={() => turnTo(value.index - 1)}>
          Previous
        </button>
      )}
      {!!value.next && (
        <button type="button" onClick={() => turnTo(value.index + 1)}>
          Next
        </button>
      )}
    </>
  )
