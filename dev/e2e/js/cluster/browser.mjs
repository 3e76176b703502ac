// A page that asks an API of another origin, as one with a tracing library does: browser.mjs PAGE API TRACEPARENT. Prints the answer.
import { launch } from '../lib/browser.mjs'

const [address, api, traceparent] = process.argv.slice(2)
const browser = await launch()

try {
  const page = await browser.newPage()
  await page.goto(address)
  const ask = async ({ api, traceparent }) => (await fetch(api, { headers: { traceparent } })).text()
  console.log(await page.evaluate(ask, { api, traceparent }))
} finally {
  await browser.close()
}
