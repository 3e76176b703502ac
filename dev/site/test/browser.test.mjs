// Uses the built site in Chromium. The test answers every request itself, so the browser is offline.
import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { launch } from '../../e2e/js/lib/browser.mjs'

const SITE = join(import.meta.dirname, '../target/site')
const BASE = 'http://localhost/manual/'

const browser = await launch()
after(() => browser.close())

const fileOf = (url) => join(SITE, url.slice(BASE.length).replace(/(^|\/)$/, '$1index.html'))

async function visit(address, width, use) {
  const page = await browser.newPage({ viewport: { width, height: 800 } })
  const faults = []
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => faults.push(error.message))
  await page.route('**', (route) => {
    const url = route.request().url()
    if (url.startsWith(BASE) && existsSync(fileOf(url))) {
      return route.fulfill({ path: fileOf(url) })
    }
    faults.push(url)
    return route.abort()
  })
  await page.goto(BASE + address)
  await page.waitForFunction(() => document.querySelector('#app')?.__vue_app__)
  await use(page)
  assert.deepEqual(faults, [])
  await page.unrouteAll({ behavior: 'ignoreErrors' })
  await page.close()
}

test('search finds a page', () =>
  visit('', 1280, async (page) => {
    await page.getByRole('button', { name: 'Search' }).click()
    await page.getByRole('searchbox').fill('dead letters')
    await page.locator('.VPLocalSearchBox a.result[href*="/consumers.html"]').first().click()
    await page.getByRole('heading', { level: 1, name: /durable consumers/i }).waitFor()
  }))

test('the home page starts with code, and search ranks a guide above its internals', () =>
  visit('', 1280, async (page) => {
    assert.ok((await page.locator('.language-js').boundingBox()).y < 800)
    await page.getByRole('button', { name: 'Search' }).click()
    await page.getByRole('searchbox').fill('presence')
    const results = page.locator('.VPLocalSearchBox a.result')
    for (const rank of [0, 1, 2]) {
      assert.doesNotMatch(await results.nth(rank).getAttribute('href'), /internals/)
    }
  }))

test('the home page leads to the table of contents, and needs no clone', () =>
  visit('', 1366, async (page) => {
    assert.doesNotMatch(await page.locator('main').innerText(), /clone|Look up/)
    await page.getByRole('link', { name: 'The table of contents' }).click()
    await page.locator('h2#look-up').waitFor()
  }))

test('an anchor of the table of contents also works on the home page', async () => {
  await visit('#recipes', 1366, (page) => page.waitForURL(`${BASE}contents.html#recipes`))
})

const openSections = (page) =>
  page.locator('.folded[open] > summary h2').evaluateAll((headings) => headings.map(({ id }) => id))

/** Waits until a heading is in the window, and only the given section is open. */
async function expectShown(page, heading, section) {
  await page.waitForFunction((id) => {
    const { top, height } = document.querySelector(`.folded[open] #${id}`)?.getBoundingClientRect() ?? {}
    return height > 0 && top > 64 && top < innerHeight - height
  }, heading)
  assert.deepEqual(await openSections(page), [section])
}

test('a guide shows only headings after its marker, and a click opens one until the reader returns', () =>
  visit('tasks.html', 1366, async (page) => {
    const text = page.getByText('All anonymous clients count as one user, and cannot list')
    await page.locator('.folded #details').waitFor()
    assert.ok(await page.getByText('A start returns when the task is on disk').isVisible())
    assert.deepEqual(await openSections(page), [])
    assert.ok(!(await text.isVisible()))
    await page.locator('h2#permissions').click()
    await text.waitFor()
    await page.locator('.folded[open]').getByRole('link', { name: 'logs out' }).click()
    await page.getByRole('heading', { level: 1, name: /tickets/i }).waitFor()
    await page.goBack()
    await text.waitFor()
  }))

for (const [heading, section] of [
  ['permissions', 'permissions'],
  ['hold-the-execution', 'monitor-and-repair-tasks'],
]) {
  test(`the anchor ${heading} opens its section`, () =>
    visit(`tasks.html#${heading}`, 1366, (page) => expectShown(page, heading, section)))
}

