// Applies the TLS rules of libpq, and thus of psql, to a database URL. The package pg has other rules.
import { readFileSync } from 'node:fs'
import { Client, type ClientConfig } from 'pg'

const MODES = ['disable', 'allow', 'prefer', 'require', 'no-verify', 'verify-ca', 'verify-full']
const TLS_PARAMETER = /^ssl(mode|rootcert|cert|key|negotiation)?=/

/** Returns the options for a `Client` or `Pool`. If TLS is optional, it connects once to find out. */
export async function connectionOptions(url: string): Promise<ClientConfig> {
  const [, address, query] = url.match(/^([^?]*)\??(.*)/) ?? []
  const parameters = new URLSearchParams(query)
  const others = query.split('&').filter((parameter) => !TLS_PARAMETER.test(parameter))
  const plain = { connectionString: `${address}?${others.join('&')}`, ssl: false }
  const mode = modeOf(parameters)
  const isUnixSocket = new Client(plain).host.startsWith('/')
  if (mode === 'disable' || isUnixSocket) return plain

  const encrypted = {
    ...plain,
    ssl: tlsOptions(mode, parameters),
    sslnegotiation: parameters.get('sslnegotiation') as 'postgres' | 'direct',
    enableChannelBinding: parameters.get('channel_binding') === 'require',
  }
  if (mode === 'prefer') return firstAccepted(encrypted, plain)
  return mode === 'allow' ? firstAccepted(plain, encrypted) : encrypted
}

function modeOf(parameters: URLSearchParams) {
  const authority = parameters.get('sslrootcert')
  const implied = { true: 'verify-full', require: 'require', false: 'disable' }[parameters.get('ssl') ?? '']
  const fallback = authority === 'system' ? 'verify-full' : 'prefer'
  const mode = parameters.get('sslmode') || implied || process.env.PGSSLMODE || fallback
  if (!MODES.includes(mode)) throw new Error(`In DATABASE_URL, sslmode must be one of: ${MODES.join(', ')}`)
  if (mode === 'disable' || mode === 'verify-full') return mode
  return authority ? 'verify-ca' : mode // An authority turns the verification on.
}

function tlsOptions(mode: string, parameters: URLSearchParams) {
  function read(name: string) {
    const path = parameters.get(name)
    try {
      return path && path !== 'system' ? readFileSync(path, 'utf8') : undefined
    } catch (error) {
      throw new Error(`Cannot read the ${name} of DATABASE_URL: ${(error as Error).message}`)
    }
  }
  const ca = read('sslrootcert')
  return {
    ca,
    cert: read('sslcert'),
    key: read('sslkey'),
    rejectUnauthorized: mode.startsWith('verify'),
    // The system's authorities issue certificates to everyone, so with them the name must always match.
    ...(mode === 'verify-ca' && ca && { checkServerIdentity: () => undefined }),
  }
}

async function firstAccepted(first: ClientConfig, second: ClientConfig) {
  const client = new Client({ ...first, connectionTimeoutMillis: 10_000 })
  try {
    await client.connect()
    await client.end()
    return first
  } catch (error) {
    // The code 28000 is a refusal by pg_hba.conf. An outage or a wrong password must not turn TLS off.
    const { code, message } = error as Error & { code?: string }
    if (code === '28000' || /\bSSL\b/.test(message)) return second
    throw error
  }
}
