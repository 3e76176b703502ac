import { connect, password } from '@starling-wamp/client'
import { Pool } from 'pg'

const url = [18080, 18180, 18280].map((port) => `ws://127.0.0.1:${port}/ws`)
export const app = await connect({ url, realm: 'workspace', login: password('service', 'open sesame') })
export const db = new Pool({ connectionString: process.env.DATABASE_URL }).on('error', console.error)

/** Any number of copies of the service can run, and each learns who calls it. */
export const shared = { invoke: 'roundrobin', discloseCaller: true } as const
