// Stands in for Docker in the folder `deploy` of a project with accounts, so that up.sh needs no images.
// The services run as processes, with the environment that the real Compose reads from compose.yaml, and the
// commands of their Dockerfiles. One node stands for all three. ../isolated provides the host names and /srv.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { eventually } from '../../examples/terminal.mjs'
import { ROOT } from '../../examples/workspace.mjs'

const TOOLS = `${ROOT}/dev/e2e/target`
const read = file => readFileSync(file, 'utf8')
const args = process.argv.slice(2)
const line = args.join(' ')

function run([command, ...rest], options) {
  process.exit(spawnSync(command, rest, { stdio: 'inherit', ...options }).status)
}

if (args[0] === 'run') run(['starling', ...args.slice(3)])
const { services, secrets } = JSON.parse(execFileSync(`${TOOLS}/docker-compose/bin/docker-compose`, ['config', '--format=json']))

/** Like a container, a service does not see the variables of the shell that deploys it. */
function environmentOf(name) {
  const { PATH, STARLING_JAVA_OPTS } = process.env
  const variables = Object.entries(services[name].environment).filter(([key, value]) => value !== null && !key.includes('CLUSTER'))
  return { PATH, STARLING_JAVA_OPTS, HOME: resolve(), ...Object.fromEntries(variables.map(([key, value]) => [key, withLocalSecrets(value, name)])) }
}

/** Points the paths of the secrets that a service has mounted to their files. */
function withLocalSecrets(text, service) {
  return text.replace(/\/run\/secrets\/([\w-]+)/, (path, name) => {
    if (!services[service].secrets?.some(({ source }) => source === name)) return path
    return text.includes('://') ? encodeURI(secrets[name].file) : secrets[name].file
  })
}

function fromDockerfile(name) {
  const text = read(`${name}.Dockerfile`)
  const variables = text.match(/^ENV (.*)/m)?.[1].split(' ').map(each => each.split('=')) ?? []
  const command = JSON.parse(text.match(/^(?:CMD|ENTRYPOINT) (.*)/m)[1])
  return { command, cwd: '..', env: { ...Object.fromEntries(variables), ...environmentOf(name) } }
}

const LAUNCHERS = {
  node1() {
    writeFileSync('single.yaml', read('node.yaml').replace(/^cluster:[^]*?join:.*/m, '').replace('/var/backups/starling', 'backups'))
    rmSync('ready.json', { force: true })
    const command = 'starling start --ready-file ready.json --config single.yaml --data-dir data'.split(' ')
    return { command, env: environmentOf('node1'), isReady: () => existsSync('ready.json') }
  },
  service: () => ({ ...fromDockerfile('service'), isReady: () => read('service.log').includes('is ready') }),
  accounts() {
    const [command, ...rest] = JSON.parse(read('accounts.Dockerfile').match(/^ +CMD (.*)/m)[1])
    return { ...fromDockerfile('accounts'), isReady: () => read('accounts.log').includes('is ready') && spawnSync(command, rest).status === 0 }
  },
  proxy() {
    const [caddy, env] = [`${TOOLS}/caddy/bin/caddy`, environmentOf('proxy')]
    const config = JSON.parse(execFileSync(caddy, ['adapt'], { env }))
    // For localhost, Caddy would add its own authority to this machine's trust store.
    config.apps.pki = { certificate_authorities: { local: { install_trust: false } } }
    writeFileSync('caddy.json', JSON.stringify(config))
    return { command: [caddy, 'run', '--config', 'caddy.json'], env, isReady: () => read('proxy.log').includes('certificate obtained') }
  },
}

async function start(name) {
  if (existsSync(`${name}.pid`)) return
  const { command: [program, ...rest], isReady, ...options } = LAUNCHERS[name]()
  const log = openSync(`${name}.log`, 'w')
  const child = spawn(program, rest, { ...options, stdio: ['ignore', log, log] })
  writeFileSync(`${name}.pid`, String(child.pid))
  await eventually(() => child.exitCode !== null || isReady(), () => read(`${name}.log`))
  if (child.exitCode !== null) throw new Error(read(`${name}.log`))
  child.unref()
}

async function stop(name) {
  const pid = Number(read(`${name}.pid`))
  process.kill(pid)
  await eventually(() => !spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout.match(/^[^Z]/), () => `${name} does not stop`)
  rmSync(`${name}.pid`)
}

if (line === 'compose build') {
  run('npm run build -- --outDir /srv --emptyOutDir'.split(' '), { cwd: '..' })
} else if (line.startsWith('compose exec -T node1 ')) {
  run(args.slice(4).map(each => withLocalSecrets(each, 'node1')), { env: environmentOf('node1') })
} else if (line.startsWith('compose run --rm -T accounts ')) {
  const { command, ...options } = fromDockerfile('accounts')
  run([...command, ...args.slice(5)], options)
} else if (/^compose up .*node.$/.test(line)) {
  await start('node1')
} else if (line === 'compose up --wait') {
  for (const name of Object.keys(LAUNCHERS)) await start(name)
} else if (line.startsWith('compose stop ')) {
  await stop(args[2])
} else {
  throw new Error(`unexpected: docker ${line}`)
}
