// Forms keep what was typed, lists have further pages, and links keep their realm.
import assert from 'node:assert/strict';
import { a, ADMINISTRATOR, administer, awaitConverged, b, join, MASTER, REALM, until, wampError } from './cluster.mjs';
import { begin, longStep, person, step } from './steps.mjs';

const ORDERS = 'com.shop.orders';
const FAILED = 'com.shop.failed';
const LIMITED = 'com.shop.limited';
const OWN_FAILED = 'com.shop.own_failed';
const EVENTS = 230;

let night;
let service;

const field = (label) => night.dialog.getByLabel(label, { exact: true });

/** Types key by key, because a page can spoil a value that is incomplete. */
async function type(label, text) {
  await field(label).fill('');
  await field(label).pressSequentially(text);
  assert.equal(await field(label).inputValue(), text);
}

async function isRefused(label, text) {
  await type(label, text);
  await night.press('Save', night.dialog);
  await night.sees(text.trim(), night.dialog.getByRole('alert'));
  await field(label).fill('');
}

/** Returns the numbers of the orders on this page and on all that follow. */
async function ordersOnAllPages() {
  const onPage = async () => (await night.rows()).map((row) => Number(/order (\d+)/.exec(row.join())[1]));
  const pages = [await onPage()];
  while (await night.main.getByRole('button', { name: 'Next' }).count()) {
    await night.press('Next');
    await until('the next page is shown', async () => (await onPage())[0] !== pages.at(-1)[0]);
    pages.push(await onPage());
  }
  return pages.flat();
}

const numbers = (length) => Array.from({ length }, (_, number) => number);

step('a consumer fails on a burst of large events', async () => {
  night = await begin();
  ({ session: service } = await join(a, 'orders'));
  for (const procedure of ['com.shop.book', 'com.shop.own']) {
    await service.register(procedure, () => {
      throw wampError('com.shop.error.closed', 'the books are closed');
    });
  }
  for (const uri of [ORDERS, FAILED, LIMITED, OWN_FAILED]) {
    await administer('history.set', [REALM, { uri, durable: true }]);
  }
  await awaitConverged();
  const publish = (number) => service.publish(ORDERS, [`order ${number}`, 'x'.repeat(4500), 'the end'], {}, { acknowledge: true });
  await until('the history takes an event', () => publish(0));
  await Promise.all(numbers(EVENTS).slice(1).map(publish));
  const consumer = { name: 'books', topic: ORDERS, procedure: 'com.shop.book', attempts: 1, window: 100, dead_letter: FAILED, start: 'earliest' };
  await administer('consumer.create', [REALM, consumer]);
  await until('all events have failed', async () => (await administer('consumer.get', [REALM, 'books'])).dead_letters === EVENTS);
});

step("the node reads a history's limits as they were typed", async () => {
  await night.go(`realms/${REALM}/histories/${LIMITED}`);
  await night.press('Edit');
  await isRefused('Maximum size', '1.5GiB');
  await isRefused('Maximum age', '1.5d');
  for (const text of ['1e3', '1,5', '1 000', '0x10', '9007199254740993']) {
    await isRefused('Maximum events', text);
  }
  await type('Maximum events', '1000');
  await type('Maximum size', '2097152');
  await type('Maximum age', '36h');
  await type('Replicas', '2');
  await night.apply('Save');
  const { events, size, time, copies } = await administer('history.get', [REALM, LIMITED]);
  assert.deepEqual({ events, size, time, copies }, { events: 1000, size: '2MiB', time: '36h', copies: 2 });
});

longStep("the node reads a consumer's numbers as they were typed", async () => {
  await night.go(`realms/${REALM}/consumers/books`);
  await night.press('Edit');
  await night.dialog.getByText('Order, time and failures').click();
  await isRefused('Events in flight', '1.5');
  await isRefused('Events in flight', '1e1');
  await type('Events in flight', '20');
  await night.apply('Save');
  assert.equal((await administer('consumer.get', [REALM, 'books'])).window, 20);
});

longStep('numbers in arguments and in a trace are sent as they were typed', async () => {
  const sent = async (procedure, button) => {
    const request = night.page.waitForRequest((each) => each.postData()?.includes(`"starling.${procedure}"`));
    await night.main.locator('form').getByRole('button', { name: button, exact: true }).click();
    return (await request).postData();
  };
  const args = '[5.0,1e3,0.12345678901234567891,9007199254740993,7]';
  await night.go(`realms/${REALM}/try?user=web&procedure=com.shop.book`);
  await night.fill({ Arguments: args });
  assert.ok((await sent('try.call', 'Send the call')).includes(args));

  await night.go(`why/trace?realm=${REALM}`);
  await night.fill({ Session: '1e3' });
  assert.match(await sent('trace', 'Start'), /"session":"1e3"/);
});

step("a history's latest events lead to all older ones", async () => {
  await night.go(`realms/${REALM}/histories/${ORDERS}`);
  assert.deepEqual(await ordersOnAllPages(), numbers(EVENTS).toReversed());
});

longStep('Next shows the start of the next page', async () => {
  await night.go(`realms/${REALM}/histories/${ORDERS}?since=earliest`);
  await night.press('Next');
  await night.sees('order 100');
  await until('the first row is in view', async () => (await night.main.locator('tbody tr').first().boundingBox()).y > 0);
});

longStep('each large dead letter can be read', async () => {
  await night.go(`realms/${REALM}/dead-letters`);
  await night.sees('expand the row to read it');
  for (const row of [99, 75, 50, 25, 0]) {
    await night.main.getByRole('button', { name: 'Details' }).nth(row).click();
    await night.sees('"the end"', night.main.locator('tr.detail').first());
    await night.main.getByRole('button', { name: 'Details' }).nth(row).click();
  }
});

