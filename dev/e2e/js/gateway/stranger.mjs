// Somebody who is lured to a stranger's page while a node runs on their machine: stranger.mjs PLAN, with what the page tries as JSON.
// Tells the status of each request.
/* global document */ // the functions in 'ways' run in the page
import { launchFullBrowser } from '../lib/browser.mjs'

// page: the stranger's; login: an address with the name and the password of an administrator, which the browser remembers; tries: [{name, way, url}]
const { page: stranger, login, tries } = JSON.parse(process.argv[2])
const browser = await launchFullBrowser('--host-resolver-rules=MAP *.example 127.0.0.1')

// What the page does in its own window, each with the address that it wants to reach.
const ways = {
  // As an image does, whose refusal the browser would not tell.
  fetch: url => { fetch(url, { mode: 'no-cors', credentials: 'include' }).catch(() => {}) },
  post: url => { fetch(url, { method: 'POST', mode: 'no-cors', credentials: 'include' }).catch(() => {}) },
  frame: url => { document.body.append(Object.assign(document.createElement('iframe'), { src: url })) },
  form: url => { const form = Object.assign(document.createElement('form'), { action: url, method: 'post' }); document.body.append(form); form.submit() },
  search: url => { const form = Object.assign(document.createElement('form'), { action: url }); document.body.append(form); form.submit() },
  link: url => { const link = Object.assign(document.createElement('a'), { href: url }); document.body.append(link); link.click() },
  visit: undefined, // the person types the address
}

try {
  const context = await browser.newContext()
  const seen = {}
  if (login) {
    const page = await context.newPage()
    seen.login = (await page.goto(login)).status()
  }
  for (const { name, way, url } of tries) {
    const page = await context.newPage()
    if (way === 'visit') {
      seen[name] = (await page.goto(url)).status()
    } else {
      await page.goto(stranger)
      const path = new URL(url).pathname
      const answer = page.waitForEvent('response', { predicate: response => new URL(response.url()).pathname === path, timeout: 60_000 })
      await page.evaluate(ways[way], url)
      const response = await answer
      seen[name] = response.status()
      if (login) {
        seen[`${name} has the login`] = 'authorization' in await response.request().allHeaders()
      }
    }
    await page.close()
  }
  console.log(JSON.stringify(seen))
} finally {
  await browser.close()
}
