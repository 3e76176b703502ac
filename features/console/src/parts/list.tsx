import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { refresh, useLoad } from '../load'
import { useNoted } from '../route'
import { count } from '../text'
import { Failure, Heading } from './page'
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
  version?: number
  /** Whether it is a part of a page, which may have other lists. */
  isInside?: boolean
  /** How often a list of changing numbers reloads itself. */
  seconds?: number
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
  adder: (onDone: () => void) => ComponentChildren
}) {
  const [version, setVersion] = useState(0)
  return (
    <>
      <Heading text={title} about={about}>
        {adder(() => setVersion(version + 1))}
      </Heading>
      <List {...list} version={version} />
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
  detail,
}: Listed<T>) {
  const [search, setSearch] = useNoted(isInside ? `${of}.search` : 'search')
  const [sort, setSort] = useNoted(isInside ? `${of}.sort` : 'sort')
  const [before, setBefore] = useState<unknown[]>([])
  const wanted = usePause(search)
  const after = before.at(-1)
  const page = useLoad(
    () => load({ search: wanted, sort, limit: ROWS + 1, after }),
    [of, wanted, sort, after, version],
    seconds,
  )
  const rows = page.value?.slice(0, ROWS) ?? []
  const last = rows.at(-1)
  const first = before.length * ROWS

  const isLoading = page.isLoading && !(seconds && page.value)
  const hasMore = (page.value?.length ?? 0) > ROWS
  /** A few rows among other things need no tools. */
  const isPlain = isInside && !hasMore && !search && !before.length

  const fromStart = (set: (value: string) => void) => (value: string) => {
    setBefore([])
    set(value)
  }

  const summary = () => {
    if (isLoading || page.failure) {
      return isLoading ? 'Loading …' : ''
    }
    return isPlain || !rows.length ? '' : `${count(first + 1)} to ${count(first + rows.length)}`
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
            onInput={(event) => fromStart(setSearch)(event.currentTarget.value)}
          />
          <button type="button" onClick={refresh}>
            Refresh
          </button>
        </div>
      )}
      {page.failure && <Failure refusal={page.failure} retry={refresh} />}
      <Table
        columns={columns}
        rows={rows}
        order={{ sort, onSort: fromStart(setSort) }}
        isBusy={isLoading}
        detail={detail}
        keyOf={(seconds && name) || JSON.stringify}
        empty={isLoading || page.failure ? '' : wanted ? `No matches for “${wanted}”.` : empty}
      />
      <div class="tools" role="status">
        <span class="quiet">{summary()}</span>
        {before.length > 0 && (
          <button type="button" onClick={() => setBefore(before.slice(0, -1))}>
            Previous
          </button>
        )}
        {last && !page.failure && hasMore && (
          <button
            type="button"
            onClick={() => page.isLoading || setBefore([...before, name && !sort ? name(last) : last])}
          >
            Next
          </button>
        )}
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
