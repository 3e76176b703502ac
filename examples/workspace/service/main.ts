import { deleteCard, saveCard, say, summarize } from '../api'
import { tenantOf } from './access'
import { app, db, shared } from './connections'
import { describe } from './model'

await saveCard.register(
  app,
  async ({ room, card }, call) => {
    const sql = `INSERT INTO cards (tenant, room, id, title, stage) VALUES ($1, $2, $3, $4, $5)
                 ON CONFLICT (tenant, room, id) DO UPDATE SET title = $4, stage = $5`
    await db.query(sql, [await tenantOf(call, room), room, card.id, card.title, card.stage])
  },
  shared,
)

await deleteCard.register(
  app,
  async ({ room, id }, call) => {
    const tenant = await tenantOf(call, room)
    await db.query('DELETE FROM cards WHERE tenant = $1 AND room = $2 AND id = $3', [tenant, room, id])
  },
  shared,
)

await say.register(
  app,
  async ({ room, id, text }, call) => {
    const sql = 'INSERT INTO messages VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING'
    await db.query(sql, [await tenantOf(call, room), room, id, call.details.caller_authid, text])
  },
  shared,
)

await summarize.register(
  app,
  async function* ({ room }, call) {
    const sql = 'SELECT * FROM cards NATURAL JOIN members WHERE (tenant, room, username) = ($1, $2, $3) ORDER BY title'
    const { rows } = await db.query(sql, [await tenantOf(call, room), room, call.details.caller_authid])
    yield* describe(rows, call.signal)
  },
  shared,
)

console.log('The service is ready.')