longStep("a consumer's creator reads a large dead letter without access to histories", async () => {
  await administer('grant.create', [REALM, { roles: ['orders'], uri: 'starling.consumer.', match: 'prefix', permissions: ['wamp.call'] }]);
  await service.call('starling.consumer.create', [REALM, { name: 'own', topic: LIMITED, procedure: 'com.shop.own', attempts: 1, dead_letter: OWN_FAILED, start: 'earliest' }]);
  await service.publish(LIMITED, ['x'.repeat(4500), 'the end'], {}, { acknowledge: true });
  const creator = await (await person()).logIn('orders', { realm: REALM });
  await creator.go(`realms/${REALM}/dead-letters?consumer=own`);
  await creator.sees('"the end"', await creator.expand('the books are closed'));
  await creator.page.close();
  await administer('consumer.delete', [REALM, 'own'], a, { force: true });
});

step("an alarm's links open the alarm's realm", async () => {
  await administer('consumer.create', [REALM, { name: 'stock', topic: ORDERS, procedure: 'com.shop.stock', start: 'earliest' }]);
  await service.register('com.shop.stock', () => {
    throw wampError('starling.error.pause', 'the warehouse is closed');
  });
  await night.go(`realms/${MASTER}`);
  await night.choose('Alarms');
  const alarm = night.main.getByRole('list', { name: 'Alarms' }).getByRole('listitem').filter({ hasText: `stock in ${REALM}` });
  await until('the alarm is raised', async () => (await administer('alarm.list')).some(({ text }) => text.includes('has paused')));
  await night.sees('has paused', alarm);
  const links = await alarm.getByRole('link').evaluateAll((all) => all.map(({ hash }) => hash));
  assert.deepEqual(links, [`#/realms/${REALM}/consumers/stock`]);
  await administer('consumer.delete', [REALM, 'stock'], a, { force: true });
});

longStep('dead letters have further pages, and an emptied page leads back', async () => {
  await night.go(`realms/${REALM}/dead-letters?consumer=books`);
  await night.press('Next');
  await night.main.getByRole('button', { name: 'Previous' }).waitFor();
  await night.press('Next');
  await until('the last page is shown', async () => (await night.rows()).length === EVENTS - 200);
  const letters = await administer('consumer.dead_letter.list', [REALM, 'books'], a, { limit: 200 });
  await administer('consumer.dead_letter.discard', [REALM, 'books'], a, { since: letters.at(-1).failed_at });
  await until('an earlier page is shown', async () => (await night.rows()).length !== EVENTS - 200);
  await administer('consumer.delete', [REALM, 'books'], a, { force: true });
});

longStep('described procedures and subscribers have further pages', async () => {
  const description = { description: 'Returns a price.' };
  await Promise.all(numbers(101).map((number) => service.register(`com.shop.price.${1000 + number}`, () => 1, { x_description: description })));
  await night.go(`realms/${REALM}/contracts`);
  await night.press('Next');
  await until('the second page is shown', async () => (await night.rows()).length === 1);
  await night.fill({ 'Filter by URI': 'price.100' });
  await until('the matches are shown', async () => (await night.rows()).length === 10);

  let id;
  for (let i = 0; i < 51; i++) {
    ({ id } = await (await join(a, 'web')).session.subscribe('com.shop.news', () => {}));
  }
  await night.go(`realms/${REALM}/subscriptions/${id}`);
  await night.press('Next');
  await until('the last subscriber is shown', async () => await night.main.getByRole('listitem').count() === 1);
});

longStep('the pages that ask why pass their realm on', async () => {
  await night.go(`realms/${MASTER}`);
  await night.go('why/losses');
  await night.fill({ Realm: REALM });
  await night.choose('Refused logins');
  assert.equal(await night.main.getByLabel('Realm', { exact: true }).inputValue(), REALM);
  await night.choose('Sessions');
  assert.ok(night.page.url().endsWith(`#/realms/${REALM}/sessions`));
});

longStep('a warning outlasts the dialog that a poll takes away', async () => {
  await administer('policy.load', [REALM, { name: 'exports', uri: 'com.shop.export', durable: true }]);
  await awaitConverged();
  const { id } = await until('the task starts', () => service.call('starling.task.start', ['com.shop.export']));
  await night.go(`realms/${REALM}/tasks/${id}`);
  await night.press('Cancel task');
  // The task completes while the request is on its way.
  await night.page.route('**/services/call', async (route) => {
    if (route.request().postData().includes('task.cancel')) {
      await (await join(b, 'orders')).session.register('com.shop.export', () => 'done');
      await until('the task has completed', async () => (await administer('realm.task.get', [REALM, id])).state === 'completed');
    }
    await route.fallback();
  });
  await night.press('Cancel task', night.dialog);
  await night.dialog.waitFor({ state: 'detached' });
  await night.sees('nothing was canceled');
  await night.page.unrouteAll({ behavior: 'wait' });
});

longStep("a tenant's administrator starts in their own realm", async () => {
  const shared = await (await person()).logIn(ADMINISTRATOR);
  const changeTo = async (...login) => {
    await shared.page.getByRole('button', { name: 'Log out' }).click();
    await shared.logIn(...login);
  };
  const showsPage = (name) => shared.main.getByRole('heading', { name, exact: true }).waitFor();
  await shared.go(`realms/${MASTER}/users`);
  await changeTo('olga', { realm: REALM });
  await showsPage('Sessions');
  assert.equal(await shared.page.getByLabel('In the realm').inputValue(), REALM);

  await shared.go(`realms/${REALM}/histories`);
  await changeTo('olga', { realm: REALM });
  await showsPage('Histories');
});
