// Calls, publishes and subscribes with a chosen user's permissions.
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { call, type Refusal } from '../api'
import { parse } from '../json'
import { asRefusal, useLoad } from '../load'
import type { Outcome, SessionRoute, User } from '../model'
import { useArguments } from '../parts/arguments'
import { EventTable, type ShownEvent } from '../parts/events'
import { Choice, Text } from '../parts/fields'
import { ExternalGroups, groupsKeyword } from '../parts/groups'
import { usePause } from '../parts/list'
import { Failure, Heading, Remarks, Tag } from '../parts/page'
import { PayloadViewer } from '../parts/payload'
import { Uri } from '../parts/uri'
import { useRecording, type Wanted } from '../recording'
import { useWho } from '../rights'
import { showing, to, useNoted, useNotedFlag } from '../route'
import { count, counted } from '../text'
import { MATCHES } from './grants'

const SUGGESTIONS = 20
const EVENTS_SHOWN = 100

interface Actor {
  realm: string
  user: string
  groups: string
}

/** Returns names from a list procedure that contain what has been typed. */
function useSuggestions<T>(
  list: string,
  realm: string,
  typed: string,
  nameOf: (item: T) => string,
): string[] {
  const search = usePause(typed)
  const found = useLoad(() => call<T[]>(list, [realm], { search, limit: SUGGESTIONS }), [list, realm, search])
  return found.value?.map(nameOf) ?? []
}

export function TryIt({ realm }: { realm: string }) {
  const { login } = useWho()
  const [user, setUser] = useNoted('user', login.realm ? login.user : '')
  const [groups, setGroups] = useNoted('groups')
  const actor = { realm, user, groups }
  const [action, setAction] = useNoted('action', 'call')
  const users = useSuggestions<User>('user.list', realm, user, ({ username }) => username)
  const settings = useLoad(async () => (login.realm ? null : call('realm.get', [realm])), [realm])
  const isOpen = settings.value?.security_status === 'disabled'
  return (
    <>
      <Heading
        text="Try it"
        about="These are real messages. They have the chosen user's permissions, and the audit log records them under your name."
      />
      <div class="tools">
        <Text
          label="As user"
          placeholder={isOpen ? 'not needed in this realm' : 'required'}
          value={user}
          onInput={setUser}
          suggestions={users}
          isOptional
        />
        {!isOpen && <ExternalGroups value={groups} onInput={setGroups} />}
      </div>
      <div class="panels">
        <section class="card" aria-label="Send">
          <div class="tabs">
            {['Call', 'Publish'].map((tab) => (
              <button
                key={tab}
                type="button"
                aria-pressed={action === tab.toLowerCase()}
                onClick={() => setAction(tab.toLowerCase())}
              >
                {tab}
              </button>
            ))}
          </div>
          {action === 'publish' ? <Publish {...actor} /> : <Call {...actor} />}
        </section>
        <section class="card" aria-label="Receive">
          <h2>Subscribe</h2>
          {/* A subscription ends when its user changes. */}
          <Subscribe key={JSON.stringify(actor)} {...actor} />
        </section>
      </div>
    </>
  )
}

function Call(actor: Actor) {
  const { realm, user, groups } = actor
  const [procedure, setProcedure] = useNoted('procedure')
  const procedures = useSuggestions<SessionRoute>('registration.list', realm, procedure, ({ uri }) => uri)
  const settled = usePause(procedure)
  const described = useLoad(
    async () => (settled ? call('registration.describe', [realm, settled]).catch(() => null) : null),
    [realm, settled],
  )
  const description = described.value ?? undefined
  const [fields, read] = useArguments(description)
  return (
    <Request
      actor={actor}
      verb="Send the call"
      send={() => call('try.call', [realm, procedure], { user, ...groupsKeyword(groups), ...read() })}
      why={showing(to('why', 'may'), { realm, user, groups, uri: procedure })}
      result={(outcome) => (
        <>
          <h2>Result</h2>
          <PayloadViewer of={outcome} />
        </>
      )}
    >
      <Text
        label="Procedure"
        placeholder="com.example.add"
        hint={typeof description?.description === 'string' ? description.description : ''}
        value={procedure}
        onInput={setProcedure}
        suggestions={procedures}
      />
      {fields}
    </Request>
  )
}

