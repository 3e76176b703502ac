import { useState } from 'preact/hooks'
import { ask, call } from '../api'
import type { Source } from '../model'
import { Act, Change, Opener } from '../parts/change'
import { Choice, Text } from '../parts/fields'
import { List } from '../parts/list'
import { Heading } from '../parts/page'
import { plain } from '../text'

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

export const from = (cidr: string) => (cidr === EVERYWHERE ? 'everywhere' : cidr)

export function Sources({ realm }: { realm: string }) {
  const [version, setVersion] = useState(0)
  const reload = () => setVersion(version + 1)
  return (
    <>
      <Heading text="Sources">
        <Opener label="Add a source" does="source.add">
          {(close) => <NewSource realm={realm} close={close} onDone={reload} />}
        </Opener>
      </Heading>
      <p class="quiet">Who may log in, by which method, and from where.</p>
      <List
        of="sources"
        version={version}
        columns={[
          { title: 'Users', sort: 'usernames', cell: (source: Source) => plain(source.usernames) },
          { title: 'Login', sort: 'authmethod', cell: (source) => source.authmethod },
          { title: 'From', sort: 'cidr', cell: (source) => from(source.cidr) },
          {
            title: 'Change',
            isAct: true,
            cell: (source) => (
              <Act
                label="Delete"
                does="source.delete"
                args={[realm, ...[source.usernames].flat(), source.cidr, source.authmethod]}
                title="Delete this source?"
                isDanger
                before={{ users: source.usernames, login: source.authmethod, from: from(source.cidr) }}
                onDone={reload}
              >
                <p>Open sessions stay; new ones need another source.</p>
              </Act>
            ),
          },
        ]}
        load={(part) => call('source.list', [realm], { ...part })}
        empty="This realm has no sources, so no client can log in."
      />
    </>
  )
}

function NewSource({ realm, close, onDone }: { realm: string; close: () => void; onDone: () => void }) {
  const [user, setUser] = useState('all')
  const [authmethod, setMethod] = useState('wampcra')
  const [cidr, setCidr] = useState('')
  return (
    <Change
      title="Add a source"
      verb="Add"
      after={{ users: user, login: authmethod, from: cidr || 'everywhere' }}
      apply={() =>
        ask('source.add', [
          realm,
          { usernames: user === 'all' ? 'all' : [user], authmethod, ...(cidr && { cidr }) },
        ])
      }
      onDone={onDone}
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
