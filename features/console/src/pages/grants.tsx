import { useState } from 'preact/hooks'
import { ask } from '../api'
import { useLoad } from '../load'
import type { Grant } from '../model'
import { Act, Change, Opener } from '../parts/change'
import { Choice, Choices, Text } from '../parts/fields'
import { callWithInherited, Inherited, isUnknownKeyword } from '../parts/inherited'
import { List } from '../parts/list'
import { Heading, Tag } from '../parts/page'
import { type Column, Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { plain, sentence } from '../text'

/** The permissions that the router checks. */
export const PERMISSIONS = [
  'wamp.call',
  'wamp.register',
  'wamp.subscribe',
  'wamp.publish',
  'starling.presence.join',
  'starling.presence.watch',
  'starling.task.read',
  'starling.issue',
  'starling.disclose_caller',
  'starling.disclose_publisher',
  'starling.force_reregister',
]

export const MATCHES: [string, string][] = [
  ['exact', 'exactly this URI'],
  ['prefix', 'all URIs with this prefix'],
  ['wildcard', 'a pattern, such as com..name'],
]

const columns = (realm: string): Column<Grant>[] => [
  {
    title: 'Who',
    sort: 'roles',
    cell: ({ roles, effect, inherited_from }) => (
      <>
        {plain(roles)}{' '}
        <Tag state={effect === 'deny' ? 'refused' : 'allowed'}>{effect === 'deny' ? 'may not' : 'may'}</Tag>
        <Inherited from={inherited_from} at={['grants']} />
      </>
    ),
  },
  {
    title: 'What',
    cell: ({ permissions, resources }) => (
      <>
        {plain(permissions)}
        {resources.map((each) => (
          <div key={resource(each)}>
            <Uri of={resource(each)} />
          </div>
        ))}
      </>
    ),
  },
  {
    title: 'Change',
    isAct: true,
    cell: (grant) =>
      !grant.inherited_from && (
        <Act
          label="Revoke"
          does="grant.revoke"
          args={[realm, grant]}
          title={grant.effect === 'deny' ? 'Revoke this denial?' : 'Revoke this grant?'}
          isDanger
          before={{ ...grant, resources: grant.resources.map(resource) }}
        >
          <p>It applies to the next message of open sessions.</p>
        </Act>
      ),
  },
]

export const resource = ({ uri, match }: Grant['resources'][number]) =>
  !uri && match === 'prefix' ? 'everything' : uri && `${uri} (${match})`

export function Grants({ realm }: { realm: string }) {
  return (
    <>
      <Heading text="Grants">
        <Opener label="Add a grant" does="grant.create">
          {(close) => <NewGrant realm={realm} of="" close={close} />}
        </Opener>
      </Heading>
      <List
        of="grants"
        columns={columns(realm)}
        load={(part) => callWithInherited('grant.list', [realm], { ...part, paged: true })}
        empty="This realm has no grants."
      />
    </>
  )
}

/** The few grants of one role. */
export function GrantTable({ realm, grants }: { realm: string; grants: Grant[] }) {
  return <Table columns={columns(realm)} rows={grants} />
}

export function NewGrant({
  realm,
  of,
  close,
}: {
  realm: string
  /** Whose it is; empty when that is still to be said. */
  of: string
  close: () => void
}) {
  const [roles, setRoles] = useState(of)
  const [permissions, setPermissions] = useState(['wamp.call'])
  const [uri, setUri] = useState('')
  const [match, setMatch] = useState('exact')
  const [effect, setEffect] = useState('allow')
  const [other, setOther] = useState('')
  const grant = {
    effect,
    roles: [roles],
    permissions: other ? [...permissions, other] : permissions,
    uri,
    match,
  }
  const reading = useReading(realm, grant)
  return (
    <Change
      title="Add a grant"
      verb="Add"
      after={{ effect, role: roles, permissions: grant.permissions, uri: reading.uri }}
      apply={() => ask('grant.create', [realm, grant])}
      close={close}
    >
      <Text
        label="Role"
        hint="A user or a group. Use all for everyone, or anonymous for unauthenticated clients."
        value={roles}
        onInput={setRoles}
      />
      <Choice
        label="Effect"
        of={[
          ['allow', 'allow'],
          ['deny', 'deny, whatever else allows it'],
        ]}
        value={effect}
        onChoose={setEffect}
      />
      <Choices label="Permissions" of={PERMISSIONS} value={permissions} onChoose={setPermissions} />
      <Text
        label="Another permission"
        hint="One that your application defines."
        value={other}
        onInput={setOther}
        isOptional
      />
      <Text label="URI" value={uri} onInput={setUri} isOptional={match === 'prefix'} />
      <Choice label="Match" of={MATCHES} value={match} onChoose={setMatch} />
      {roles && uri && reading.problem && <p class="quiet">{sentence(reading.problem)}</p>}
    </Change>
  )
}

/** Asks the node which URIs a grant covers. A node of an earlier version cannot say, so the URI stays as typed. */
function useReading(realm: string, grant: { uri: string }): { uri?: string | undefined; problem?: string } {
  const asked = JSON.stringify(grant)
  const { value, failure, isLoading } = useLoad(
    async () => ({ asked, grants: (await ask('grant.create', [realm, grant], { dry_run: true })).value }),
    [realm, asked],
  )
  if (failure && !isLoading) {
    return isUnknownKeyword(failure) ? { uri: grant.uri } : { problem: failure.message }
  }
  return { uri: value?.asked === asked ? value.grants?.[0]?.resources.map(resource).join() : undefined }
}