function Publish(actor: Actor) {
  const { realm, user, groups } = actor
  const [topic, setTopic] = useNoted('topic')
  const [retain, setRetain] = useNotedFlag('retain')
  const topics = useSuggestions<SessionRoute>('subscription.list', realm, topic, ({ uri }) => uri)
  const [fields, read] = useArguments()
  return (
    <Request
      actor={actor}
      verb="Send the event"
      send={() => call('try.publish', [realm, topic], { user, ...groupsKeyword(groups), retain, ...read() })}
      why={showing(to('why', 'may'), { realm, user, groups, action: 'event', uri: topic, to: user })}
      result={({ kwargs }) => <p>Published with the id {String(kwargs?.publication_id)}.</p>}
    >
      <Text
        label="Topic"
        placeholder="com.example.news"
        value={topic}
        onInput={setTopic}
        suggestions={topics}
      />
      {fields}
      <label>
        <input type="checkbox" checked={retain} onChange={() => setRetain(!retain)} /> Retain the event
      </label>
    </Request>
  )
}

/**
 * A form that sends one request, and shows its outcome while the actor stays the same. `why` is the page
 * that explains a refusal.
 */
function Request({
  actor,
  verb,
  send,
  why,
  result,
  children,
}: {
  actor: Actor
  verb: string
  send: () => Promise<Outcome>
  why: string
  result: (outcome: Outcome) => ComponentChildren
  children: ComponentChildren
}) {
  const sender = JSON.stringify(actor)
  const [state, setState] = useState<{
    sender?: string
    isBusy?: boolean
    outcome?: Outcome
    millis?: number
    failure?: Refusal
  }>({})
  const { isBusy, outcome, millis = 0, failure }: typeof state = state.sender === sender ? state : {}
  const submit = async (event: Event) => {
    event.preventDefault()
    setState({ sender, isBusy: true })
    const start = performance.now()
    try {
      setState({ sender, outcome: await send(), millis: performance.now() - start })
    } catch (refused) {
      setState({ sender, failure: asRefusal(refused) })
    }
  }
  return (
    <form onSubmit={submit}>
      {children}
      <div class="tools">
        <button type="submit" class="main" disabled={isBusy}>
          {verb}
        </button>
        <span role="status">
          {outcome && <Tag state={outcome.error ? 'error' : 'success'} />}{' '}
          <span class="quiet">{isBusy ? 'Waiting …' : outcome && `after ${count(millis)} ms`}</span>
        </span>
      </div>
      {failure && <Failure refusal={failure} />}
      {outcome && (outcome.error ? <Refused outcome={outcome} why={why} /> : result(outcome))}
    </form>
  )
}

function Refused({ outcome, why }: { outcome: Outcome; why: string }) {
  return (
    <>
      <p class="note bad">
        <Uri of={outcome.error ?? ''} />{' '}
        {outcome.error?.startsWith('wamp.error.') && <a href={why}>Find out why</a>}
      </p>
      <PayloadViewer of={outcome} />
    </>
  )
}

function Subscribe({ realm, user, groups }: Actor) {
  const [topic, setTopic] = useNoted('subscribe')
  const [match, setMatch] = useNoted('match', 'exact')
  const [wanted, setWanted] = useState<Wanted>()
  const [{ state, lines, total, remarks, failure, result }, stop] = useRecording(wanted)
  const isRunning = wanted !== undefined && state !== 'ended'
  const submit = (event: Event) => {
    event.preventDefault()
    if (isRunning) {
      stop()
    } else {
      setWanted({
        procedure: 'try.subscribe',
        args: [realm, topic],
        kwargs: { user, ...groupsKeyword(groups), match },
      })
    }
  }
  const latest = lines.slice(-EVENTS_SHOWN).map((line) => parse<ShownEvent & { left_out?: number }>(line))
  const refusal = result as Outcome | undefined
  return (
    <>
      <form onSubmit={submit}>
        <div class="fields">
          <Text label="Topic or pattern" placeholder="com.example." value={topic} onInput={setTopic} />
          <Choice label="Match" of={MATCHES} value={match} onChoose={setMatch} />
        </div>
        <div class="tools">
          <button type="submit" class={isRunning ? '' : 'main'}>
            {isRunning ? 'Unsubscribe' : 'Subscribe'}
          </button>
          <span role="status">{state === 'running' && <Tag state="live" />}</span>
          {total > 0 && (
            <span class="quiet">
              {total > EVENTS_SHOWN ? `the latest ${EVENTS_SHOWN} events` : counted(total, 'event')}
            </span>
          )}
        </div>
      </form>
      {failure && <Failure refusal={failure} />}
      {refusal?.error && <Refused outcome={refusal} why={to('realms', realm, 'users', user)} />}
      <Remarks of={remarks} />
      <Remarks
        of={
          latest.some(({ left_out }) => left_out)
            ? ['Some events were skipped, because the topic is too busy']
            : []
        }
      />
      <EventTable
        events={latest.filter(({ left_out }) => !left_out).toReversed()}
        empty={isRunning ? 'Waiting for events.' : 'Events appear here, newest first.'}
      />
    </>
  )
}
