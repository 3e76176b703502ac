// dev/run site sets the variables that this file reads, and describes them.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig, type MarkdownRenderer } from 'vitepress'
import { homeOf, llmsTextOf, sidebarOf } from '../src/contents.ts'
import { withDiagrams } from '../src/diagrams.ts'
import { brokenLinks } from '../src/links.ts'
import { anchorOf, withoutComments, withTabs } from '../src/markdown.ts'
import { CONTENTS, readPages } from '../src/pages.ts'

const here = fileURLToPath(new URL('..', import.meta.url))
const root = join(here, '../..')
const srcDir = join(here, 'target/pages')
const base = process.env.SITE_BASE || '/manual/'
const references = process.env.SITE_REFERENCES
const version = /<version>(.+)<\/version>/.exec(readFileSync(join(root, 'pom.xml'), 'utf8'))?.[1] ?? ''

/** In a table's first column, names up to this length stay on one line. It covers every alarm. */
const UNBROKEN_LENGTH = 30

/** The header of the configuration's tables, whose last column needs the full width. */
const KEY_COLUMNS = ['key', 'default', 'values', 'change', 'meaning'].join()

function write(file: string, content: string | Buffer): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, content)
}

const { texts, images } = readPages(root)
if (references) {
  texts.set('references.md', readFileSync(join(here, 'src/references.md'), 'utf8'))
}
const contents = texts.get(CONTENTS) ?? ''
texts.set('index.md', homeOf(texts.get('source/index.md') ?? '', contents))

rmSync(srcDir, { recursive: true, force: true })
for (const [page, text] of texts) {
  write(join(srcDir, page), await withDiagrams(page, withoutComments(withTabs(text)), images))
}
for (const [file, image] of images) {
  write(join(srcDir, file), image)
}
cpSync(join(root, 'features/console/public/icon.svg'), join(srcDir, 'public/icon.svg'))

function adapt(markdown: MarkdownRenderer): void {
  const { rules } = markdown.renderer
  // Vue would evaluate the double braces of Starling's templates.
  for (const name of ['text', 'code_inline', 'code_block']) {
    const rule = rules[name]
    rules[name] = (...token) => rule?.(...token).replaceAll('{', '&#123;') ?? ''
  }
  markdown.core.ruler.push('short-names', ({ tokens }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      if (token.type === 'code_inline' && token.content.length <= UNBROKEN_LENGTH) {
        token.attrSet('class', 'unbroken')
      }
    }
  })
  markdown.core.ruler.push('key-tables', ({ tokens }) => {
    for (const [start, token] of tokens.entries()) {
      if (token.type === 'thead_open') {
        const end = tokens.findIndex(({ type }, index) => index > start && type === 'thead_close')
        const cells = tokens.slice(start, end).filter(({ type }) => type === 'inline')
        if (cells.map(({ content }) => content).join() === KEY_COLUMNS) {
          token.attrSet('class', 'keys')
        }
      }
    }
  })
  // The references are not pages of VitePress, so its router must leave their links to the browser.
  markdown.core.ruler.push('references', ({ tokens }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      if (token.attrGet('href')?.startsWith('./api/')) {
        token.attrSet('target', '_self')
      }
    }
  })
}

export default defineConfig({
  title: 'Starling',
  description: 'The manual of Starling, a clustered WAMP router',
  base,
  srcDir,
  outDir: join(here, 'target/site'),
  cacheDir: join(here, 'target/cache'),
  head: [['link', { rel: 'icon', href: `${base}icon.svg` }]],
  metaChunk: true,
  ignoreDeadLinks: true, // buildEnd checks them, with their anchors.
  markdown: {
    html: false,
    linkify: false,
    attrs: { disable: true },
    anchor: { slugify: anchorOf },
    config: adapt,
  },
  vite: { build: { chunkSizeWarningLimit: 4096, reportCompressedSize: false } },
  themeConfig: {
    logo: '/icon.svg',
    nav: [
      { text: 'Quick start', link: '/source/#quick-start' },
      { text: 'Contents', link: '/contents' },
      ...(references ? [{ text: 'API references', link: '/references' }] : []),
      { text: version, link: '/source/CHANGELOG' },
    ],
    sidebar: sidebarOf(contents),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          searchOptions: {
            // Guides rank first. VitePress sends this function to the browser as text.
            boostDocument: (id: string) => (/\/(internals|source)\//.test(id) ? 0.1 : 1),
          },
        },
      },
    },
  },
  buildEnd({ outDir }) {
    if (references) {
      cpSync(references, join(outDir, 'api'), { recursive: true })
    }
    for (const [page, text] of texts) {
      write(join(outDir, page), withoutComments(text))
    }
    write(join(outDir, 'llms.txt'), llmsTextOf(withoutComments(contents), base))
    const pages = [...texts.keys()].map((page) => page.replace(/\.md$/, '.html'))
    const broken = brokenLinks(outDir, base, pages)
    if (broken.length) {
      throw new Error(`These links are broken, or load something from another host:\n${broken.join('\n')}`)
    }
  },
})
