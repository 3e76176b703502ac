import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { isObject } from '../json'
import { FRESH, useLoad } from '../load'
import type { Group } from '../model'
import { Act, Change, changed, Opener } from '../parts/change'
import { Choices, Code, parsed, Text } from '../parts/fields'
import { ListPage } from '../parts/list'
import { Facts, Heading, Of, Section } from '../parts/page'
import { go, to } from '../route'
import { plain } from '../text'
import { Granted, UserList, useGroups } from './users'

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
          cell: (group: Group) => <a href={to('realms', realm, 'groups', group.name)}>{group.name}</a>,
        },
        { title: 'Belongs to', cell: (group) => plain(group.groups) },
      ]}
      load={(part) => call('group.list', [realm], { ...part })}
      name={(group) => group.name}
      empty="This realm has no groups."
    />
  )
}

/** Adds a group, or edits one. */
function EditGroup({ realm, group, close }: { realm: string; group?: Group; close: () => void }) {
  const others = useGroups(realm).filter((each) => each !== group?.name)
  const [name, setName] = useState(group?.name ?? '')
  const [limits, setLimits] = useState(group?.limits ? JSON.stringify(group.limits) : '')
  const [before] = useState(group ? { name, groups: group.groups, limits } : { limits })
  const [groups, setGroups] = useState(group?.groups ?? [])
  const after = { name, groups, limits }
  const apply = async () => {
    const newLimits = limits !== before.limits && {
      limits: parsed('Limits', limits.trim() || '{}', 'a JSON object', isObject),
    }
    if (!group) return ask('group.add', [realm, { name, groups, ...newLimits }])
    const now = await call('group.get', [realm, name])
    return ask('group.update', [realm, name, { ...changed(before, after, now), ...newLimits }])
  }
  return (
    <Change
      title={group ? `Edit “${group.name}”` : 'Add a group'}
      verb={group ? 'Save' : 'Add'}
      before={before}
      after={after}
      apply={apply}
      close={close}
    >
      {!group && <Text label="Name" value={name} onInput={setName} />}
      <Choices
        label="Parent groups (their grants are inherited)"
        of={others}
        value={groups}
        onChoose={setGroups}
        empty="There are no other groups."
      />
      <Code
        label="Limits for each member (JSON)"
        placeholder='{"message_rate_per_user": 100}'
        value={limits}
        onInput={setLimits}
      />
    </Change>
  )
}

export function GroupPage({ realm, name }: { realm: string; name: string }) {
  const group = useLoad(() => call('group.get', [realm, name]), [realm, name], FRESH)
  return (
    <>
      <Heading text={name}>
        {group.value && (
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
              ['Limits', value.limits && plain(value.limits)],
              ...Object.entries(value.meta).map(([key, each]): [string, string] => [key, plain(each)]),
            ]}
          />
        )}
      </Of>
      {group.value && (
        <>
          <Granted realm={realm} name={name} kind="group" />
          <Section title="Members">
            <UserList realm={realm} group={name} />
          </Section>
        </>
      )}
    </>
  )
}
