import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { present } from '../few'
import { FRESH, useLoad } from '../load'
import type { History } from '../model'
import { Act, Change, changed, Opener, only } from '../parts/change'
import { Choice, Text, useDraft } from '../parts/fields'
import { ListPage } from '../parts/list'
import { Facts, Heading, Of, Section } from '../parts/page'
import { Uri } from '../parts/uri'
import { useMay } from '../rights'
import { go, showing, to, useNoted } from '../route'
import { bytes, count, plain, time } from '../text'
import { MATCHES } from './grants'
import { StoredEvents } from './stored'

const USUAL = 'default'

const PLACES: [string, string][] = [
  ['true', 'on disk'],
  ['false', 'in memory'],
]

const WHEN_FULL: [string, string][] = [
  ['drop_oldest', 'drop the oldest events'],
  ['refuse', 'refuse new events until consumers have processed the oldest'],
]

const place = ({ durable }: History) => (durable ? 'on disk' : 'in memory')

const findHistory = async (realm: string, uri: string, match: string) =>
  (await call('history.list', [realm], { search: uri })).find(
    (each) => each.uri === uri && each.match === match,
  )

export function Histories({ realm }: { realm: string }) {
  return (
    <ListPage
      title="Histories"
      about="Topics whose events are stored for consumers and for subscribers that were offline."
      adder={
        <Opener label="Add a history" does="history.set">
          {(close) => <Edit realm={realm} close={close} />}
        </Opener>
      }
      of="histories"
      columns={[
        {
          title: 'Topic',
          sort: 'uri',
          cell: ({ uri, match }: History) => (
            <Uri of={uri} href={showing(to('realms', realm, 'histories', uri), { match })} />
          ),
        },
        { title: 'Match', sort: 'match', isMinor: true, cell: ({ match }) => match },
        { title: 'Storage', sort: 'durable', cell: place },
        {
          title: 'Events',
          sort: 'stored_events',
          isNumber: true,
          cell: (history) => count(history.stored_events),
        },
        {
          title: 'Size',
          sort: 'stored_bytes',
          isNumber: true,
          isMinor: true,
          cell: (history) => bytes(history.stored_bytes),
        },
      ]}
      load={(part) => call('history.list', [realm], { ...part })}
      empty="This realm stores no events."
    />
  )
}

export function HistoryPage({ realm, name: uri }: { realm: string; name: string }) {
  const [match] = useNoted('match', 'exact')
  const mayRead = useMay('history.read')
  const history = useLoad(
    async () => present(await findHistory(realm, uri, match), `history “${uri}”`),
    [realm, uri],
    FRESH,
  )
  return (
    <>
      <Heading text={uri || '(everything)'}>
        {history.value && <Acts realm={realm} history={history.value} />}
      </Heading>
      <Of loaded={history}>
        {(value) => (
          <>
            <Facts
              of={[
                ['Events', count(value.stored_events)],
                ['Size', bytes(value.stored_bytes)],
                ['Oldest', value.oldest_at ? time(value.oldest_at) : '–'],
                ['Latest', value.latest_at ? time(value.latest_at) : '–'],
                ['Match', value.match],
                ['Kept', place(value)],
                ['Maximum events', value.events ? count(value.events) : USUAL],
                ['Maximum size', value.size || USUAL],
                ['Maximum age', value.time ?? USUAL],
                ['When full', value.full ? new Map(WHEN_FULL).get(value.full) : undefined],
                ['Replicas', value.durable ? value.copies : undefined],
                ['While replicas are missing', value.durable ? plain(value.copies_missing) : undefined],
                ['Zone replication', value.durable ? plain(value.zone_replication) : undefined],
              ]}
            />
            {mayRead && (
              <Section title="Events">
                {value.durable ? (
                  <StoredEvents realm={realm} history={value} />
                ) : (
                  <p class="empty">Only histories on disk can be browsed.</p>
                )}
              </Section>
            )}
          </>
        )}
      </Of>
    </>
  )
}

function Acts({ realm, history }: { realm: string; history: History }) {
  const { uri, match, stored_events: events } = history
  return (
    <>
      <Opener label="Edit" does="history.set">
        {(close) => <Edit realm={realm} history={history} close={close} />}
      </Opener>
      <Act
        label="Clear"
        does="history.clear"
        args={[realm, uri, match]}
        title={`Delete the events of “${uri}”?`}
        isDanger
        before={{ events }}
        after={{ events: 0 }}
      >
        <p>All nodes delete the events. This cannot be undone.</p>
      </Act>
      <Act
        label="Delete"
        does="history.delete"
        args={[realm, uri, match]}
        title={`Delete the history “${uri}”?`}
        isDanger
        before={{ uri, match, events }}
        onDone={() => go(to('realms', realm, 'histories'))}
      >
        <p>Its events are deleted with it. This cannot be undone.</p>
      </Act>
    </>
  )
}

/** Adds a history, or edits one. */
function Edit({ realm, history, close }: { realm: string; history?: History; close: () => void }) {
  // A limit of 0 stands for the default.
  const [before] = useState<Record<string, unknown>>(
    history ? { ...history, events: history.events || null, size: history.size || null } : {},
  )
  const [after, field, setAfter] = useDraft({ match: 'exact', durable: true, ...before })
  // The node refuses these for a history in memory, and the form hides them.
  const { copies: _copies, full: _full, zone_replication: _zones, ...common } = after
  const setDurable = (durable: boolean) => setAfter({ ...common, durable })
  const bound = (key: string) => ({ ...field(key), placeholder: USUAL, isOptional: true })
  const [uri, match] = [String(after.uri ?? ''), String(after.match)]
  return (
    <Change
      title={history ? `Edit “${uri}”` : 'Add a history'}
      verb={history ? 'Save' : 'Add'}
      before={before}
      after={after}
      apply={(force) =>
        ask('history.set', [realm, { ...changed(before, after), uri, match }], {
          ...only(history?.uri),
          ...force,
        })
      }
      close={close}
    >
      {!history && <Text label="Topic" {...field('uri')} />}
      {!history && <Choice label="Match" of={MATCHES} value={match} onChoose={field('match').onInput} />}
      {!history && (
        <Choice
          label="Storage"
          of={PLACES}
          value={String(after.durable)}
          onChoose={(text) => setDurable(text === 'true')}
        />
      )}
      <Text label="Maximum events" {...bound('events')} />
      <Text label="Maximum size" hint="Such as 64MiB." {...bound('size')} />
      <Text label="Maximum age" hint="Such as 7d, or off for no limit." {...bound('time')} />
      {after.durable === true && (
        <Choice
          label="When full"
          of={WHEN_FULL}
          value={String(after.full ?? 'drop_oldest')}
          onChoose={field('full').onInput}
        />
      )}
      {after.durable === true && <Text label="Replicas" {...bound('copies')} />}
    </Change>
  )
}
