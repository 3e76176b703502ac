import { getScrollOffset, inBrowser, onContentUpdated, type Theme, withBase } from 'vitepress'
import theme from 'vitepress/theme-without-fonts'
import { fold, reveal } from './folding.ts'
import './style.css'

if (inBrowser) {
  // The router measures a link's target in its own listener, which is added after this one.
  addEventListener(
    'click',
    ({ target }) => {
      const link = target instanceof Element ? target.closest('a') : null
      if (link) {
        reveal(link.href)
      }
    },
    { capture: true },
  )
  addEventListener('hashchange', () => reveal(location.href))
}

let isFirstPage = true

function showPage(): void {
  const hasFolded = fold()
  const target = reveal(location.href)
  if (target && hasFolded && isFirstPage) {
    // The router has measured this page before it was folded.
    requestAnimationFrame(() => scrollBy(0, target.getBoundingClientRect().top - getScrollOffset()))
  } else if (!target && location.hash && location.pathname === withBase('/')) {
    // Bookmarks can name a section of the table of contents on the home page.
    location.replace(withBase(`/contents.html${location.hash}`))
  }
  isFirstPage = false
}

export default {
  extends: theme,
  enhanceApp({ router }) {
    if (inBrowser) {
      router.onBeforePageLoad = (address) => void reveal(address)
    }
  },
  setup: () => onContentUpdated(showPage),
} satisfies Theme
