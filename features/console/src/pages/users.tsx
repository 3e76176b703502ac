import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Grant, User } from '../model'
import { Act, Change, changed, Opener } from '../parts/change'
import { Choices, Text } from '../parts/fields'
import { callWithInherited } from '../parts/inherited'
import { List } from '../parts/list'
import { Facts, Heading, Of, Section, Tag } from '../parts/page'
import { useMay, useOffers } from '../rights'
import { go, showing, to } from '../route'
import { plain, sentence } from '../text'
import { GrantTable, NewGrant } from './grants'
import { Permission } from './may'
import { SessionList } from './sessions'
import { TicketList } from './tickets'

const state = (user: User) => <Tag state={user.enabled ? 'enabled' : 'disabled'} />

export function Users({ realm }: { realm: string }) {
  return (
    <>
      <Heading text="Users">
        <Opener label="Add a user" does="user.add">
          {(close) => <NewUser realm={realm} close={close} />}
        </Opener>
      </Heading>
      <UserList realm={realm} />
    </>
  )
}

/** The users of a realm, or those of a group. */
export function UserList({ realm, group }: { realm: string; group?: string }) {
  return (
    <List
      of="users"
      isInside={group !== undefined}
      columns={[
        {
          title: 'Name',
          sort: 'username',
          cell: (user: User) => <a href={to('realms', realm, 'users', user.username)}>{user.username}</a>,
        },
        { title: 'Groups', cell: (user) => plain(user.groups) },
        { title: 'State', sort: 'enabled', cell: state },
        {
          title: 'Password',
          sort: 'has_password',
          isMinor: true,
          cell: (user) => (user.has_password ? 'yes' : 'no'),
        },
      ]}
      load={(part) => call('user.list', [realm], { ...part, group })}
      name={(user) => user.username}
      empty={group === undefined ? 'This realm has no users.' : 'This group has no members.'}
    />
  )
}

/** Offers the own and inherited groups of a realm. The chosen ones are offered even if the list is refused. */
export function GroupChoices({
  realm,
  label,
  except,
  value,
  onChoose,
}: {
  realm: string
  label: string
  except?: string | undefined
  value: string[]
  onChoose: (groups: string[]) => void
}) {
  const groups = useLoad(() => callWithInherited('group.list', [realm]), [realm])
  const [first] = useState(value)
  // The group `anonymous` only sets limits, and cannot have members.
  const names = groups.value
    ?.map(({ name }) => name)
    .filter((name) => name !== 'anonymous' && name !== except)
  return (
    <>
      <Choices
        label={label}
        of={[...new Set([...(names ?? []), ...first])]}
        value={value}
        onChoose={onChoose}
        empty={names && `This realm has no ${except ? 'other ' : ''}groups.`}
      />
      {groups.failure && <p class="quiet">The groups cannot be listed: {sentence(groups.failure.message)}</p>}
    </>
  )
}

function NewUser({ realm, close }: { realm: string; close: () => void }) {
  const [username, setUsername] = useState('')
  const [password, setPassword] = useState('')
  const [chosen, setChosen] = useState<string[]>([])
  const user = { username, groups: chosen }
  return (
    <Change
      title="Add a user"
      verb="Add"
      after={{ ...user, password: password && 'a new one' }}
      apply={() => ask('user.add', [realm, password ? { ...user, password } : user])}
      close={close}
    >
      <Text label="Name" value={username} onInput={setUsername} />
      <Text
        label="Password"
        isSecret
        autocomplete="new-password"
        hint="Without one, the user needs another way to log in, such as a key."
        value={password}
        onInput={setPassword}
        isOptional
      />
      <GroupChoices realm={realm} label="Groups" value={chosen} onChoose={setChosen} />
    </Change>
  )
}

