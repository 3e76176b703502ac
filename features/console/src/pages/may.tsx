// Whether something would work, and which rule decides. Nothing is sent.

import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { call } from '../api'
import { useLoad } from '../load'
import type { Explanation, Grant, Verdict } from '../model'
import { moodOf } from '../moods'
import { Advice } from '../parts/advice'
import { Choice, Text } from '../parts/fields'
import { ExternalGroups, groupsKeyword } from '../parts/groups'
import { Heading, Of, Tag } from '../parts/page'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { useWho } from '../rights'
import { useNoted } from '../route'
import { capital, plain } from '../text'
import { PERMISSIONS, resource } from './grants'

interface Question {
  realm: string
  user: string
  groups: string
  action: string
  uri: string
  /** Who should get an event. */
  receiver: string
  address: string
}

const ACTIONS: [string, string][] = [
  ['call', 'call'],
  ['event', 'publish'],
]

/** Follows a call or an event on its way: login, right, registration or subscription, receiver. */
export function MayPage() {
  const who = useWho()
  const [chosen, setRealm] = useNoted('realm')
  const [user, setUser] = useNoted('user')
  const [groups, setGroups] = useNoted('groups')
  const [action, setAction] = useNoted('action', 'call')
  const [uri, setUri] = useNoted('uri')
  const [receiver, setReceiver] = useNoted('to')
  const [address, setAddress] = useNoted('address')
  const realm = chosen || who.realm
  const question = { realm, user, groups, action, uri, receiver, address }
  // A link with a complete question shows its answer.
  const [asked, setAsked] = useState(
    chosen && user && uri && (action === 'call' || receiver) ? question : undefined,
  )
  const answer = useLoad(async () => (asked ? await judge(asked) : null), [asked])
  return (
    <>
      <Heading
        text="Would it work?"
        about="Checks rule by rule, on all nodes, whether a call or an event would be delivered now. Nothing is sent."
      />
      <Form
        onAsk={() => {
          setRealm(realm)
          setAsked(question)
        }}
      >
        {!who.login.realm && <Choice label="Realm" of={who.realms} value={realm} onChoose={setRealm} />}
        <Text label="User" value={user} onInput={setUser} />
        <ExternalGroups value={groups} onInput={setGroups} />
        <Text label="From the address" placeholder="any" value={address} onInput={setAddress} isOptional />
        <Choice label="Wants to" of={ACTIONS} value={action} onChoose={setAction} />
        <Text label={action === 'call' ? 'Procedure' : 'Topic'} value={uri} onInput={setUri} />
        {action === 'event' && (
          <Text label="For the user or session" value={receiver} onInput={setReceiver} />
        )}
      </Form>
      {asked && (
        <Of loaded={answer}>
          {(verdict) => verdict && !answer.failure && <Rules {...verdict} realm={asked.realm} />}
        </Of>
      )}
    </>
  )
}

function Form({ onAsk, children }: { onAsk: () => void; children: ComponentChildren }) {
  const submit = (event: Event) => {
    event.preventDefault()
    onAsk()
  }
  return (
    <form class="fields" onSubmit={submit}>
      {children}
      <button type="submit" class="main">
        Ask
      </button>
    </form>
  )
}

function judge({ realm, user, groups, action, uri, receiver, address }: Question): Promise<Verdict> {
  const keywords = { ...groupsKeyword(groups), address }
  return action === 'call'
    ? call('why.call', [realm, uri, user], keywords)
    : call('why.event', [realm, uri, user, receiver], keywords)
}

const inWords = (answer: boolean | null) => (answer === null ? 'unknown' : answer ? 'yes' : 'no')

function Rules({ arrives, verdict, rules, realm }: Verdict & { realm: string }) {
  return (
    <>
      <p class={`note ${moodOf(arrives ? 'success' : 'failed')}`} role="status">
        <strong>{capital(inWords(arrives))}:</strong> {verdict}.
      </p>
      <Table
        rows={rules}
        columns={[
          { title: 'Rule', cell: ({ rule }) => rule },
          {
            title: 'Holds',
            cell: ({ holds }) => (
              <Tag state={holds ? 'success' : holds === false ? 'failed' : 'unknown'}>{inWords(holds)}</Tag>
            ),
          },
          {
            title: 'Cause and remedy',
            cell: ({ text, remedy }) => (
              <div class="words">
                {text}
                <div class="quiet">
                  <Advice realm={realm} text={remedy} />
                </div>
              </div>
            ),
          },
        ]}
      />
    </>
  )
}

const OUTCOMES: Record<string, string> = {
  denied: 'A denial forbids it.',
  not_granted: 'No grant allows it.',
  malformed: 'No URI looks like this.',
  security_off: 'This realm allows all operations without authorization.',
  no_grant_needed: 'Every session may call this procedure.',
  no_such_user: 'The user is disabled.',
}

const DIFFERENCES: Record<string, string> = {
  role: 'It applies to other users.',
  permission: 'It covers other permissions.',
  resource: 'It covers only some of these URIs.',
  not_by_name: 'This URI has to be granted by name.',
  denied: 'A denial wins over it.',
}

const rule = ({ effect, permissions, resources, roles, inherited_from }: Grant) =>
  `${effect} ${plain(permissions)} on ${resources.map(resource).join(', ')} for ${plain(roles)}` +
  (inherited_from ? `, inherited from ${inherited_from}` : '')

/** Asks whether a user has a permission, and which grant decides. */
export function Permission({ realm, user }: { realm: string; user: string }) {
  const [permission, setPermission] = useState('wamp.call')
  const [uri, setUri] = useState('')
  const [asked, setAsked] = useState<string[]>()
  const answer = useLoad(
    async () => (asked ? { asked, why: await call('rbac.explain', [realm, user, ...asked]) } : null),
    [realm, user, asked],
  )
  return (
    <>
      <Form onAsk={() => setAsked([permission, uri])}>
        <Choice label="Permission" of={PERMISSIONS} value={permission} onChoose={setPermission} />
        <Text label="URI" value={uri} onInput={setUri} />
      </Form>
      {asked && <Of loaded={answer}>{(told) => told && <Decision {...told} />}</Of>}
    </>
  )
}

function Decision({ why, asked }: { why: Explanation; asked: string[] }) {
  const verdict = why.allowed ? 'allowed' : 'refused'
  return (
    <div class={`note ${moodOf(verdict)}`} role="status">
      <p>
        <Tag state={verdict} /> <Uri of={asked.join(' ')} />
      </p>
      {OUTCOMES[why.outcome] && <p>{OUTCOMES[why.outcome]}</p>}
      {why.rule && <p>The rule: {rule(why.rule.grant)}.</p>}
      {why.near_misses.map(({ grant, differs }) => (
        <p key={rule(grant)}>
          Also near: {rule(grant)}. {DIFFERENCES[differs]}
        </p>
      ))}
    </div>
  )
}
