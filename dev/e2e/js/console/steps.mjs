// The browser, and the steps that share it. Each step continues where the previous one has ended.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch } from '../lib/browser.mjs';
import { ADMINISTRATOR, found, isTenant, leaveAll, REALM } from './cluster.mjs';
import { Person } from './person.mjs';

const people = [];
let hasFailed = false;

export let browser;

before(async () => {
  browser = await launch();
});

after(async () => {
  leaveAll();
  await browser?.close();
});

export async function person(url) {
  people.push(await Person.at(browser, url));
  return people.at(-1);
}

/** The start of a file about one subject: creates its realm, and returns the administrator, who has opened that realm. */
export async function begin() {
  await found();
  const night = await (await person()).logIn(ADMINISTRATOR);
  await night.go(`realms/${REALM}`);
  return night;
}

/** A step that fails prints the page's text, and the later steps are skipped. */
export function step(name, act, skip = false) {
  test(name, { skip }, async (t) => {
    if (hasFailed) {
      t.skip('an earlier step has failed');
      return;
    }
    try {
      await act(t);
      assert.deepEqual(people.flatMap(({ faults }) => faults), []);
    } catch (failure) {
      hasFailed = true;
      t.diagnostic(await people.findLast(({ page }) => !page.isClosed())?.main.innerText() ?? 'no page is open');
      throw failure;
    }
  });
}

/** A step that only the long tier runs. No ordinary step may depend on it. */
export const longStep = process.env.STARLING_E2E_SMALL ? () => {} : step;

/** The last argument of a step that a tenant's administrator cannot do. */
export const NEEDS_MASTER = isTenant && 'it needs the master realm';
