// The packed file of the distribution, as a user gets it: in a fresh project without any other package.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cp, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { build } from 'vite'
import { launch, serve, which } from '../scenarios/browser.mjs'
import { eventually } from './support/helpers.js'
import { HOME } from './support/home.js'
import { longTest } from './support/tiers.js'

const SIZE_LIMIT = 14_500
const here = (path) => fileURLToPath(new URL(path, import.meta.url))

let project
let node

const run = (command, ...args) =>
  promisify(execFile)(command, args, { cwd: project, env: { ...process.env, STARLING_HOME: HOME } }).catch(
    ({ stdout, stderr }) => assert.fail(stdout + stderr),
  )
const compile = (...args) => run(here('../node_modules/.bin/tsc'), '--strict', '--target', 'es2022', ...args)

before(async () => {
  project = await mkdtemp(join(tmpdir(), 'starling-project-'))
  await cp(here('project'), project, { recursive: true })
  await writeFile(join(project, 'package.json'), '{"type": "module"}')
  const packed = (await readdir(join(HOME, 'clients'))).find((name) => name.endsWith('.tgz'))
  await run('npm', 'install', '--offline', '--no-audit', join(HOME, 'clients', packed))
  const testing = join(project, 'node_modules/@starling-wamp/client/dist/testing/index.js')
  // A session that is not closed outlasts every test.
  const config = { limits: { 'resume-timeout': '1h' } }
  node = await (await import(testing)).startNode({ home: HOME, durable: ['com.shop.'], config })
})

after(async () => {
  await node?.stop()
  await rm(project, { recursive: true })
})

test('a Node.js project compiles with strict TypeScript and without the DOM types, and runs', async () => {
  const types = ['--lib', 'es2022', '--typeRoots', here('../node_modules/@types'), '--types', 'node']
  await compile('--module', 'nodenext', ...types, 'service.ts', 'options.ts')
  const { stdout } = await run(process.execPath, 'service.js', node.url)
  assert.equal(stdout, '5 tea\n')
})

test('a project with `module: commonjs` compiles and runs', async () => {
  const types = ['--typeRoots', here('../node_modules/@types'), '--types', 'node']
  await compile('--module', 'commonjs', ...types, 'common.cts')
  const { stdout } = await run(process.execPath, '--no-experimental-require-module', 'common.cjs', node.url)
  assert.equal(stdout, 'tea\n')
})

test('a Node.js script can import index.js by its path', async () => {
  const script = `delete globalThis.WebSocket
    const { connect } = await import('./node_modules/@starling-wamp/client/dist/index.js')
    const app = await connect({ url: '${node.url}', realm: '${node.realm}', signal: AbortSignal.timeout(60_000) })
    await app.register('by.path', () => 'tea')
    console.log(await app.call('by.path'))
    await app.close()`
  assert.equal((await run(process.execPath, '--input-type=module', '--eval', script)).stdout, 'tea\n')
})

test('a Vite project compiles with strict TypeScript, and runs in a page and in a worker', async (t) => {
  await compile('--module', 'preserve', '--noEmit', 'page.ts', 'worker.ts')
  await build({ root: project, logLevel: 'warn' })
  const browser = await launch()
  t.after(() => browser.close())
  const page = await browser.newPage()
  const output = pathToFileURL(join(project, 'dist/'))
  await page.goto(`${await serve(output, await readFile(new URL('index.html', output)))}#${node.url}`)
  await page.getByText('5 tea, 5 tea').waitFor({ timeout: 120_000 })
})

longTest(
  'a page leaves after its last event when it is reloaded, cached or closed, and returns from the cache',
  async (t) => {
    const seen = []
    const observer = await node.connect()
    await observer.subscribe('tab', ({ args }) => seen.push(args[0]))
    const next = async (...expected) => {
      await eventually(() => seen.length >= expected.length)
      assert.deepEqual(seen.splice(0, expected.length), expected)
    }
    // The headless shell has no back-forward cache.
    const browser = await launch({
      executablePath: process.env.CHROMIUM ?? which('chromium'),
      ignoreDefaultArgs: ['--disable-back-forward-cache'],
    })
    t.after(() => browser.close())
    const folder = pathToFileURL(`${project}/`)
    const url = `${await serve(folder, await readFile(new URL('tab.html', folder)))}#${node.url}`
    const page = await browser.newPage()
    await page.goto(url)
    await next('loaded')
    await page.reload()
    await next('last event', 'left', 'loaded')
    await page.close({ runBeforeUnload: true })
    await next('last event', 'left')

    const cached = await browser.newPage()
    await cached.goto(url)
    await next('loaded')
    await cached.goto(await serve(folder, '<title>Elsewhere</title>'))
    await next('last event', 'left')
    await cached.evaluate('void setTimeout(() => history.back())')
    await next('restored')
  },
)

test('the examples of the manual compile, and its program and its Vitest test run', async () => {
  await mkdir(join(project, 'node_modules/@types'))
  for (const name of ['@types/node', '@types/react', 'vitest']) {
    await symlink(here(`../node_modules/${name}`), join(project, 'node_modules', name))
  }
  const page = await readFile(here('../../../docs/typescript-client.md'), 'utf8')
  const files = []
  for (const [, language, code] of page.matchAll(/^```(tsx?)\n(.*?)^```/gms)) {
    files.push(code.includes('vitest') ? 'example.test.ts' : `example${files.length}.${language}`)
    await writeFile(
      join(project, files.at(-1)),
      code.replace(/url: '.*'realm1'/, `url: '${node.url}', realm: 'test'`),
    )
  }
  await compile('--module', 'nodenext', '--jsx', 'react-jsx', '--skipLibCheck', ...files)

  assert.equal((await run(process.execPath, 'example0.js')).stdout, '2 + 3 = 5\nevent: hello\n')
  assert.match((await run(here('../node_modules/.bin/vitest'), 'run', 'example.test.ts')).stdout, /1 passed/)
})

async function sizeOf(...modules) {
  const input = join(project, 'entry.js')
  await writeFile(input, modules.join('\n'))
  const rolldownOptions = { input, preserveEntrySignatures: 'strict' }
  const { output } = await build({
    root: project,
    logLevel: 'warn',
    build: { write: false, rolldownOptions },
  })
  return gzipSync(output[0].code, { level: 9 }).length
}

test(`the core with JSON takes at most ${SIZE_LIMIT} bytes, minified and gzipped`, async (t) => {
  const core = await sizeOf("export { connect, Result, WampError } from '@starling-wamp/client'")
  const all = await sizeOf(
    "export * from '@starling-wamp/client'",
    "export * from '@starling-wamp/client/presence'",
  )
  t.diagnostic(`core: ${core} bytes; with all logins, uri and presence: ${all} bytes`)
  assert.ok(core > SIZE_LIMIT / 2 && core <= SIZE_LIMIT, `${core} bytes`)
})
