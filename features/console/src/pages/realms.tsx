import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import { FRESH, useLoad } from '../load'
import type { Issuer, Realm } from '../model'
import { Act, Change, changed, Opener } from '../parts/change'
import { Choice, Choices, Text } from '../parts/fields'
import { ListPage } from '../parts/list'
import { Facts, Heading, Of, Section, Tag } from '../parts/page'
import { Table } from '../parts/table'
import { Uri } from '../parts/uri'
import { go, to } from '../route'
import { count, labelOf, plain } from '../text'
import { METHODS } from './sources'

const security = (realm: Realm) =>
  realm.security_status === 'enabled' ? (
    <Tag state="secured">logins and grants</Tag>
  ) : (
    <Tag state="at risk">open to all</Tag>
  )

export function Realms() {
  return (
    <ListPage
      title="Realms"
      adder={
        <Opener label="Add a realm" does="realm.create">
          {(close) => <NewRealm close={close} />}
        </Opener>
      }
      of="realms"
      columns={[
        {
          title: 'URI',
          sort: 'uri',
          cell: (realm: Realm) => <Uri of={realm.uri} href={to('realms', realm.uri)} />,
        },
        { title: 'Description', sort: 'description', isMinor: true, cell: (realm) => realm.description },
        { title: 'Security', sort: 'security_status', cell: security },
      ]}
      load={(part) => call('realm.list', [], { ...part })}
      name={(realm) => realm.uri}
      empty="There are no realms."
    />
  )
}

function NewRealm({ close }: { close: () => void }) {
  const [uri, setUri] = useState('')
  const [description, setDescription] = useState('')
  const [authmethods, setMethods] = useState(['wampcra', 'password', 'ticket'])
  const realm = { uri, description, authmethods }
  return (
    <Change
      title="Add a realm"
      verb="Add"
      after={realm}
      apply={() => ask('realm.create', [realm])}
      close={close}
    >
      <Text label="URI" hint="Such as com.example.shop." value={uri} onInput={setUri} />
      <Text label="Description" value={description} onInput={setDescription} isOptional />
      <Choices label="Logins" of={METHODS} value={authmethods} onChoose={setMethods} />
      <p class="quiet">No client can log in until the realm has a source.</p>
    </Change>
  )
}

export function RealmPage({ realm: uri }: { realm: string }) {
  const realm = useLoad(() => call('realm.get', [uri]), [uri], FRESH)
  const sessions = useLoad(() => call('session.count', [uri]), [uri])
  return (
    <>
      <Heading text={uri}>{realm.value && <Acts realm={realm.value} />}</Heading>
      <Of loaded={realm}>
        {(value) => (
          <>
            <Facts
              of={[
                ['Description', plain(value.description)],
                ['Security', security(value)],
                ['New sessions', value.allow_connections ? 'accepted' : 'refused'],
                ['Logins', plain(value.authmethods)],
                [
                  'Inherits from',
                  value.prototype_uri ? (
                    <Uri of={value.prototype_uri} href={to('realms', value.prototype_uri)} />
                  ) : undefined,
                ],
                ['Single sign-on', value.sso_realm_uri ?? undefined],
                [
                  'Sessions',
                  <a href={to('realms', uri, 'sessions')}>
                    {sessions.value === undefined ? 'list' : count(sessions.value)}
                  </a>,
                ],
              ]}
            />
            {value.authmethods.includes('oauth2') && <Issuers realm={uri} />}
            <Section title="Limits">
              {Object.keys(value.limits).length ? (
                <Facts
                  of={Object.entries(value.limits).map(([name, limit]) => [labelOf(name), plain(limit)])}
                />
              ) : (
                <p class="quiet">This realm uses the node's limits.</p>
              )}
            </Section>
          </>
        )}
      </Of>
    </>
  )
}

function Issuers({ realm }: { realm: string }) {
  const issuers = useLoad(() => call('realm.issuer.list', [realm]), [realm])
  const groups = ({ groups_claim, role_mapping }: Issuer) =>
    Object.entries(role_mapping).map(([value, group]) => `${group} if ${groups_claim} has ${value}`)
  return (
    <Section title="Token issuers">
      <Of loaded={issuers}>
        {(rows) =>
          rows.length ? (
            <Table
              rows={rows}
              columns={[
                { title: 'Issuer', cell: ({ issuer }) => issuer },
                { title: 'Audiences', cell: ({ audiences }) => plain(audiences) },
                { title: 'User claim', isMinor: true, cell: ({ authid_claim }) => authid_claim },
                { title: 'Groups', cell: (issuer) => plain(groups(issuer)) },
              ]}
            />
          ) : (
            <p class="quiet">This realm accepts only its own tokens.</p>
          )
        }
      </Of>
    </Section>
  )
}

function Acts({ realm }: { realm: Realm }) {
  return (
    <>
      <Opener label="Edit" does="realm.update">
        {(close) => <EditRealm realm={realm} close={close} />}
      </Opener>
      <Act
        label="Delete"
        does="realm.delete"
        args={[realm.uri]}
        title={`Delete the realm “${realm.uri}”?`}
        isDanger
        before={{ uri: realm.uri, description: realm.description }}
        onDone={() => go(to('realms'))}
      >
        <p>All its sessions are closed. This cannot be undone.</p>
      </Act>
    </>
  )
}

function EditRealm({ realm, close }: { realm: Realm; close: () => void }) {
  const [description, setDescription] = useState(realm.description ?? '')
  const [connections, setConnections] = useState(String(realm.allow_connections))
  const [authmethods, setMethods] = useState(realm.authmethods)
  const [before] = useState({
    description: realm.description,
    allow_connections: realm.allow_connections,
    authmethods: realm.authmethods,
  })
  const after = { description, allow_connections: connections === 'true', authmethods }
  const apply = async () =>
    ask('realm.update', [realm.uri, changed(before, after, await call('realm.get', [realm.uri]))])
  return (
    <Change
      title={`Edit “${realm.uri}”`}
      verb="Save"
      before={before}
      after={after}
      apply={apply}
      close={close}
    >
      <Text label="Description" value={description} onInput={setDescription} isOptional />
      <Choice
        label="New sessions"
        of={[
          ['true', 'accepted'],
          ['false', 'refused'],
        ]}
        value={connections}
        onChoose={setConnections}
      />
      <Choices label="Logins" of={METHODS} value={authmethods} onChoose={setMethods} />
    </Change>
  )
}
