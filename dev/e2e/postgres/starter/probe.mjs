// For each URL, prints how the starter's TypeScript code connects.
import pg from 'pg'
import { connectionOptions } from './database-url.ts'

async function probe(url) {
  const client = new pg.Client(await connectionOptions(url))
  await client.connect()
  const { rows } = await client.query(process.env.QUERY).finally(() => client.end())
  return rows[0].result
}

for (const url of process.argv.slice(2)) console.log(await probe(url).catch(() => 'refused'))
