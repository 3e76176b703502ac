import { createHash } from 'node:crypto'
import { database } from './database'

export const digest = (text: string) => createHash('sha256').update(text).digest('base64url')

/**
 * Allows `max` attempts for each subject, in a period that starts with the first one. The database counts
 * them, so the limit holds for concurrent requests, across restarts, and for all copies of the server.
 */
export function limitAttempts(name: string, { max, minutes }: { max: number; minutes: number }) {
  const keyOf = (subject: string) => `${name} ${digest(subject)}`
  return {
    /** Counts an attempt, or returns false if none is left. */
    async take(subject: string) {
      await database.query('DELETE FROM account_attempts WHERE expires <= now()')
      const { rowCount } = await database.query(
        `INSERT INTO account_attempts AS old VALUES ($1, 1, now() + make_interval(mins => $2))
         ON CONFLICT (key) DO UPDATE SET count = old.count + 1 WHERE old.count < $3`,
        [keyOf(subject), minutes, max],
      )
      return rowCount === 1
    },
    async giveBack(subject: string) {
      const sql = 'UPDATE account_attempts SET count = count - 1 WHERE key = $1 AND count > 0'
      await database.query(sql, [keyOf(subject)])
    },
    async clear(subject: string) {
      await database.query('DELETE FROM account_attempts WHERE key = $1', [keyOf(subject)])
    },
  }
}