test('a link opens a section of the same page, even a second time', () =>
  visit('tasks.html', 1366, async (page) => {
    for (const _ of ['first', 'second']) {
      await page.locator('.VPDocAsideOutline').getByRole('link', { name: 'Hold the execution' }).click()
      await expectShown(page, 'hold-the-execution', 'monitor-and-repair-tasks')
      await page.locator('h2#monitor-and-repair-tasks').click()
    }
  }))

for (const from of ['concepts.html', 'consumers.html']) {
  test(`a search result on ${from} has an excerpt, and opens its section`, () =>
    visit(from, 1366, async (page) => {
      await page.getByRole('button', { name: 'Search' }).click()
      await page.getByRole('searchbox').fill('delayed delivery')
      const result = page.locator('a.result.selected[href$="/consumers.html#delayed-delivery"]')
      await result.getByText('holds every event for a fixed duration').waitFor()
      await page.keyboard.press('Enter')
      await expectShown(page, 'delayed-delivery', 'delayed-delivery')
    }))
}

test('the address of a merged page leads to its section', () =>
  visit('dead-letters.html', 1280, async (page) => {
    assert.equal(page.url(), `${BASE}consumers.html#dead-letters`)
  }))

test('an anchor of a split page leads to the page that has its section', () =>
  visit('rare-cases.html#generations', 1280, async (page) => {
    assert.equal(page.url(), `${BASE}backups.html#generations`)
  }))

for (const width of [375, 1366]) {
  test(`a key's meaning has the full width, and no table of keys is cut off at ${width} pixels`, () =>
    visit('configuration.html', width, async (page) => {
      const tables = await page.locator('table:has(th:nth-child(5))').evaluateAll((all) =>
        all.map((table) => ({
          cut: table.scrollWidth - table.clientWidth,
          unused: table.clientWidth - table.querySelector('td:last-child').offsetWidth,
        })),
      )
      assert.ok(tables.length > 20)
      assert.deepEqual(
        tables.filter(({ cut, unused }) => cut || unused),
        [],
      )
    }))
}

test('a diagram keeps its size on a phone', () =>
  visit('concepts.html', 375, async (page) => {
    assert.equal((await page.getByAltText('Diagram').boundingBox()).width, 690)
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375)
  }))

test('a phone shows the tabs and the menu, and does not scroll sideways', () =>
  visit('consumers.html', 375, async (page) => {
    const tabs = page.locator('.vp-code-group').first()
    await tabs.locator('label', { hasText: 'Python' }).click()
    await tabs.locator('.language-python').waitFor()
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375)
    await page.getByRole('button', { name: 'Menu' }).click()
    await page.locator('.VPSidebar.open a[href$="/tasks.html"]').click()
    await page.getByRole('heading', { level: 1, name: /tasks/i }).waitFor()
  }))

test('llms.txt links to Markdown files that exist', () => {
  const links = [...readFileSync(join(SITE, 'llms.txt'), 'utf8').matchAll(/\]\(\/manual\/([^)#]+)/g)]
  assert.ok(links.length > 50)
  assert.deepEqual(
    links.map(([, file]) => file).filter((file) => !existsSync(join(SITE, file))),
    [],
  )
})

test("the console's help links lead to pages", () => {
  const places = readFileSync(join(import.meta.dirname, '../../../features/console/src/places.tsx'), 'utf8')
  const pages = [...places.matchAll(/help: '([^']+)'/g)].map(([, page]) => page)
  assert.ok(pages.length > 20)
  assert.deepEqual(
    pages.filter((page) => !existsSync(join(SITE, `${page}.html`))),
    [],
  )
})

test('the name of an alarm stays on one line', () =>
  visit('alarms.html', 1280, async (page) => {
    const names = page.locator('td:first-child code')
    const lines = await names.evaluateAll((all) => all.map((name) => name.getClientRects().length))
    assert.deepEqual(new Set(lines), new Set([1]))
  }))
