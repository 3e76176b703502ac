// Keeps the addresses of moved pages working. Each redirect is a file, so any web server can host the site.

const htmlOf = (page: string): string =>
  page.replace(/README\.md/, 'index.md').replace(/\.md(?=#|$)/, '.html')

/** Returns the HTML files for the lines of redirects.txt, by their path in the site. */
export function redirectsOf(table: string, base: string): Map<string, string> {
  const lines = table.split('\n').filter((line) => line.trim() && !line.startsWith('#'))
  const moves = lines.map((line) => {
    const [, from, anchor, to] = /^(\S+\.md)(?:#(\S+))? +(\S+)$/.exec(line) ?? []
    if (!from || !to) {
      throw new Error(`A redirect needs an old and a new path: ${line}`)
    }
    return { page: htmlOf(from), anchor, address: base + htmlOf(to) }
  })
  const sectionsOf = (page: string) =>
    moves
      .filter((move) => move.page === page && move.anchor)
      .map(({ anchor, address }) => `<p><a id="${anchor}" href="${address}">${anchor}</a>`)
  const pages = moves.filter((move) => !move.anchor)
  return new Map(pages.map(({ page, address }) => [page, redirectTo(address, sectionsOf(page))]))
}

const redirectTo = (address: string, sections: string[]): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<noscript><meta http-equiv="refresh" content="0; url=${address}"></noscript>
<title>Moved</title>
<p>This page has <a href="${address}">moved</a>.
${sections.join('\n')}
<script>location.replace((document.getElementById(location.hash.slice(1)) ?? document.links[0]).href)</script>
`
