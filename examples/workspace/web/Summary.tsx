import type { Client } from '@starling-wamp/client'
import { useTask } from '@starling-wamp/client/react'
import { summarize } from '../api'
import { Alert, Form, useStored } from './shared'

export function Summary({ client, user, room }: { client: Client; user: string; room: string }) {
  const [id, setId] = useStored(`summary of ${room} for ${user}`)
  const { state, output, error } = useTask(client, id, summarize)
  return (
    <section className="summary">
      <h2>Assistant {state && <small>{state}</small>}</h2>
      <blockquote>{output.join('')}</blockquote>
      <Form run={async () => setId((await summarize.start(client, { room })).id)}>Summarize the board</Form>
      <Alert error={error} />
    </section>
  )
}
