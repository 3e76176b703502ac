// Follows docs/recipes/accounts.md in the current folder. Only the ports are replaced, with free ones.
import { randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { startNode } from '../../../../clients/typescript/dist/testing/index.js'
import { ACCOUNTS_RECIPE as RECIPE, stepsOf } from '../examples/pages.mjs'
import { Terminal } from '../examples/terminal.mjs'
import { ROOT, WORKSPACE } from '../examples/workspace.mjs'

const { PAGE_PORT, SERVER_PORT, STARLING_HOME = join(ROOT, 'distribution/target/starling') } = process.env
const CLIENT = join(ROOT, 'clients/typescript')
const PAGE = `<script type="module">
  import { connect } from '@starling-wamp/client'
  import { accounts, token } from './web/login.ts'
  Object.assign(window, { accounts, connect, token })
</script>`

export const ORIGIN = `http://localhost:${PAGE_PORT}`
const STEPS = stepsOf(RECIPE)

/** Returns the code of an action in the recipe's table. */
export const callOf = action => readFileSync(RECIPE, 'utf8').match(`\\| ${action} \\| \`(.*)\``)[1]

/** Returns the node, and the terminal of the account server. */
export async function startProject(t) {
  linkPackages()
  copyLinkedFiles()
  const node = await startNode({ home: STARLING_HOME, dataDir: 'data' })
  t.after(node.stop)
  const terminal = new Terminal('.', {
    ...process.env,
    ACCOUNTS_PORT: SERVER_PORT,
    BETTER_AUTH_SECRET: randomBytes(32).toString('base64'),
    HOME: resolve(),
    PATH: `${STARLING_HOME}/bin:${process.env.PATH}`,
    STARLING_URL: `ws://${new URL(node.consoleUrl).host}/ws`,
  })
  t.after(() => terminal.stop())

  const ports = { 5173: PAGE_PORT, 5373: SERVER_PORT, 18080: new URL(node.url).port }
  const actions = {
    include: (text, argument) => save(text, argument.split(' ')[0]),
    save,
    sh: text => terminal.run(`set -e\n${text}`),
    terminal: text => terminal.start(text),
    text: text => terminal.expect(text),
  }
  for (const { action, argument, text } of STEPS) {
    await actions[action](text.replace(/\d+/g, number => ports[number] ?? number), argument)
  }
  await servePage(t)
  return { node, terminal }
}

function save(text, file) {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

function copyLinkedFiles() {
  for (const [, file, link] of readFileSync(RECIPE, 'utf8').matchAll(/^\| \[`(.+?)`]\((.+?)\)/gm)) {
    save(readFileSync(resolve(dirname(RECIPE), link)), file)
  }
}

function linkPackages() {
  writeFileSync('package.json', '{"type": "module"}')
  for (const scope of ['@starling-wamp', '@zxcvbn-ts']) mkdirSync(join('node_modules', scope), { recursive: true })
  symlinkSync(CLIENT, 'node_modules/@starling-wamp/client')
  symlinkSync(join(WORKSPACE, 'node_modules/tsx'), 'node_modules/tsx')
  for (const name of ['@zxcvbn-ts/language-common', 'better-auth', 'nodemailer', 'pg']) {
    symlinkSync(join(ROOT, 'dev/e2e/js/node_modules', name), join('node_modules', name))
  }
}

async function servePage(t) {
  const { build, preview } = await import(createRequire(`${CLIENT}/`).resolve('vite'))
  writeFileSync('index.html', PAGE)
  await build({ logLevel: 'error' })
  const server = await preview({ preview: { port: Number(PAGE_PORT), strictPort: true } })
  t.after(() => server.close())
}
