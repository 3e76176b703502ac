// What has to hold of each page, in both themes, on a desk and on a phone.
import assert from 'node:assert/strict';
import { join } from 'node:path';

/** Names a folder that gets pictures of all pages. */
const pictures = process.env.STARLING_E2E_PICTURES;

/** These pages together have every pair of text and background colours. */
const WITH_ALL_COLOURS = ['login', 'overview', 'alarms', 'dead-letters', 'try', 'trace', 'api-edit', 'may', 'refused'];

/** Looks at what a person has in front of them. */
export async function inspect({ page, faults }, name) {
  await page.waitForFunction(() => !globalThis.document.body.innerText.includes('Loading …'));
  assert.deepEqual(faults, [], name);
  assert.equal(await page.locator('main img[src^="x"], main b').count(), 0, `${name}: a text has become markup`);
  for (const [width, height] of [[390, 844], [1280, 800]]) {
    await page.setViewportSize({ width, height });
    assert.deepEqual(await page.evaluate(tooWide), [], `${name} at ${width} pixels`);
    for (const colorScheme of pictures ? ['dark', 'light'] : []) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: join(pictures, `${name}-${colorScheme}-${width}.png`), fullPage: true });
    }
  }
  // The audit takes most of the time, so the full tier audits a selection of pages.
  if (process.env.STARLING_E2E_SMALL && !WITH_ALL_COLOURS.includes(name)) return;
  // Themes differ in their colours only. The menu and the tabs are the same everywhere.
  const part = ['overview', 'may'].includes(name) ? 'html' : 'main';
  const dark = WITH_ALL_COLOURS.includes(name) ? [['dark', { runOnly: 'color-contrast' }]] : [];
  for (const [colorScheme, options] of [...dark, ['light', {}]]) {
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await page.evaluate(audit, [part, options]), [], `${name}, ${colorScheme}`);
  }
}

function tooWide() {
  const { document } = globalThis;
  // A table scrolls in its own box, so it does not widen the page.
  const isCutOff = (table) => table.getBoundingClientRect().right > document.documentElement.clientWidth;
  return [...document.querySelectorAll('html, dialog, table')]
    .filter((element) => (element.tagName === 'TABLE' ? isCutOff(element) : element.scrollWidth > element.clientWidth))
    .map((element) => element.tagName);
}

async function audit([part, options]) {
  const { violations } = await globalThis.axe.run(part, { ...options, resultTypes: ['violations'] });
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`);
}
