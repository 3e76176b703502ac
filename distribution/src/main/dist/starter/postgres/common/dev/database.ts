import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { Client } from 'pg'
import { connectionOptions } from '../database-url'
import { starling } from './generate'

async function connect(url: string) {
  const client = new Client(await connectionOptions(url))
  await client.connect()
  return client
}

async function execute(url: string, sql: string) {
  const client = await connect(url).catch((error) => {
    throw new Error(`Cannot connect to DATABASE_URL: ${error.message || error.code}`)
  })
  await client.query(sql).finally(() => client.end())
}

/** Creates the outbox table in the database at DATABASE_URL, or in a temporary one on the same server. */
export async function openDatabase({ temporary }: { temporary: boolean }) {
  const server = process.env.DATABASE_URL
  if (!server) throw new Error('Add DATABASE_URL=postgresql://USER:PASSWORD@localhost/DATABASE to .env')
  const url = new URL(server)
  // The node and the service can run in other folders.
  url.search = url.search.replace(/(?<=[?&]ssl(?:rootcert|cert|key)=)(?!system(?:&|$))[^&]+/g, (path) =>
    encodeURIComponent(resolve(decodeURIComponent(path))),
  )
  const name = `test_${randomBytes(8).toString('hex')}`
  if (temporary) {
    await execute(server, `CREATE DATABASE ${name}`)
    url.pathname = name
    url.searchParams.delete('dbname')
    url.search = url.search.replaceAll('+', '%20') // For libpq, a plus is no space.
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
