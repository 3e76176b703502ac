import { useState } from 'preact/hooks'
import { ask } from '../api'
import type { Source } from '../model'
import { Act, Change, Opener, only } from '../parts/change'
import { Choice, Text } from '../parts/fields'
import { callWithInherited, Inherited } from '../parts/inherited'
import { List } from '../parts/list'
import { Heading } from '../parts/page'
import { labelOf, plain } from '../text'

export const METHODS = [
  'password',
  'wampcra',
  'cookie',
  'wamp-scram',
  'scram',
  'cryptosign',
  'ticket',
  'oauth2',
  'tls',
  'anonymous',
  'trust',
]

const EVERYWHERE = '0.0.0.0/0'

const from = (cidr: string) => (cidr === EVERYWHERE ? 'everywhere' : cidr)

/** The fields that a source has besides its users, method and network. */
const details = ({ listener, path, role, authid, authenticator }: Source) => ({
  listener,
  path,
  group: role,
  'anonymous name': authid,
  authenticator: authenticator?.procedure,
})

const listed = (fields: object) =>
  Object.entries(fields)
    .filter(([, value]) => value)
    .map(([key, value]) => (
      <div key={key}>
        {labelOf(key)}: {value}
      </div>
    ))

export function Sources({ realm }: { realm: string }) {
  return (
    <>
      <Heading text="Sources">
        <Opener label="Add a source" does="source.add">
          {(close) => <NewSource realm={realm} close={close} />}
        </Opener>
      </Heading>
      <p class="quiet">Who may log in, by which method, and from where.</p>
      <List
        of="sources"
        columns={[
          { title: 'Users', sort: 'usernames', cell: (source: Source) => plain(source.usernames) },
          { title: 'Login', sort: 'authmethod', cell: (source) => source.authmethod },
          { title: 'From', sort: 'cidr', cell: (source) => from(source.cidr) },
          {
            title: 'Details',
            cell: (source) => (
              <>
                {listed(details(source))}
                <Inherited from={source.inherited_from} at={['sources']} />
              </>
            ),
          },
          {
            title: 'Change',
            isAct: true,
            cell: (source) =>
              !source.inherited_from && (
                <Act
                  label="Delete"
                  does="source.delete"
                  args={[realm, ...source.usernames, source.cidr, source.authmethod]}
                  keywords={{ listener: source.listener, path: source.path, exact: true }}
                  title="Delete this source?"
                  isDanger
                  before={{
                    users: source.usernames,
                    login: source.authmethod,
                    from: from(source.cidr),
                    ...details(source),
                  }}
                >
                  <p>Open sessions stay; new ones need another source.</p>
                </Act>
              ),
          },
        ]}
        load={(part) => callWithInherited('source.list', [realm], { ...part, paged: true })}
        empty="This realm has no sources."
      />
    </>
  )
}

function NewSource({ realm, close }: { realm: string; close: () => void }) {
  const [user, setUser] = useState('all')
  const [authmethod, setMethod] = useState('wampcra')
  const [cidr, setCidr] = useState('')
  return (
    <Change
      title="Add a source"
      verb="Add"
      after={{ users: user, login: authmethod, from: cidr || 'everywhere' }}
      apply={() =>
        ask(
          'source.add',
          [realm, { usernames: user === 'all' ? 'all' : [user], authmethod, ...(cidr && { cidr }) }],
          only(),
        )
      }
      close={close}
    >
      <Text
        label="User"
        hint="Use all for every user, or anonymous for unauthenticated clients."
        value={user}
        onInput={setUser}
      />
      <Choice label="Login" of={METHODS} value={authmethod} onChoose={setMethod} />
      <Text
        label="Network"
        hint="Such as 10.0.0.0/8; leave empty for any address."
        value={cidr}
        onInput={setCidr}
        isOptional
      />
    </Change>
  )
}
