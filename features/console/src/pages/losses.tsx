import { call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Loss, Passage } from '../model'
import { Advice } from '../parts/advice'
import { Choice } from '../parts/fields'
import { Heading, Of } from '../parts/page'
import { PagedTable } from '../parts/pager'
import { Party, sessionOf, useScope } from '../parts/scope'
import type { Column } from '../parts/table'
import { Uri } from '../parts/uri'
import { useNoted } from '../route'
import { count, labelOf, sentence, when } from '../text'

const ROWS = 200

const FOLLOWING = ['starling.trace', 'starling.try.subscribe']

/** Whoever stops a trace cancels a call, and has lost nothing. */
const lost = async (args: string[]) =>
  (await call('why.dropped', args)).filter(
    ({ uri, cause }) => !FOLLOWING.includes(uri ?? '') || cause !== 'canceled',
  )

/** What a message is, from whom and for whom. */
export function Message({ of, hasRealm }: { of: Passage; hasRealm: boolean }) {
  return (
    <>
      <span class="quiet">{of.type}</span> <Uri of={of.uri} />
      <div>
        <Party realm={of.realm} party={of.from} /> to <Party realm={of.realm} party={of.to} />
        {hasRealm && <span class="quiet"> in {of.realm}</span>}
      </div>
    </>
  )
}

const columns = (hasRealm: boolean): Column<Loss>[] => [
  { title: 'Last', isMinor: true, cell: (loss) => when(loss.time) },
  { title: 'Node', isMinor: true, cell: (loss) => loss.node },
  { title: 'Message', cell: (loss) => <Message of={loss} hasRealm={hasRealm} /> },
  {
    title: 'Cause and remedy',
    isWide: true,
    cell: (loss) => (
      <div class="words">
        {sentence(loss.text ?? '')}
        <div class="quiet">
          <Advice realm={loss.realm} text={sentence(loss.remedy)} />
        </div>
      </div>
    ),
  },
  { title: 'Times', isNumber: true, cell: (loss) => count(loss.number) },
]

/** Who has missed events, and whose requests were refused. */
export function Losses() {
  const scope = useScope()
  const [cause, setCause] = useNoted('cause')
  const losses = useLoad(() => lost(scope.args), [scope.realm], FRESH)
  const causes = new Set([...(losses.value?.map((loss) => loss.cause ?? '') ?? []), cause])
  return (
    <>
      <Heading
        text="Lost messages"
        about="Sessions that missed events or had requests refused, on all nodes, newest first."
      />
      <div class="tools">
        {scope.choice}
        <Choice
          label="Cause"
          of={[
            ['', 'All causes'],
            ...[...causes]
              .filter(Boolean)
              .sort()
              .map((key): [string, string] => [key, labelOf(key)]),
          ]}
          value={cause}
          onChoose={setCause}
        />
      </div>
      <Of loaded={losses}>
        {(value) => (
          <Latest
            losses={value.filter((loss) => !cause || loss.cause === cause)}
            hasRealm={!scope.realm}
            filters={[scope.realm, cause]}
          />
        )}
      </Of>
    </>
  )
}

/** What one session has lost. */
export function LossesOf({ realm, session }: { realm: string; session: number }) {
  const losses = useLoad(() => lost([realm]), [realm], FRESH)
  const isOwn = ({ from, to }: Loss) => [from, to].map(sessionOf).includes(session)
  return (
    <Of loaded={losses}>
      {(value) => <Latest losses={value.filter(isOwn)} hasRealm={false} filters={[]} />}
    </Of>
  )
}

function Latest({ losses, hasRealm, filters }: { losses: Loss[]; hasRealm: boolean; filters: string[] }) {
  return (
    <PagedTable
      name="losses"
      size={ROWS}
      filters={filters}
      columns={columns(hasRealm)}
      rows={losses}
      keyOf={({ node, type, uri, from, to, cause }) => JSON.stringify([node, type, uri, from, to, cause])}
      empty="Nothing was lost or refused recently."
    />
  )
}
