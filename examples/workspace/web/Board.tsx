import type { Client } from '@starling-wamp/client'
import { useRetained } from '@starling-wamp/client/react'
import { type Card, deleteCard, type Room, roomsCards, saveCard } from '../api'
import { Alert, Form } from './shared'

export function Board({ client, tenant, room }: Room & { client: Client }) {
  const { uri, match } = roomsCards.at({ tenant, room })
  const { values, status, error } = useRetained<Card>(client, uri, { match })
  const cards = [...values.values()].sort((a, b) => a.title.localeCompare(b.title))
  const save = (card: Card) => saveCard.call(client, { room, card })

  const show = (card: Card) => (
    <article key={card.id}>
      <p>{card.title}</p>
      {card.stage === 'planned' && <Form run={() => save({ ...card, stage: 'started' })}>Start</Form>}
      {card.stage === 'started' && <Form run={() => save({ ...card, stage: 'done' })}>Finish</Form>}
      <Form run={() => deleteCard.call(client, { room, id: card.id })}>Delete</Form>
    </article>
  )
  return (
    <section className="board">
      <h2>Board {status !== 'live' && <small>may be out of date</small>}</h2>
      {['planned', 'started', 'done'].map((stage) => (
        <div key={stage} className={stage}>
          <h3>{stage}</h3>
          {cards.filter((card) => card.stage === stage).map(show)}
        </div>
      ))}
      <Form field="New card" run={(title) => save({ id: crypto.randomUUID(), title, stage: 'planned' })}>
        Add
      </Form>
      <Alert error={error} />
    </section>
  )
}
