import type { BetterAuthOptions } from 'better-auth'
import { getAuthTables } from 'better-auth/db'
import { getMigrations } from 'better-auth/db/migration'
import { escapeIdentifier, Pool } from 'pg'
import { connectionOptions } from '../database-url'
import { setting } from './connection'

export const database = new Pool({
  ...(await connectionOptions(setting('DATABASE_URL'))),
  connectionTimeoutMillis: 5000,
})
// Without both listeners, a lost connection would end the process.
database.on('error', () => {})
database.on('connect', (client) => client.on('error', (error) => console.error(`Database: ${error.message}`)))

/** Hosted services, such as Supabase, open new tables to these roles of their web clients. */
const WIDE_ROLES = ['anon', 'anonymous', 'authenticated', 'web_anon']

/** Creates or updates the tables, and closes them to web clients. */
export async function migrate(options: BetterAuthOptions) {
  await (await getMigrations(options)).runMigrations()
  await database.query(`
    CREATE TABLE IF NOT EXISTS account_attempts (
      key text PRIMARY KEY, count int NOT NULL, expires timestamptz NOT NULL);
    CREATE INDEX IF NOT EXISTS account_attempts_expires ON account_attempts (expires)`)

  const tables = [
    'account_attempts',
    ...Object.values(getAuthTables(options)).map((table) => table.modelName),
  ]
  const { rows } = await database.query('SELECT rolname FROM pg_roles WHERE rolname = ANY ($1)', [WIDE_ROLES])
  const roles = ['PUBLIC', ...rows.map(({ rolname }) => escapeIdentifier(rolname))]
  await database.query(`REVOKE ALL ON ${tables.map(escapeIdentifier).join()} FROM ${roles.join()} CASCADE`)
}
