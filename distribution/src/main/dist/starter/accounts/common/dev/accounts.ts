// Runs the account server, for `npm start` and for the tests.
import { spawn } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, watch, writeFileSync } from 'node:fs'
import { freePort, supervise } from './child'

/** For development only. */
const SECRETS = {
  ACCOUNTS_SECRET: 'sds_XptgpMVcURnivhJuQH9lFLZg0Ri1', // As in passwords.yaml.
  BETTER_AUTH_SECRET: 'gbkVzyDX8m+Fa6JaatnWPVU0UyMwbjWD7LpUkBiYwTw=',
}

/** A message's author must be a customer. This row lets the realm's user ada post, and has no password. */
export const sampleCustomer = `INSERT INTO "user" (id, name, email, "emailVerified", "createdAt", "updatedAt")
  VALUES ('ada', 'ada', 'ada@example.invalid', false, now(), now()) ON CONFLICT DO NOTHING`

const accountsPort = (pagePort: number) => pagePort + 200
export const accountsOrigin = (pagePort: number) => `http://127.0.0.1:${accountsPort(pagePort)}`

/** A temporary server takes any free port, prints its mails, and ignores changes of its files. */
export async function createAccountServer({ pagePort, temporary }: { pagePort: number; temporary: boolean }) {
  const port = await freePort(temporary ? 0 : accountsPort(pagePort)).catch((error) => {
    throw new Error(`The account server's listener cannot start: ${error.message}`)
  })
  const url = `http://127.0.0.1:${port}/api/auth`
  const realmFolder = `node_modules/.cache/accounts-${port}`
  let server: ReturnType<typeof supervise> | undefined
  let watcher: ReturnType<typeof watch> | undefined

  function launch(addresses: Record<string, string>) {
    const env = {
      ...SECRETS,
      ...process.env,
      ...addresses,
      ...(temporary && { SMTP_URL: '' }),
      ACCOUNTS_PORT: String(port),
      BETTER_AUTH_URL: `http://localhost:${pagePort}`,
      BETTER_AUTH_TRUSTED_ORIGINS: `http://127.0.0.1:${pagePort}`,
    }
    const args = ['--import', 'tsx', 'accounts/server.ts']
    server = supervise(spawn(process.execPath, args, { env, stdio: 'inherit' }), 'SIGKILL')
    return server
  }

  function restartOnSave(addresses: Record<string, string>) {
    let timer: NodeJS.Timeout | undefined
    watcher = watch('accounts', (_, file) => {
      if (!file?.endsWith('.ts')) return
      clearTimeout(timer) // One save can cause several events.
      timer = setTimeout(() => server?.stop().then(() => launch(addresses)), 250)
    })
  }

  return {
    url,
    /** Returns the path of realm.yaml, or of a copy that names this server's port. */
    realmFile() {
      const realm = readFileSync('realm.yaml', 'utf8')
      const adapted = realm.replace(/(jwks_uri: )\S+\/api\/auth\/jwks/, `$1${url}/jwks`)
      if (adapted === realm) return 'realm.yaml'
      mkdirSync(realmFolder, { recursive: true })
      writeFileSync(`${realmFolder}/realm.yaml`, adapted)
      return `${realmFolder}/realm.yaml`
    },
    async start(addresses: { APP_URL: string; DATABASE_URL: string }) {
      const isReady = await launch(addresses).until(async () => (await fetch(`${url}/ok`)).ok)
      if (!isReady) throw new Error('The account server has not started. Its error is above.')
      if (!temporary) restartOnSave(addresses)
    },
    async stop() {
      watcher?.close()
      await server?.stop()
      rmSync(realmFolder, { recursive: true, force: true })
    },
  }
}
