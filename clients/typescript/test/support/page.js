import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'vite'
import { launch, serve } from '../../scenarios/browser.mjs'

/** Builds and serves the page in a folder of `test`. Returns its address, and a browser context. */
export async function servePage(t, folder) {
  const outDir = await mkdtemp(join(tmpdir(), 'starling-page-'))
  t.after(() => rm(outDir, { recursive: true }))
  const root = fileURLToPath(new URL(`../${folder}`, import.meta.url))
  await build({ root, logLevel: 'error', build: { outDir } })
  const address = await serve(pathToFileURL(`${outDir}/`), await readFile(join(outDir, 'index.html')))
  const browser = await launch()
  t.after(() => browser.close())
  const context = await browser.newContext()
  context.setDefaultTimeout(120_000)
  return { address, context }
}
