// Folds the sections that follow a guide's marker. This happens in the browser, because the search takes a
// result's excerpt from the elements that follow its heading in the built page.

const MARKER = 'That is enough to start. Look up the rest when you need it.'

/** The addresses of the open sections, so that the back button returns to the same text. */
const opened = new Set<string>()

/** Puts each section after the marker into a `details` element. Returns whether that changed the page. */
export function fold(): boolean {
  const quotes = [...document.querySelectorAll('.VPDoc blockquote')]
  const marker = quotes.find((quote) => quote.textContent?.trim() === MARKER)
  if (marker?.nextElementSibling?.tagName !== 'H2') {
    return false
  }
  let last = marker
  for (let next = last.nextElementSibling; next; next = last.nextElementSibling) {
    if (next.tagName === 'H2') {
      last = replaceWithSection(next)
    } else {
      last.append(next)
    }
  }
  return true
}

function replaceWithSection(heading: Element): Element {
  const address = `${location.pathname}#${heading.id}`
  const section = document.createElement('details')
  section.className = 'folded'
  section.open = opened.has(address)
  section.addEventListener('toggle', () => (section.open ? opened.add(address) : opened.delete(address)))
  heading.replaceWith(section)
  section.appendChild(document.createElement('summary')).append(heading)
  return section
}

/** Opens the section to which an address on this page leads. Returns the element that has its anchor. */
export function reveal(address: string): HTMLElement | null {
  const { pathname, hash } = new URL(address, location.href)
  const target = pathname === location.pathname ? document.getElementById(hash.slice(1)) : null
  target?.closest('details')?.setAttribute('open', '')
  return target
}
