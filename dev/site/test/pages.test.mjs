import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { sidebarOf } from '../src/contents.ts'
import { brokenLinks } from '../src/links.ts'
import { withoutComments, withTabs } from '../src/markdown.ts'
import { readPages } from '../src/pages.ts'

function folderWith(context, files) {
  const folder = mkdtempSync(join(tmpdir(), 'starling-site-'))
  context.after(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

const block = (language, text = 'code') => `\`\`\`${language}\n${text}\n\`\`\``

test('adjacent blocks in different languages become tabs', () => {
  assert.equal(
    withTabs(`Before\n\n${block('js')}\n\n${block('python')}\n\nAfter`),
    `Before\n\n::: code-group\n\n${block('js [JavaScript]')}\n\n${block('python [Python]')}\n\n:::\n\nAfter`,
  )
})

test('other blocks stay apart', () => {
  for (const page of [
    `${block('js')}\n\nand\n\n${block('python')}`,
    `${block('js')}\n\n<!-- a comment -->\n${block('python')}`,
    `${block('js')}\n\n${block('js')}`,
    `${block('js')}\n\n${block('sh')}`,
  ]) {
    assert.equal(withTabs(page), page)
  }
})

test('comments are removed, except from code', () => {
  const code = block('html', '<!-- kept -->')
  assert.equal(withoutComments(`<!-- gone -->\n${code}`), `\n${code}`)
})

test('a linked file outside the manual becomes a page', (context) => {
  const { texts } = readPages(
    folderWith(context, {
      'docs/README.md': '[a](../README.md#start) [b](../app/run.py) `[c](code)` [d](https://example.com)',
      'README.md': '[manual](docs/)',
      'app/run.py': 'print("```")\n',
      'app/unlinked.py': '',
    }),
  )
  assert.deepEqual(Object.fromEntries(texts), {
    'contents.md':
      '[a](./source/index.md#start) [b](./source/app/run.py.source.md) `[c](code)` [d](https://example.com)',
    'source/index.md': '[manual](../contents.md)',
    'source/app/run.py.source.md': '# `app/run.py`\n\n````py\nprint("```")\n````\n',
  })
})

test('no page is in a folder that VitePress skips', (context) => {
  const { texts } = readPages(folderWith(context, { 'docs/a.md': '[b](../dist/b.ts)', 'dist/b.ts': '' }))
  assert.deepEqual([...texts.keys()], ['a.md', 'source/dist-files/b.ts.source.md'])
})

test('a link to a missing file fails the build', (context) => {
  const root = folderWith(context, { 'docs/README.md': '[a](gone.md)' })
  assert.throws(() => readPages(root), /docs\/README.md: gone.md/)
})

test('missing pages, missing anchors and resources of other hosts are reported', (context) => {
  const good = '<a href="./b.html#here"><a href="/m/"><a href="https://example.com">'
  const bad =
    '<a href="c.html"><a href="b.html#there"><a href="/b.html"><img src="https://example.com/a.png">'
  const site = folderWith(context, { 'index.html': good + bad, 'b.html': '<h2 id="here">' })
  assert.deepEqual(
    brokenLinks(site, '/m/', ['index.html']),
    ['c.html', 'b.html#there', '/b.html', 'https://example.com/a.png'].map((link) => `index.html: ${link}`),
  )
})

test('the sidebar follows the table of contents', () => {
  const contents = '## Learn\n- [Tour](./tour/index.md): x\n  1. [One](./tour/1.md)\n### More\n- [B](./b.md)'
  assert.deepEqual(sidebarOf(contents)[0].items, [
    { text: 'Tour', link: '/tour/', items: [{ text: '1. One', link: '/tour/1' }] },
    { text: 'More', items: [{ text: 'B', link: '/b' }] },
  ])
})
