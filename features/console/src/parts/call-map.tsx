// Users on the left, procedures on the right, and a line for each pair. The page's table has the same figures.

import { useState } from 'preact/hooks'
import type { TrafficRow } from '../model'
import { realmOfPage, showing, to } from '../route'
import { count } from '../text'

const LINES_MAX = 30
const ROW_HEIGHT = 30
const STROKE_MAX = 10
/** The share of failed calls from which a line is marked. */
const FAILING = 0.05

/** A user or a procedure. */
type End = { key: string; name: string; realm: string; calls: number }
type Line = { user: string; procedure: string; calls: number; errors: number }

const keyOf = (side: string, realm: string, name = '') => JSON.stringify([side, realm, name])

function endsOf(rows: TrafficRow[], side: 'authid' | 'uri'): End[] {
  const ends = new Map<string, End>()
  for (const { realm, calls = 0, [side]: name = '' } of rows) {
    const key = keyOf(side, realm, name)
    ends.set(key, { key, name, realm, calls: calls + (ends.get(key)?.calls ?? 0) })
  }
  // By name, so that nothing moves when the figures change.
  return [...ends.values()].toSorted((one, other) => one.key.localeCompare(other.key))
}

export function CallMap({ rows }: { rows: TrafficRow[] }) {
  const [chosen, choose] = useState<string>()
  const shown = rows.toSorted((one, other) => (other.calls ?? 0) - (one.calls ?? 0)).slice(0, LINES_MAX)
  const users = endsOf(shown, 'authid')
  const procedures = endsOf(shown, 'uri')
  const lines: Line[] = shown.map(({ realm, authid, uri, calls = 0, errors = 0 }) => ({
    user: keyOf('authid', realm, authid),
    procedure: keyOf('uri', realm, uri),
    calls,
    errors,
  }))
  const touchesChosen = ({ user, procedure }: Line) => user === chosen || procedure === chosen
  const highlighted = lines.some(touchesChosen) ? lines.filter(touchesChosen) : lines
  const busiest = Math.max(1, ...lines.map(({ calls }) => calls))
  const height = ROW_HEIGHT * Math.max(users.length, procedures.length)
  const middle = (ends: End[], key: string) =>
    (height * (ends.findIndex((end) => end.key === key) + 0.5)) / ends.length
  const hasSeveralRealms = new Set(shown.map(({ realm }) => realm)).size > 1

  const column = (label: string, ends: End[]) => (
    <ul aria-label={label} style={{ height }}>
      {ends.map(({ key, name, realm, calls }) => (
        <li key={key}>
          <button
            type="button"
            title={`${name} in ${realm}: ${count(calls)} calls`}
            aria-pressed={key === chosen}
            class={highlighted.some(({ user, procedure }) => [user, procedure].includes(key)) ? '' : 'aside'}
            onClick={() => choose(key === chosen ? undefined : key)}
          >
            {name} {hasSeveralRealms && <span class="quiet">{realm}</span>}
          </button>
        </li>
      ))}
    </ul>
  )

  return (
    <figure class="call-map">
      {column('Users', users)}
      <svg
        viewBox={`0 0 100 ${height}`}
        height={height}
        preserveAspectRatio="none"
        role="img"
        aria-label={`${users.length} users call ${procedures.length} procedures`}
      >
        {lines.map((line) => {
          const from = middle(users, line.user)
          const to = middle(procedures, line.procedure)
          const isFailing = line.errors > 0 && line.errors >= FAILING * line.calls
          return (
            <path
              key={line.user + line.procedure}
              class={`${isFailing ? 'failing' : ''} ${highlighted.includes(line) ? '' : 'aside'}`}
              d={`M0 ${from} C50 ${from} 50 ${to} 100 ${to}`}
              stroke-width={1 + (STROKE_MAX - 1) * Math.sqrt(line.calls / busiest)}
            >
              <title>{`${count(line.calls)} calls, ${count(line.errors)} errors`}</title>
            </path>
          )
        })}
      </svg>
      {column('Procedures', procedures)}
      <figcaption class="quiet">
        A thicker line means more calls. On a dashed red line, at least {FAILING * 100}% of them failed.
        Select a user or a procedure to highlight its lines. Calls that reached no callee are under{' '}
        <a href={showing(to('why', 'losses'), { realm: realmOfPage() })}>Lost messages</a>.
        {rows.length > shown.length && ` Only the ${LINES_MAX} busiest pairs are drawn.`}
      </figcaption>
    </figure>
  )
}
