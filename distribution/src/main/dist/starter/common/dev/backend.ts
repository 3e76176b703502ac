// Runs a private Starling node and the service, for `npm start` and for the tests.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { startNode } from '@starling-wamp/client/testing'
import { openDatabase } from './database' // @POSTGRES@
import { generate } from './generate'
import { prepareService } from './service'

if (existsSync('.env')) process.loadEnvFile()

/** The page's port. The node refuses the pages of other sites. */
export const port = Number(process.env.PORT ?? 5173)

/** Without a data directory, the node starts empty and leaves nothing behind. */
export async function startBackend(dataDir?: string, consolePort?: number) {
  const database = await openDatabase({ temporary: !dataDir }) // @POSTGRES@
  const config = {
    realms: [],
    postgres: { connections: { default: { url: database.url } } }, // @POSTGRES@
    listeners: { http: { origins: [`http://localhost:${port}`, `http://127.0.0.1:${port}`] } },
  }
  const node = await startNode({ config, dataDir, consolePort })
  async function loadContract() {
    const { stderr } = await node.run('contract', 'load', 'app', 'contract.yaml', '--force')
    process.stderr.write(stderr)
    await generate()
  }
  try {
    await node.run('apply', 'dev/passwords.yaml')
    await loadContract()
    const realm = await node.run('apply', 'realm.yaml', '--prune')
    process.stderr.write(realm.stderr)
    await node.run('postgres', 'load', 'outbox.yaml') // @POSTGRES@

    const [command, ...args] = prepareService()
    const env = {
      ...process.env,
      APP_URL: node.url,
      APP_PASSWORD: 'open sesame',
      DATABASE_URL: database.url, // @POSTGRES@
    }
    const startService = () => spawn(command, args, { env, stdio: 'inherit' })
    let service = startService()
    process.on('exit', () => service.kill('SIGKILL'))
    return {
      node,
      database, // @POSTGRES@
      loadContract,
      restartService() {
        service.kill()
        service = startService()
      },
      async stop() {
        service.kill('SIGKILL')
        await node.stop()
        await database.close() // @POSTGRES@
      },
    }
  } catch (error) {
    await node.stop()
    await database.close() // @POSTGRES@
    throw error
  }
}
