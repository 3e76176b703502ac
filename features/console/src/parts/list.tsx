import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { refresh } from '../load'
import { useNoted } from '../route'
import { count } from '../text'
import { Heading, LoadFailure } from './page'
import { Pager, usePages } from './pager'
import { type Column, Table } from './table'

/** Which part of a list the node is asked for. */
export interface Part {
  search?: string
  sort?: string
  limit: number
  after?: unknown
}

interface Listed<T> {
  /** What is in it, such as `users`. */
  of: string
  columns: Column<T>[]
  load: (part: Part) => Promise<T[]>
  /** What the next page begins behind, in the usual order; the whole row where it has no name. */
  name?: (row: T) => string | number
  empty: string
  /** Another one has the list loaded again. */
  version?: number | string
  /** Whether it is a part of a page, which may have other lists. */
  isInside?: boolean
  /** How often a list of changing numbers reloads itself. */
  seconds?: number
  /** Counts all rows of a list that can be long. It is too costly to poll while it is searched or sorted. */
  total?: () => Promise<number>
  detail?: (row: T) => ComponentChildren
}

const ROWS = 50
const PAUSE = 300

/** A page that is one list, with a button that adds to it. */
export function ListPage<T extends object>({
  title,
  about,
  adder,
  ...list
}: Listed<T> & {
  title: string
  about?: string
  adder: ComponentChildren
}) {
  return (
    <>
      <Heading text={title} about={about}>
        {adder}
      </Heading>
      <List {...list} />
    </>
  )
}

/** A list that the node searches, sorts and cuts into pages, however long it is. */
export function List<T extends object>({
  of,
  columns,
  load,
  name,
  empty,
  version = 0,
  isInside = false,
  seconds = 0,
  total,
  detail,
}: Listed<T>) {
  const prefix = isInside ? `${of}.` : ''
  const [search, setSearch] = useNoted(`${prefix}search`)
  const [sort, setSort] = useNoted(`${prefix}sort`)
  const wanted = usePause(search)
  const page = usePages(
    async (after) => {
      const [found, all] = await Promise.all([
        load({ search: wanted, sort, limit: ROWS + 1, after }),
        total?.().catch(() => undefined), // The user may be allowed to list, but not to count.
      ])
      const last = found.length > ROWS && found[ROWS - 1]
      return {
        content: { rows: found.slice(0, ROWS), all },
        next: last && (name && !sort ? name(last) : last),
        isEmpty: !found.length,
      }
    },
    [of, wanted, sort],
    { name: `${prefix}page`, seconds: total && (wanted || sort) ? 0 : seconds, version },
  )
  const { rows = [], all } = page.value?.content ?? {}
  const first = (page.value?.index ?? 0) * ROWS

  const isLoading = page.isLoading && !(seconds && page.value)
  /** A few rows among other things need no tools. */
  const isPlain = isInside && !page.value?.next && !search && !first

  const summary = () => {
    if (isLoading) {
      return 'Loading …'
    }
    const range = `${count(first + 1)} to ${count(first + rows.length)}`
    return isPlain || !rows.length ? '' : all === undefined ? range : `${range}, ${count(all)} in total`
  }

  return (
    <div class="list">
      {!isPlain && (
        <div class="tools">
          <input
            type="search"
            aria-label={`Search ${of}`}
            placeholder={`Search ${of}`}
            value={search}
            onInput={(event) => setSearch(event.currentTarget.value)}
          />
          <button type="button" onClick={refresh}>
            Refresh
          </button>
        </div>
      )}
      <LoadFailure of={page} />
      <Table
        columns={columns}
        rows={rows}
        order={{ sort, onSort: setSort }}
        isBusy={isLoading}
        detail={detail}
        keyOf={(seconds && name) || JSON.stringify}
        empty={isLoading || page.failure ? '' : wanted ? `No matches for “${wanted}”.` : empty}
      />
      <div class="tools" role="status">
        <span class="quiet">{summary()}</span>
        <Pager of={page} />
      </div>
    </div>
  )
}

/** Returns a text when it has not changed for a moment, so that not each letter is a request. */
export function usePause(text: string): string {
  const [settled, setSettled] = useState(text)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => {
    timer.current = setTimeout(() => setSettled(text), PAUSE)
    return () => clearTimeout(timer.current)
  }, [text])
  return settled
}
