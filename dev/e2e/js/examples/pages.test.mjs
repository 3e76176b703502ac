// Compares the tutorial and the recipes with their examples, and follows the README of examples/agents.
import assert from 'node:assert/strict'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { pagesWithCode, updated } from './pages.mjs'
import { Reader } from './reader.mjs'
import { ROOT, workspace } from './workspace.mjs'

test("the tutorial and the recipes show the examples' current code", () => {
  for (const page of pagesWithCode()) {
    assert.equal(readFileSync(page, 'utf8'), updated(page), `${page} is stale: run node dev/e2e/js/examples/pages.mjs`)
  }
})

test('two agents trade as their README says', async t => {
  const agents = workspace(t, 'agents')
  cpSync(join(ROOT, 'examples/agents'), agents.folder, { recursive: true })
  await new Reader(agents).follow([join(agents.folder, 'README.md')])
})
