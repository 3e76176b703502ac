// Runs a private Starling node and the service, for `npm start` and for the tests.
import { spawn } from 'node:child_process'
import { startNode } from '@starling-wamp/client/testing'
import dotenv from 'dotenv'
import { createAccountServer, sampleCustomer } from './accounts' // @ACCOUNTS@
import { openDatabase } from './database' // @POSTGRES@
import { generate } from './generate'
import { providePostgres } from './postgres' // @ACCOUNTS@
import { prepareService } from './service'

dotenv.config({ quiet: true })

/** The page's port. The node refuses the pages of other sites. */
export const port = Number(process.env.PORT ?? 5173)

/** The files that `load` reads. */
export const definitions = [
  'contract.yaml',
  'realm.yaml',
  'schema.sql', // @POSTGRES@
  'outbox.yaml', // @POSTGRES@
]

const pruning = ['--prune', '--keep-users', '--keep-groups', 'team-']
if (process.argv.includes('--force')) pruning.push('--force')

function printProblem(line: string) {
  // Each of this file's commands logs in with the bootstrap token.
  if (line.includes('logged in with the bootstrap token')) return
  if (/ (WARN|ERROR) |an alarm has cleared/.test(line)) console.error(line)
}

/** Without a data directory, the node starts empty and leaves nothing behind. */
export async function startBackend(dataDir?: string, consolePort?: number) {
  const accounts = await createAccountServer({ pagePort: port, temporary: !dataDir }) // @ACCOUNTS@
  const postgres = await providePostgres(dataDir) // @ACCOUNTS@
  const database = await openDatabase({ temporary: !dataDir }) // @POSTGRES@
  const config = {
    realms: [],
    postgres: { connections: { default: { url: database.url } } }, // @POSTGRES@
    listeners: { http: { origins: [`http://localhost:${port}`, `http://127.0.0.1:${port}`] } },
  }
  const node = await startNode({ config, dataDir, consolePort, onLog: printProblem })
  async function run(...args: string[]) {
    process.stderr.write((await node.run(...args)).stderr)
  }
  // deploy/up.sh runs the same steps in production.
  async function load() {
    await run('contract', 'load', 'app', 'contract.yaml', '--force')
    await run('apply', 'realm.yaml', ...pruning) // @NO_ACCOUNTS@
    await run('apply', accounts.realmFile(), ...pruning) // @ACCOUNTS@
    await database.applySchema() // @POSTGRES@
    await run('postgres', 'load', 'outbox.yaml') // @POSTGRES@
    await generate()
  }
  try {
    await node.run('apply', 'realm.yaml') // Creates the sample users with their groups.
    await node.run('apply', 'dev/passwords.yaml')
    await accounts.start({ APP_URL: node.url, DATABASE_URL: database.url }) // schema.sql needs its tables. // @ACCOUNTS@
    await database.execute(sampleCustomer) // @ACCOUNTS@
    await load()

    const [command, ...args] = prepareService()
    const env = {
      ...process.env,
      APP_URL: node.url,
      APP_PASSWORD: 'sds_UoCSmE4llBLsKtAs863hMgWKkXI0', // As in passwords.yaml.
      DATABASE_URL: database.url, // @POSTGRES@
    }
    const startService = () => spawn(command, args, { env, stdio: 'inherit' })
    let service = startService()
    process.on('exit', () => service.kill('SIGKILL'))
    return {
      node,
      database, // @POSTGRES@
      accounts, // @ACCOUNTS@
      load,
      restartService() {
        service.kill()
        service = startService()
      },
      async stop() {
        service.kill('SIGKILL')
        await accounts.stop() // @ACCOUNTS@
        await node.stop()
        await database.close() // @POSTGRES@
        await postgres?.stop() // @ACCOUNTS@
      },
    }
  } catch (error) {
    await accounts.stop() // @ACCOUNTS@
    await node.stop()
    await database.close() // @POSTGRES@
    await postgres?.stop() // @ACCOUNTS@
    throw error
  }
}
