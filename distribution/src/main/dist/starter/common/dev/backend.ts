// Runs a private Starling node and the service, for `npm start` and for the tests.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { startNode } from '@starling-wamp/client/testing'
import { generate } from './generate'
import { prepareService } from './service'

if (existsSync('.env')) process.loadEnvFile()

/** The page's port. The node refuses the pages of other sites. */
export const port = Number(process.env.PORT ?? 5173)

/** Without a data directory, the node starts empty and leaves nothing behind. */
export async function startBackend(dataDir?: string) {
  const config = {
    realms: [],
    listeners: { http: { origins: [`http://localhost:${port}`, `http://127.0.0.1:${port}`] } },
  }
  const node = await startNode({ config, dataDir })
  try {
    await node.run('apply', 'dev/passwords.yaml')
    const contract = await node.run('contract', 'load', 'app', 'contract.yaml', '--force')
    const realm = await node.run('apply', 'realm.yaml', '--prune')
    process.stderr.write(contract.stderr + realm.stderr)
    generate('typescript', 'api.ts')

    const [command, ...args] = prepareService()
    const env = { ...process.env, APP_URL: node.url, APP_PASSWORD: 'open sesame' }
    const startService = () => spawn(command, args, { env, stdio: 'inherit' })
    let service = startService()
    process.on('exit', () => service.kill('SIGKILL'))
    return {
      node,
      restartService() {
        service.kill()
        service = startService()
      },
      async stop() {
        service.kill('SIGKILL')
        await node.stop()
      },
    }
  } catch (error) {
    await node.stop()
    throw error
  }
}
