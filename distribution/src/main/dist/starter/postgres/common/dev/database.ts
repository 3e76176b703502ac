import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { Client } from 'pg'
import { starling } from './generate'

async function execute(url: string, sql: string) {
  const client = new Client(url)
  await client.connect().catch((error) => {
    throw new Error(`Cannot connect to DATABASE_URL: ${error.message || error.code}`)
  })
  await client.query(sql).finally(() => client.end())
}

/** Creates the outbox table in the database at DATABASE_URL, or in a temporary one on the same server. */
export async function openDatabase({ temporary }: { temporary: boolean }) {
  const server = process.env.DATABASE_URL
  if (!server) throw new Error('Add DATABASE_URL=postgresql://USER:PASSWORD@localhost/DATABASE to .env')
  const url = new URL(server)
  const name = `test_${randomBytes(8).toString('hex')}`
  if (temporary) {
    await execute(server, `CREATE DATABASE ${name}`)
    url.pathname = name
    url.searchParams.delete('dbname')
  }
  const database = {
    url: url.href,
    execute: (sql: string) => execute(url.href, sql),
    applySchema: () =>
      execute(url.href, readFileSync('schema.sql', 'utf8')).catch((error) => {
        throw new Error(`schema.sql: ${error.message}`)
      }),
    async close() {
      if (temporary) await execute(server, `DROP DATABASE ${name} WITH (FORCE)`)
    },
  }
  try {
    await database.execute((await starling('postgres', 'schema')).stdout)
    return database
  } catch (error) {
    await database.close()
    throw error
  }
}
