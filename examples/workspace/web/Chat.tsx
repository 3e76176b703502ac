import type { Client } from '@starling-wamp/client'
import { useHistory } from '@starling-wamp/client/react'
import { type Message, type Room, roomsChat, say } from '../api'
import { Alert, Form } from './shared'

export function Chat({ client, tenant, room }: Room & { client: Client }) {
  const { events, hasOlder, loadOlder, error } = useHistory<[Message]>(client, roomsChat.at({ tenant, room }).uri)
  return (
    <section className="chat">
      <h2>Chat</h2>
      <div role="log">
        <div>
          {hasOlder && <Form run={loadOlder}>Load older</Form>}
          {events.map(({ publication, args: [{ author, text }] }) => (
            <p key={publication}>
              <b>{author}</b> {text}
            </p>
          ))}
        </div>
      </div>
      <Form field="Message" run={(text) => say.call(client, { room, id: crypto.randomUUID(), text })}>
        Send
      </Form>
      <Alert error={error} />
    </section>
  )
}