export function UserPage({ realm, name }: { realm: string; name: string }) {
  const user = useLoad(() => call('user.get', [realm, name]), [realm, name], FRESH)
  const may = useOffers()
  return (
    <>
      <Heading text={name}>{user.value && <Acts realm={realm} user={user.value} />}</Heading>
      <Of loaded={user}>
        {(value) => (
          <Facts
            of={[
              ['State', state(value)],
              [
                'Groups',
                value.groups.length
                  ? value.groups.map((group) => <GroupLink realm={realm} name={group} />)
                  : '–',
              ],
              ['Password', value.has_password ? 'yes' : 'no'],
              ['Keys', value.has_authorized_keys ? 'yes' : 'no'],
              ['Aliases', plain(value.aliases)],
              ['Logs in through', value.sso_realm_uri ?? undefined],
              ...Object.entries(value.meta).map(([key, each]): [string, string] => [key, plain(each)]),
            ]}
          />
        )}
      </Of>
      {user.value && (
        <>
          {may('rbac.explain') && (
            <Section title="Check a permission">
              <Permission realm={realm} user={name} />
            </Section>
          )}
          {may('user.grants') && <Granted realm={realm} name={name} kind="user" />}
          {may('session.list') && (
            <Section title="Sessions">
              <SessionList realm={realm} user={name} />
            </Section>
          )}
          {may('ticket.list') && (
            <Section title="Tickets">
              <TicketList realm={realm} name={name} />
            </Section>
          )}
        </>
      )}
    </>
  )
}

const GroupLink = ({ realm, name }: { realm: string; name: string }) => (
  <>{useMay('group.get') ? <a href={to('realms', realm, 'groups', name)}>{name}</a> : name} </>
)

function Acts({ realm, user }: { realm: string; user: User }) {
  const { username, enabled } = user
  const label = enabled ? 'Disable' : 'Enable'
  return (
    <>
      {useMay('trace') && (
        <a class="button" href={showing(to('why', 'trace'), { realm, user: username })}>
          See their messages
        </a>
      )}
      <Opener label="Edit" does="user.update">
        {(close) => <EditUser realm={realm} user={user} close={close} />}
      </Opener>
      <Act
        key={label}
        label={label}
        does={enabled ? 'user.disable' : 'user.enable'}
        args={[realm, username]}
        title={`${label} “${username}”?`}
        before={{ enabled }}
        after={{ enabled: !enabled }}
      >
        {enabled && <p>All sessions of this user are closed, and their tickets are revoked.</p>}
      </Act>
      <Act
        label="Delete"
        does="user.delete"
        args={[realm, username]}
        title={`Delete “${username}”?`}
        isDanger
        before={{ username, groups: user.groups, aliases: user.aliases, meta: user.meta }}
        onDone={() => go(to('realms', realm, 'users'))}
      >
        <p>All sessions of this user are closed. This cannot be undone.</p>
      </Act>
    </>
  )
}

function EditUser({ realm, user, close }: { realm: string; user: User; close: () => void }) {
  const [chosen, setChosen] = useState(user.groups)
  const [password, setPassword] = useState('')
  const [before] = useState({ groups: user.groups })
  const apply = async () => {
    const now = await call('user.get', [realm, user.username])
    return ask('user.update', [realm, user.username, changed(before, { groups: chosen, password }, now)])
  }
  return (
    <Change
      title={`Edit “${user.username}”`}
      verb="Save"
      before={before}
      after={{ groups: chosen, password: password && 'a new one' }}
      apply={apply}
      close={close}
    >
      <GroupChoices realm={realm} label="Groups" value={chosen} onChoose={setChosen} />
      <Text
        label="New password"
        isSecret
        autocomplete="new-password"
        hint="Leave it empty to keep the current password. A new one closes the user's sessions, and revokes their tickets."
        value={password}
        onInput={setPassword}
        isOptional
      />
    </Change>
  )
}

/** What a user or group is granted, also by the groups around it. */
export function Granted({ realm, name, kind }: { realm: string; name: string; kind: 'user' | 'group' }) {
  const grants = useLoad(() => call<Grant[]>(`${kind}.grants`, [realm, name]), [realm, name, kind])
  return (
    <Section
      title="Grants"
      actions={
        <Opener label="Add a grant" does="grant.create">
          {(close) => <NewGrant realm={realm} of={name} close={close} />}
        </Opener>
      }
    >
      <Of loaded={grants}>
        {(all) =>
          all.length ? (
            <GrantTable realm={realm} grants={all} />
          ) : (
            <p class="quiet">Nothing is granted to {name}.</p>
          )
        }
      </Of>
    </Section>
  )
}
