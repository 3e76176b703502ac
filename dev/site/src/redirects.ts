// Keeps the addresses of moved pages working. Each redirect is a file, so any web server can host the site.

const htmlOf = (page: string): string =>
  page.replace(/README\.md/, 'index.md').replace(/\.md(?=#|$)/, '.html')

/** Returns the HTML files for the lines of redirects.txt, by their path in the site. */
export function redirectsOf(table: string, base: string): Map<string, string> {
  const lines = table.split('\n').filter((line) => line.trim() && !line.startsWith('#'))
  return new Map(
    lines.map((line) => {
      const [, from, to] = /^(\S+\.md) +(\S+)$/.exec(line) ?? []
      if (!from || !to) {
        throw new Error(`A redirect needs an old and a new path: ${line}`)
      }
      return [htmlOf(from), redirectTo(base + htmlOf(to))]
    }),
  )
}

const redirectTo = (address: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=${address}">
<title>Moved</title>
<p>This page has <a href="${address}">moved</a>.
`
