import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Group } from '../model'
import { Act, Change, Opener } from '../parts/change'
import { Choices, Text } from '../parts/fields'
import { ListPage } from '../parts/list'
import { Facts, Heading, Of, Section } from '../parts/page'
import { go, to } from '../route'
import { plain } from '../text'
import { Granted, UserList, useGroups } from './users'

export function Groups({ realm }: { realm: string }) {
  return (
    <ListPage
      title="Groups"
      adder={(onDone) => (
        <Opener label="Add a group" does="group.add">
          {(close) => <EditGroup realm={realm} close={close} onDone={onDone} />}
        </Opener>
      )}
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
function EditGroup({
  realm,
  group,
  close,
  onDone,
}: {
  realm: string
  group?: Group
  close: () => void
  onDone: () => void
}) {
  const others = useGroups(realm).filter((each) => each !== group?.name)
  const [name, setName] = useState(group?.name ?? '')
  const [chosen, setChosen] = useState(group?.groups ?? [])
  const groups = chosen.toSorted()
  return (
    <Change
      title={group ? `Edit “${group.name}”` : 'Add a group'}
      verb={group ? 'Save' : 'Add'}
      {...(group && { before: { name: group.name, groups: group.groups } })}
      after={{ name, groups }}
      apply={() =>
        group
          ? ask('group.update', [realm, group.name, { groups }])
          : ask('group.add', [realm, { name, groups }])
      }
      onDone={onDone}
      close={close}
    >
      {!group && <Text label="Name" value={name} onInput={setName} />}
      <Choices
        label="Parent groups (their grants are inherited)"
        of={others}
        value={chosen}
        onChoose={setChosen}
        empty="There are no other groups."
      />
    </Change>
  )
}

export function GroupPage({ realm, name }: { realm: string; name: string }) {
  const [version, setVersion] = useState(0)
  const group = useLoad(() => call('group.get', [realm, name]), [realm, name, version], FRESH)
  const reload = () => setVersion(version + 1)
  return (
    <>
      <Heading text={name}>
        {group.value && (
          <>
            <Opener label="Edit" does="group.update">
              {(close) => (
                <EditGroup realm={realm} group={group.value as Group} close={close} onDone={reload} />
              )}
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
              ...Object.entries(value.meta).map(([key, each]): [string, string] => [key, plain(each)]),
            ]}
          />
        )}
      </Of>
      {group.value && (
        <>
          <Granted realm={realm} name={name} kind="group" version={version} onChange={reload} />
          <Section title="Members">
            <UserList realm={realm} group={name} />
          </Section>
        </>
      )}
    </>
  )
}
