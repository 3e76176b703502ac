import type { Client } from '@starling-wamp/client'
import { useConnectionState, usePresence, useRetained } from '@starling-wamp/client/react'
import { useActionState } from 'react'
import { type Message, post } from '../api'
import { Problem } from './Problem'

type Unsent = { text?: string; error?: Error }

export function Messages({ client }: { client: Client }) {
  const { status } = useConnectionState(client)
  const { members } = usePresence(client, 'app.online', {})
  const list = useRetained<Message>(client, 'app.messages.', { match: 'prefix' })
  const newestFirst = [...list.values.values()].sort((a, b) => b.id - a.id)
  const [unsent, send, sending] = useActionState<Unsent, FormData>((_, form) => {
    const text = String(form.get('text'))
    return post.call(client, { id: crypto.randomUUID(), text }).then(
      () => ({}),
      (error) => ({ text, error }),
    )
  }, {})
  const error = unsent.error ?? list.error

  return (
    <>
      <output>{status === 'connected' ? `Online: ${members.length}` : 'Connecting…'}</output>
      <form action={send}>
        <input name="text" aria-label="Message" defaultValue={unsent.text} readOnly={sending} required />
        <button type="submit" disabled={sending}>
          Post
        </button>
      </form>
      {error && <Problem error={error} />}
      {newestFirst.map(({ id, author, text, mailed }) => (
        <article key={id}>
          <b>{author}</b> {text} {mailed && <small>(mailed)</small>}
        </article>
      ))}
    </>
  )
}
