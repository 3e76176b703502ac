import { setTimeout } from 'node:timers/promises'
import type { Card } from '../api'

/** Simulates a language model, which answers slowly and word by word. */
export async function* describe(cards: Card[], signal: AbortSignal) {
  const sentences = cards.map(({ title, stage }) => `“${title}” is ${stage}.`)
  const words = ['Here is the state of the board.', ...sentences].join(' ').split(' ')
  for (const word of words) yield await setTimeout(200, `${word} `, { signal })
}
