import type { Client } from '@starling-wamp/client'
import { useConnectionState, useHistory, usePresence } from '@starling-wamp/client/react'
import { useActionState } from 'react'
import { type Message, messages, post } from '../api'
import { Problem } from './Problem'

type Unsent = { text?: string; error?: Error }

export function Messages({ client, user, logOut }: { client: Client; user: string; logOut: () => void }) {
  const { status } = useConnectionState(client)
  const { members } = usePresence(client, 'app.online', {})
  const history = useHistory<[Message]>(client, messages.uri)
  const [unsent, send, sending] = useActionState<Unsent, FormData>((_, form) => {
    const text = String(form.get('text'))
    return post.call(client, { id: crypto.randomUUID(), text }).then(
      () => ({}),
      (error) => ({ text, error }),
    )
  }, {})
  const error = unsent.error ?? history.error

  return (
    <main>
      <header>
        <h1>Messages</h1>
        <button type="button" onClick={logOut}>
          Log out {user}
        </button>
      </header>
      <output>
        {status === 'connected' ? `Online: ${members.map((each) => each.user).join(', ')}` : status}
      </output>
      <form action={send}>
        <input name="text" aria-label="Message" defaultValue={unsent.text} readOnly={sending} required />
        <button type="submit" disabled={sending}>
          Post
        </button>
      </form>
      {error && <Problem error={error} />}
      {history.events.toReversed().map(({ publication, args: [message] }) => (
        <article key={publication}>
          <b>{message.author}</b> {message.text}
        </article>
      ))}
      {history.hasOlder && (
        <button type="button" onClick={history.loadOlder}>
          Load older
        </button>
      )}
    </main>
  )
}
