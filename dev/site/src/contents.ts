// Derives the navigation, the home page and llms.txt from the manual's table of contents, docs/README.md.
import { posix as path } from 'node:path'
import type { DefaultTheme } from 'vitepress'
import { mapLinks, split } from './markdown.ts'
import { CONTENTS } from './pages.ts'

type Item = DefaultTheme.SidebarItem

const HEADING = /^(#{2,3}) (.+)$/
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

function sectionOf(page: string, title: string): string {
  const section = page.split('\n## ').find((part) => part.startsWith(`${title}\n`))
  if (!section) {
    throw new Error(`The home page needs the section ${title}`)
  }
  return section.slice(title.length)
}

/** Returns the introduction, code and features of the README, which is in `source/`, and the first pages to read. */
export function homeOf(readme: string, contents: string): string {
  const [opening] = readme.split('\n## ')
  const code = split(sectionOf(readme, 'Example')).find((part) => part.language)?.text
  const introduction = mapLinks(`${opening}\n${code}${sectionOf(readme, 'Features')}`, (link) =>
    link.startsWith('.') ? `./${path.join('source', link)}` : link,
  )
  return [
    introduction,
    '**[Quick start](./source/index.md#quick-start)**\n',
    `## Start${sectionOf(contents, 'Start')}`,
    `[The table of contents](./${CONTENTS}) lists all pages.\n`,
  ].join('\n')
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
