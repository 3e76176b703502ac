// Collects the site's pages: the manual, and every file of the repository that a page links to.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { posix as path } from 'node:path'
import { mapLinks } from './markdown.ts'

export interface Pages {
  /** Markdown by its path in the site. Links are relative to that path. */
  texts: Map<string, string>
  images: Map<string, Buffer>
}

export const CONTENTS = 'contents.md'

const IMAGE = /\.(png|svg|jpe?g|gif|webp)$/
const EXTERNAL = /^(\w+:|#)/
const GENERATED = /^(\..*|node_modules|target|dist|__pycache__)$/
const HIGHLIGHTED = /\.(css|html|java|js|json|mjs|py|sh|toml|ts|tsx|xml|yaml|yml)$/

/** Returns the place in the site of a file or folder of the repository. */
function placeOf(file: string): string {
  if (file === 'docs/README.md') {
    return CONTENTS
  }
  const place = file.startsWith('docs/') ? file.slice('docs/'.length) : `source/${file}`
  if (IMAGE.test(place)) {
    return place
  }
  // The node's file server does not serve names that start with a dot, and VitePress skips folders named dist.
  const visible = place.replace(/(^|\/)\./g, '$1dot-').replaceAll('/dist/', '/dist-files/')
  return visible.endsWith('.md') ? visible.replace(/(^|\/)README\.md$/, '$1index.md') : `${visible}.source.md`
}

/** Reads the pages of the repository at `root`. Throws if a page links to a file that does not exist. */
export function readPages(root: string): Pages {
  const pages: Pages = { texts: new Map(), images: new Map() }
  const broken: string[] = []
  const manual = readdirSync(path.join(root, 'docs'), { recursive: true, encoding: 'utf8' })
  const files = new Set(
    manual
      .filter((name) => name.endsWith('.md'))
      .sort()
      .map((name) => `docs/${name}`),
  )

  const follow = (from: string, link: string): string => {
    const [target = '', anchor] = link.split('#')
    let file = path.join(path.dirname(from), decodeURI(target)).replace(/\/$/, '')
    if (file.startsWith('..') || !existsSync(path.join(root, file))) {
      broken.push(`${from}: ${link}`)
      return link
    }
    if (existsSync(path.join(root, file, 'README.md'))) {
      file = path.join(file, 'README.md')
    }
    files.add(file)
    const relative = path.relative(path.dirname(placeOf(from)), placeOf(file))
    return `${encodeURI(`./${relative}`.replace('./../', '../'))}${anchor && file.endsWith('.md') ? `#${anchor}` : ''}`
  }

  // The loop also visits the files that follow() adds.
  for (const file of files) {
    if (IMAGE.test(file)) {
      pages.images.set(placeOf(file), readFileSync(path.join(root, file)))
    } else {
      const text = mapLinks(markdownOf(root, file), (link) =>
        EXTERNAL.test(link) ? link : follow(file, link),
      )
      pages.texts.set(placeOf(file), text)
    }
  }
  if (broken.length) {
    throw new Error(`These links lead to no file:\n${broken.join('\n')}`)
  }
  return pages
}

/** Returns a page as it is, a source file as one code block, and a folder as a list of names. */
function markdownOf(root: string, file: string): string {
  const source = path.join(root, file)
  if (statSync(source).isDirectory()) {
    const names = readdirSync(source).filter((name) => !GENERATED.test(name))
    return `# \`${file}\`\n\nThis folder of the source contains:\n\n${names.map((name) => `- \`${name}\`\n`).join('')}`
  }
  const text = readFileSync(source, 'utf8')
  if (file.endsWith('.md')) {
    return text
  }
  const fence = '`'.repeat(Math.max(3, ...(text.match(/`+/g) ?? []).map((ticks) => ticks.length + 1)))
  return `# \`${file}\`\n\n${fence}${HIGHLIGHTED.exec(file)?.[1] ?? 'text'}\n${text.trimEnd()}\n${fence}\n`
}
