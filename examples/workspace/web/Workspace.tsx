import type { Client } from '@starling-wamp/client'
import { useConnectionState, usePresence, useRetained } from '@starling-wamp/client/react'
import { type Room, usersRooms } from '../api'
import { Board } from './Board'
import { Chat } from './Chat'
import { Summary } from './Summary'
import { useStored } from './shared'

export function Workspace({ client, user, logOut }: { client: Client; user: string; logOut: () => void }) {
  const { status } = useConnectionState(client)
  const { values, loaded } = useRetained<Room>(client, usersRooms.at({ user }).uri, { match: 'wildcard' })
  const rooms = [...values.values()].sort((a, b) => a.room.localeCompare(b.room))
  const [chosen, choose] = useStored(`room of ${user}`)
  const open = rooms.find(({ room }) => room === chosen) ?? rooms.at(0)
  const { members } = usePresence(client, open ? `rooms.${open.tenant}.${open.room}.online` : null, {})
  const online = members.map((member) => member.user).sort()
  return (
    <>
      <nav>
        <h1>{open?.tenant ?? 'Workspace'}</h1>
        {rooms.map(({ room }) => (
          <button type="button" key={room} aria-current={room === open?.room} onClick={() => choose(room)}>
            {room}
          </button>
        ))}
        <output>{status === 'connected' ? open && `Online: ${online.join(', ')}` : status}</output>
        <button type="button" onClick={logOut}>
          Log out {user}
        </button>
      </nav>
      <main key={open?.room}>
        {open && <Board client={client} {...open} />}
        {open && <Chat client={client} {...open} />}
        {open && <Summary client={client} user={user} room={open.room} />}
        {!open && loaded && 'You are not a member of any room.'}
      </main>
    </>
  )
}
