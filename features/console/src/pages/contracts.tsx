// The API documentation of a realm: its described procedures and topics.
import {
  callOf,
  contractOf,
  type Described,
  type Example,
  ROUTES_MAX,
  type Route,
  receives,
  routesOf,
  type Side,
  stemOf,
  topicOf,
} from '../contracts'
import { FRESH, useLoad } from '../load'
import type { RealmContract } from '../model'
import { Text } from '../parts/fields'
import { Heading, Of, Section } from '../parts/page'
import { PagedTable } from '../parts/pager'
import { Json } from '../parts/payload'
import { SchemaView, Type, typesUsedBy } from '../parts/schema'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { useMay } from '../rights'
import { showing, to, useNoted } from '../route'
import { count } from '../text'
import { Members } from './routes'

const TITLE = 'Procedures and topics'
const ROWS = 100
const ROUTES_SHOWN = 10

const MEMBERS = { procedures: 'Callees', topics: 'Subscribers' }

export function Contracts({ realm }: { realm: string }) {
  const contract = useLoad(() => contractOf(realm), [realm])
  const [filter, setFilter] = useNoted('filter')
  return (
    <>
      <Heading
        text={TITLE}
        about="Everything that contracts, administrators and connected callees describe."
      />
      <div class="tools">
        <Text label="Filter by URI" value={filter} onInput={setFilter} isOptional />
      </div>
      <Of loaded={contract}>
        {(value) => (
          <>
            <Section title="Procedures">
              <Index realm={realm} side="procedures" contract={value} filter={filter} />
            </Section>
            <Section title="Topics">
              <Index realm={realm} side="topics" contract={value} filter={filter} />
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

interface Place {
  realm: string
  side: Side
  contract: RealmContract
}

function Index({ realm, side, contract, filter }: Place & { filter: string }) {
  const routes = useLoad(() => routesOf(realm, side), [realm, side], FRESH).value
  const found = Object.entries(contract[side]).filter(([uri]) =>
    uri.toLowerCase().includes(filter.toLowerCase()),
  )
  const members = (uri: string) =>
    routes && routes.length < ROUTES_MAX
      ? count(
          routes
            .filter((route) => receives(route, uri))
            .reduce((sum, route) => sum + (route.callees ?? route.subscribers ?? 0), 0),
        )
      : ''
  return (
    <PagedTable
      name={side}
      size={ROWS}
      filters={[filter]}
      rows={found}
      keyOf={([uri]) => uri}
      empty={filter ? 'Nothing matches the filter.' : `This realm has no described ${side}.`}
      columns={[
        {
          title: 'URI',
          cell: ([uri]) => <Uri of={uri} href={to('realms', realm, 'contracts', side, uri)} />,
        },
        {
          title: 'Description',
          isWide: true,
          cell: ([, it]) => it.title ?? it.description?.split('\n', 1),
        },
        { title: MEMBERS[side], isNumber: true, cell: ([uri]) => members(uri) },
      ]}
    />
  )
}

/** The page of one procedure or topic, at `contracts/SIDE/URI`. */
export function ContractPage({
  realm,
  id,
  below: uri = '',
}: {
  realm: string
  id: string
  below: string | undefined
}) {
  const side: Side = id === 'topics' ? 'topics' : 'procedures'
  const contract = useLoad(() => contractOf(realm), [realm])
  const all = contract.value?.[side] ?? {}
  const described = Object.hasOwn(all, uri) ? all[uri] : undefined
  const mayTry = useMay('try.call')
  const tryIt = (label: string, example: Example | undefined) =>
    mayTry &&
    described && (
      <a class="button" href={showing(to('realms', realm, 'try'), request(side, uri, described, example))}>
        {label}
      </a>
    )
  return (
    <>
      <Heading text={uri || TITLE} about={described?.title ?? undefined}>
        {tryIt('Try it', described?.examples?.[0])}
      </Heading>
      <Of loaded={contract}>
        {(value) =>
          described ? (
            <>
              {described.description && <p>{described.description}</p>}
              <Schemas described={described} types={value.types} />
              {described.examples?.map((example, at) => (
                <Section
                  key={at}
                  title={`Example ${at + 1}`}
                  actions={tryIt(`Try example ${at + 1}`, example)}
                >
                  <Json title="JSON" of={example} />
                </Section>
              ))}
              <Section title={MEMBERS[side]}>
                <Receivers realm={realm} side={side} uri={uri} />
              </Section>
              <details>
                <summary>Full description, with all constraints</summary>
                <Json title="JSON" of={described} />
              </details>
            </>
          ) : (
            <p class="empty">This realm has no description of this URI.</p>
          )
        }
      </Of>
    </>
  )
}

/** Returns the values with which the page "Try it" sends an example. */
function request(side: Side, uri: string, { positional }: Described, example: Example | undefined) {
  if (side === 'topics') {
    const args = example?.payload === undefined ? '' : JSON.stringify([example.payload])
    return { action: 'publish', topic: topicOf(uri, example ?? {}), args }
  }
  const { args, kwargs } = example ? callOf(positional?.map(String) ?? [], example.arguments ?? {}) : {}
  return { procedure: uri, args: JSON.stringify(args) ?? '', kwargs: JSON.stringify(kwargs) ?? '' }
}

function Schemas({ described, types }: { described: Described; types: RealmContract['types'] }) {
  const { positional, errors } = described
  const parts: [string, unknown][] = [
    ['Arguments', described.arguments],
    ['Result', described.result],
    ['Progress', described.progress],
    ['Payload', described.payload],
  ]
  return (
    <>
      {parts
        .filter(([, schema]) => schema !== undefined)
        .map(([title, schema]) => (
          <Section key={title} title={title}>
            <SchemaView
              of={schema}
              positional={title === 'Arguments' ? positional?.map(String) : undefined}
            />
          </Section>
        ))}
      {Object.keys(errors ?? {}).length > 0 && (
        <Section title="Errors">
          <Table
            rows={Object.entries(errors ?? {})}
            columns={[
              { title: 'URI', cell: ([uri]) => <Uri of={uri} /> },
              { title: 'Details', cell: ([, { details }]) => details !== undefined && <Type of={details} /> },
              { title: 'Description', isWide: true, cell: ([, { description }]) => description },
            ]}
          />
        </Section>
      )}
      {typesUsedBy([parts, errors], types).map((name) => (
        <Section key={name} title={`Type ${name}`}>
          <SchemaView of={types[name]} />
        </Section>
      ))}
    </>
  )
}

/** The sessions that get the URI's messages now, by registration or subscription. */
function Receivers({ realm, side, uri }: { realm: string; side: Side; uri: string }) {
  const load = async (): Promise<Route[]> => {
    // A large realm's first routes may lack the exact ones, and the search lacks shorter prefixes.
    const lists = await Promise.all([routesOf(realm, side, stemOf(uri)), routesOf(realm, side)])
    const byId = new Map(lists.flat().map((route) => [route.id, route]))
    return [...byId.values()].filter((route) => receives(route, uri))
  }
  const routes = useLoad(load, [realm, side, uri], FRESH)
  const kind = side === 'procedures' ? 'registration' : 'subscription'
  return (
    <Of loaded={routes}>
      {(all) => (
        <PagedTable
          name={kind}
          size={ROUTES_SHOWN}
          rows={all}
          keyOf={({ id }) => id}
          empty={`No client has a ${kind} for this URI now.`}
          columns={[
            {
              title: 'URI',
              cell: (route) => <Uri of={route.uri} href={to('realms', realm, `${kind}s`, route.id)} />,
            },
            { title: 'Match', isMinor: true, cell: ({ match }) => match },
            { title: 'Sessions', cell: ({ id }) => <Members realm={realm} id={id} of={kind} /> },
          ]}
        />
      )}
    </Of>
  )
}
