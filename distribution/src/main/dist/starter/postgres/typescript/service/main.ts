import { Pool } from 'pg'
import { post, sendMail } from '../api'
import { connectionOptions } from '../database-url'
import { app } from './connection'
import { limitRate } from './limit'

const db = new Pool(await connectionOptions(process.env.DATABASE_URL ?? '')).on('error', console.error)

// The trigger in schema.sql updates the live list and starts the task.
await post.register(
  app,
  async ({ id, text }, { details }) => {
    limitRate(details.caller_authid)
    // The node names the caller, so users cannot post in each other's names.
    const sql = 'INSERT INTO messages (request, author, text) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING'
    await db.query(sql, [id, details.caller_authid, text])
  },
  { invoke: 'roundrobin', discloseCaller: true },
)

// If this task throws, the node retries it.
await sendMail.register(
  app,
  async ({ id }) => {
    const { rows } = await db.query('SELECT author FROM messages WHERE id = $1 AND NOT mailed', [id])
    if (rows.length === 0) return
    // Send your mail here. A task can run twice, so give your provider mail_key as an idempotency key.
    console.log(`Mail: ${rows[0].author} has posted message ${id}.`)
    await db.query('UPDATE messages SET mailed = true WHERE id = $1', [id])
  },
  { invoke: 'roundrobin' },
)
console.log('The service is ready.')
