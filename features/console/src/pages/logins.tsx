import { call } from '../api'
import { FRESH, useLoad } from '../load'
import type { RefusedLogin } from '../model'
import { Text } from '../parts/fields'
import { Heading, Of } from '../parts/page'
import { useScope } from '../parts/scope'
import { type Column, Table } from '../parts/table'
import { useNoted } from '../route'
import { count, plain, when } from '../text'

const COLUMNS: Column<RefusedLogin>[] = [
  { title: 'Last', isMinor: true, cell: (login) => when(login.time) },
  { title: 'Node', isMinor: true, cell: (login) => login.node },
  {
    title: 'Who',
    cell: ({ authid, address, realm }) => (
      <div class="words">
        {authid ?? '(no name)'}
        <div class="quiet">
          in {realm}, from {address ?? 'this machine'}
        </div>
      </div>
    ),
  },
  { title: 'Login', isMinor: true, cell: (login) => plain(login.method) },
  { title: 'Why', cell: (login) => <div class="words">{login.text}</div> },
  { title: 'Times', isNumber: true, cell: (login) => count(login.number) },
]

/** Why logins have failed. */
export function RefusedLogins() {
  const scope = useScope()
  const [who, setWho] = useNoted('who')
  const logins = useLoad(() => call('why.login', scope.args), [scope.realm], FRESH)
  const isWanted = ({ authid, address }: RefusedLogin) =>
    [authid, address].join(' ').toLowerCase().includes(who.toLowerCase())
  return (
    <>
      <Heading
        text="Refused logins"
        about="Failed logins on all nodes, newest first. Clients never see these reasons."
      />
      <div class="tools">
        {scope.choice}
        <Text label="User or address" value={who} onInput={setWho} isOptional />
      </div>
      <Of loaded={logins}>
        {(value) => (
          <Table columns={COLUMNS} rows={value.filter(isWanted)} empty="No logins were refused recently." />
        )}
      </Of>
    </>
  )
}
