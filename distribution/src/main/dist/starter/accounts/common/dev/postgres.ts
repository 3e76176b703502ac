// Runs a private PostgreSQL, for a project without DATABASE_URL.
import { execFileSync, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { Client } from 'pg'
import { freePort, supervise } from './child'

/** Debian and Ubuntu keep the server's programs here, and off the PATH. */
const DEBIAN = '/usr/lib/postgresql'

/** PostgreSQL refuses to run as root. These ids are those of the user nobody. */
const OWNER = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined

/** Unless DATABASE_URL is set, starts a server and sets it. Without a data directory, the server is temporary. */
export async function providePostgres(dataDir?: string) {
  if (process.env.DATABASE_URL) return
  const programs = findPrograms()
  const folder = dataDir ? lastingFolder(dataDir) : fs.mkdtempSync(join(tmpdir(), 'postgres-'))
  const options = { cwd: folder, ...OWNER }
  const passwordFile = join(folder, 'password')
  if (!fs.existsSync(join(folder, 'cluster'))) {
    fs.writeFileSync(passwordFile, randomBytes(16).toString('hex'), { mode: 0o600 })
    if (OWNER) for (const path of [folder, passwordFile]) fs.chownSync(path, OWNER.uid, OWNER.gid)
    const args = 'cluster -U app -A scram-sha-256 --pwfile=password -E UTF8 --no-locale'.split(' ')
    execFileSync(join(programs, 'initdb'), dataDir ? args : [...args, '--no-sync'], options)
  }

  const port = await freePort()
  const url = `postgresql://app:${fs.readFileSync(passwordFile, 'utf8')}@127.0.0.1:${port}/postgres`
  const logFile = join(folder, 'log')
  const log = fs.openSync(logFile, 'w')
  const args = ['-D', 'cluster', '-h', '127.0.0.1', '-p', String(port), '-k', '']
  const child = spawn(join(programs, 'postgres'), args, { ...options, stdio: ['ignore', log, log] })
  fs.closeSync(log)
  const server = supervise(child, 'SIGINT')
  if (!(await server.until(() => acceptsLogin(url)))) {
    throw new Error(`The private PostgreSQL has not started:\n${fs.readFileSync(logFile, 'utf8')}`)
  }

  process.env.DATABASE_URL = url
  if (dataDir) fs.writeFileSync(join(dataDir, 'database-url'), `${url}\n`, { mode: 0o600 })
  return {
    async stop() {
      delete process.env.DATABASE_URL
      await server.stop()
      if (!dataDir) fs.rmSync(folder, { recursive: true })
    },
  }
}

function findPrograms() {
  const versions = fs.existsSync(DEBIAN) ? fs.readdirSync(DEBIAN).sort().reverse() : []
  const folders = [...(process.env.PATH ?? '').split(delimiter), ...versions.map((v) => `${DEBIAN}/${v}/bin`)]
  const found = folders.find((folder) => ['initdb', 'postgres'].every((p) => fs.existsSync(join(folder, p))))
  if (found) return found
  throw new Error(
    'This project needs PostgreSQL 14 or later. Install it, for example with: sudo apt install postgresql\n' +
      'Or add DATABASE_URL=postgresql://USER:PASSWORD@localhost/DATABASE to .env',
  )
}

function lastingFolder(dataDir: string) {
  const folder = join(dataDir, 'postgres')
  fs.mkdirSync(dataDir, { recursive: true, mode: 0o700 })
  if (!fs.existsSync(folder)) {
    fs.rmSync(folder, { force: true }) // It can be a link to a deleted folder.
    // Another user cannot reach a folder in the private data directory.
    if (OWNER) fs.symlinkSync(fs.mkdtempSync('/var/tmp/postgres-'), folder)
    else fs.mkdirSync(folder)
  }
  return fs.realpathSync(folder)
}

async function acceptsLogin(url: string) {
  const client = new Client(url)
  await client.connect()
  await client.end()
  return true
}
