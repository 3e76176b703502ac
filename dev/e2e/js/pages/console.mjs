// Opens a page, and prints the first line that it writes to the console: console.mjs URL
import { launch } from '../lib/browser.mjs'

const browser = await launch()
try {
  const page = await browser.newPage()
  const written = page.waitForEvent('console', { timeout: 50_000 })
  await page.goto(process.argv[2])
  console.log((await written).text())
} finally {
  await browser.close()
}
