// Derives the navigation, the home page and llms.txt from the manual's table of contents, docs/README.md.
import { posix as path } from 'node:path'
import type { DefaultTheme } from 'vitepress'
import { mapLinks } from './markdown.ts'

type Item = DefaultTheme.SidebarItem

const HEADING = /^(#{2,3}) (.+)$/
const ON_HOME = /^(Example|Features)\n/
const ENTRY = /^( *)(?:- |(\d+\. ))\[([^\]]+)\]\(\.\/([^)]+)\)/

/** Returns a group for each heading, with the first link of each list item below it. */
export function sidebarOf(contents: string): Item[] {
  const sections: Item[] = []
  let items: Item[] = []
  for (const line of contents.split('\n')) {
    const [, level, title] = HEADING.exec(line) ?? []
    const [, indent, number = '', text, page] = ENTRY.exec(line) ?? []
    if (title) {
      items = []
      if (level === '##') {
        sections.push({ text: title, collapsed: sections.length > 0, items })
      } else {
        sections.at(-1)?.items?.push({ text: title, items })
      }
    } else if (text && page) {
      const parent = indent ? items.at(-1) : undefined
      const label = number + text.replaceAll('`', '')
      const entry = { text: label, link: `/${page.replace(/(index)?\.md/, '')}` }
      if (parent) {
        parent.items = [...(parent.items ?? []), entry]
      } else {
        items.push(entry)
      }
    }
  }
  return sections
}

/** Returns the introduction, example and features of the README, which is in `source/`, and the table of contents. */
export function homeOf(readme: string, contents: string): string {
  const [opening, ...parts] = readme.split('\n## ')
  const shown = parts.filter((part) => ON_HOME.test(part)).map((part) => part.replace(ON_HOME, ''))
  const introduction = mapLinks([opening, ...shown].join(''), (link) =>
    link.startsWith('.') ? `./${path.join('source', link)}` : link,
  )
  const sections = contents.slice(contents.indexOf('\n## '))
  return `${introduction}\n**[Quick start](./source/index.md#quick-start)**\n${sections}`
}

/** Returns the table of contents in the format of https://llmstxt.org. Its links lead to Markdown files. */
export function llmsTextOf(contents: string, base: string): string {
  return contents
    .replace(
      /^(# .*\n\n)([\s\S]*?)\n\n/,
      (_, title, summary) => `${title}${summary.replace(/^/gm, '> ')}\n\n`,
    )
    .replaceAll('](./', `](${base}`)
}
