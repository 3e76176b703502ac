import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Group, GroupDocumentLimits } from '../model'
import { Act, Change, changed, Opener } from '../parts/change'
import { Choice, Text } from '../parts/fields'
import { callWithInherited, Inherited } from '../parts/inherited'
import { ListPage } from '../parts/list'
import { Facts, Heading, Of, Section } from '../parts/page'
import { useOffers, useWho } from '../rights'
import { go, to } from '../route'
import { labelOf, plain } from '../text'
import { Granted, GroupChoices, UserList } from './users'

export function Groups({ realm }: { realm: string }) {
  return (
    <ListPage
      title="Groups"
      adder={
        <Opener label="Add a group" does="group.add">
          {(close) => <EditGroup realm={realm} close={close} />}
        </Opener>
      }
      of="groups"
      columns={[
        {
          title: 'Name',
          sort: 'name',
          cell: (group: Group) => (
            <>
              <a href={to('realms', realm, 'groups', group.name)}>{group.name}</a>
              <Inherited from={group.inherited_from} at={['groups', group.name]} />
            </>
          ),
        },
        { title: 'Belongs to', cell: (group) => plain(group.groups) },
      ]}
      load={(part) => callWithInherited('group.list', [realm], { ...part })}
      name={(group) => group.name}
      empty="This realm has no groups."
    />
  )
}

/** The limits that a group can set. The compiler compares them with the node's. */
const LIMITS = Object.keys({
  message_rate_per_session: 0,
  message_rate_per_user: 0,
  byte_rate_per_session: 0,
  byte_rate_per_user: 0,
  sessions_per_user: 0,
  registrations_per_session: 0,
  registrations_per_user: 0,
  subscriptions_per_session: 0,
  subscriptions_per_user: 0,
  pending_calls: 0,
  pending_calls_per_user: 0,
  pending_invocations: 0,
  payload_size: 0,
  description_size: 0,
} satisfies Required<GroupDocumentLimits>)

type TypedLimits = Record<string, string>

/** Adds a group, or edits one. */
function EditGroup({ realm, group, close }: { realm: string; group?: Group; close: () => void }) {
  const [name, setName] = useState(group?.name ?? '')
  const [groups, setGroups] = useState(group?.groups ?? [])
  const [limits, setLimits] = useState<TypedLimits>(
    Object.fromEntries(Object.entries(group?.limits ?? {}).map(([key, limit]) => [key, String(limit)])),
  )
  const [before] = useState({ name, groups, limits })
  const apply = async () => {
    const now = group && (await call('group.get', [realm, name]))
    const edited = changed(before.limits, limits)
    // The node replaces all limits at once, so the edited ones join those that the group has now.
    const merged = Object.entries({ ...now?.limits, ...edited }).filter(([, limit]) => limit !== '')
    const changes = {
      ...changed({ groups: before.groups }, { groups }, now),
      ...(Object.keys(edited).length && { limits: Object.fromEntries(merged) }),
    }
    return group
      ? ask('group.update', [realm, name, changes])
      : ask('group.add', [realm, { name, ...changes }])
  }
  return (
    <Change
      title={group ? `Edit “${group.name}”` : 'Add a group'}
      verb={group ? 'Save' : 'Add'}
      before={{ name: before.name, groups: before.groups, ...before.limits }}
      after={{ name, groups, ...limits }}
      apply={apply}
      close={close}
    >
      {!group && <Text label="Name" value={name} onInput={setName} />}
      <GroupChoices
        realm={realm}
        label="Parent groups (their grants are inherited)"
        except={group?.name}
        value={groups}
        onChoose={setGroups}
      />
      {!useWho().login.realm && <LimitFields value={limits} onInput={setLimits} />}
    </Change>
  )
}

/** Only the master realm can change a group's limits. */
function LimitFields({ value, onInput }: { value: TypedLimits; onInput: (limits: TypedLimits) => void }) {
  const unset = LIMITS.filter((key) => !(key in value))
  return (
    <>
      {Object.entries(value).map(([key, limit]) => (
        <Text
          key={key}
          label={labelOf(key)}
          placeholder="as in the realm"
          value={limit}
          onInput={(typed) => onInput({ ...value, [key]: typed })}
          isOptional
        />
      ))}
      <Choice
        label="Add a limit for each member"
        hint="0 means no limit."
        of={['', ...unset.map((key): [string, string] => [key, labelOf(key)])]}
        value=""
        onChoose={(key) => onInput({ ...value, [key]: '' })}
      />
    </>
  )
}

const limitFacts = (limits: Group['limits'] = {}, remark = '') =>
  Object.entries(limits).map(([key, limit]): [string, string] => [
    labelOf(key),
    `${limit || 'no limit'}${remark}`,
  ])

export function GroupPage({ realm, name }: { realm: string; name: string }) {
  const group = useLoad(() => callWithInherited('group.get', [realm, name]), [realm, name], FRESH)
  const may = useOffers()
  return (
    <>
      <Heading text={name}>
        <Inherited from={group.value?.inherited_from} at={['groups', name]} />
        {group.value && !group.value.inherited_from && (
          <>
            <Opener label="Edit" does="group.update">
              {(close) => <EditGroup realm={realm} group={group.value as Group} close={close} />}
            </Opener>
            <Act
              label="Delete"
              does="group.delete"
              args={[realm, name]}
              title={`Delete the group “${name}”?`}
              isDanger
              before={{ name, groups: group.value.groups }}
              onDone={() => go(to('realms', realm, 'groups'))}
            >
              <p>Its members are kept, but lose the group's grants.</p>
            </Act>
          </>
        )}
      </Heading>
      <Of loaded={group}>
        {(value) => (
          <Facts
            of={[
              ['Belongs to', plain(value.groups)],
              ...limitFacts(value.limits),
              ...limitFacts(value.inherited_limits, ', from the prototype'),
              ...Object.entries(value.meta).map(([key, each]): [string, string] => [key, plain(each)]),
            ]}
          />
        )}
      </Of>
      {group.value && (
        <>
          {may('group.grants') && <Granted realm={realm} name={name} kind="group" />}
          {may('user.list') && (
            <Section title="Members">
              <UserList realm={realm} group={name} />
            </Section>
          )}
        </>
      )}
    </>
  )
}
