// Steps that show that a page is current, and that a partial answer looks partial.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import WebSocket from 'ws';
import { a, administer, ADMINISTRATOR, awaitConverged, b, c, join, REALM, until } from './cluster.mjs';
import { inspect } from './pages.mjs';
import { person } from './steps.mjs';

const SINGLE = 'com.shop.single';
const TRIPLE = 'com.shop.triple';

const publish = (session, topic, ...args) => session.publish(topic, args, {}, { acknowledge: true });

/** Makes a page poll now. */
const poll = ({ page }) => page.evaluate(() => globalThis.document.dispatchEvent(new Event('visibilitychange')));

async function addHistory(settings) {
  await administer('history.set', [REALM, { durable: true, ...settings }]);
  await awaitConverged();
}

export async function watchASessionLeave(night) {
  const { session, leave } = await join(b, 'web');
  await until('a knows the session', () => administer('session.get', [REALM, session.id]));
  await night.go(`realms/${REALM}/sessions/${session.id}`);
  await night.sees('Connected');
  leave();
  await night.main.getByRole('alert').waitFor();
  assert.equal(await night.main.getByText('Connected').count(), 0);

  await night.choose('Sessions');
  await night.sees(`, ${(await night.rows()).length} in total`);
  await night.page.route('**/services/call', (route) => route.abort());
  await poll(night);
  await night.sees('The node is not responding.');
  await night.sees('The data below may be out of date.');
  await night.sees('till');
  await night.page.unrouteAll({ behavior: 'wait' });
  await night.press('Try again');
  await night.main.getByRole('alert').waitFor({ state: 'detached' });
}

export async function traceAnAnonymousSession(night) {
  const socket = new WebSocket(`ws://${b.http}/ws`, 'wamp.2.json');
  await once(socket, 'open');
  socket.send(JSON.stringify([1, 'realm1', { roles: { publisher: {} } }]));
  const [, session, { authid }] = JSON.parse((await once(socket, 'message'))[0]);
  await night.go(`realms/realm1/sessions/${session}`);
  await night.sees('Connected');
  await inspect(night, 'anonymous');
  assert.equal(await night.main.getByRole('link', { name: authid, exact: true }).count(), 0);

  await night.go('why/trace?realm=realm1&uri=com.shop.');
  await night.sees(/^live$/);
  socket.send(JSON.stringify([16, 1, {}, 'com.shop.opened']));
  await night.sees('com.shop.opened');
  socket.close();
}

export async function changeTheRealms(night) {
  const offered = night.menu.getByRole('option', { name: 'com.brief' });
  await night.choose('Realms');
  await night.change('Add a realm', { URI: 'com.brief' }, 'Add');
  await offered.waitFor({ state: 'attached' });
  await night.follow('com.brief');
  await night.change('Delete');
  await offered.waitFor({ state: 'detached' });
}

export async function browseLargeEvents(night, publisher) {
  await addHistory({ uri: 'com.shop.scans.', match: 'prefix' });
  await addHistory({ uri: 'com.shop.other' });
  await publish(publisher, 'com.shop.other', 'foreign');
  for (let number = 1; number <= 150; number++) {
    await publish(publisher, 'com.shop.scans.page', `scan ${number}.`, 'x'.repeat(8000));
  }
  const history = `realms/${REALM}/histories/com.shop.scans.?match=prefix`;
  const first = async () => (await night.rows())[0][3];
  await night.go(history);
  await night.sees(/only the newest \d+ of 100 events/);
  assert.match(await first(), /scan 150\./);
  await inspect(night, 'large-events');

  await night.press('Oldest');
  await night.press('Next');
  await night.main.getByRole('button', { name: 'Previous' }).waitFor();
  const second = await first();
  assert.equal(await night.main.getByText('only the newest').count(), 0);
  await night.page.reload();
  assert.equal(await first(), second);

  await night.fill({ 'Only this topic': 'com.shop.other' });
  await night.sees('This history does not store the topic');
  assert.equal(await night.main.getByRole('table').count(), 0);

  await night.go(history);
  await night.sees('scan 150.');
  await night.change('Clear');
  await night.sees('No events match.');
}

export async function cancelTooLate(night, caller) {
  const procedure = 'com.shop.report';
  await administer('policy.load', [REALM, { name: 'reports', uri: procedure, durable: true }]);
  await awaitConverged();
  const { id } = await until('the task starts', () => caller.call('starling.task.start', [procedure], { key: 'july' }));
  await night.choose('Tasks');
  await night.sees(id.slice(0, 8));
  await night.page.evaluate(() => void (globalThis.document.documentElement.style.fontSize = '175%'));
  assert.ok(await night.page.evaluate(() => globalThis.document.documentElement.scrollWidth <= globalThis.innerWidth));
  await night.page.reload();
  await night.fill({ 'Open by id': id.slice(0, 8) });
  await night.press('Cancel task');

  // The page must not learn of the result first.
  await night.page.route('**/services/call', (route) => route.request().postData().includes('task.get') || route.fallback());
  const { session: worker, leave } = await join(c, 'orders');
  await worker.register(procedure, () => 'done');
  await until('the task completes', async () => (await administer('realm.task.get', [REALM, id])).state === 'completed');
  await night.press('Cancel task', night.dialog);
  await night.sees('nothing was canceled, because the task has already completed');
  await night.press('Close', night.dialog);
  await night.page.unrouteAll({ behavior: 'ignoreErrors' });
  leave();
}

export async function resumeAGoneWebhook(night, publisher) {
  let status = 410;
  const receiver = createServer((_, response) => response.writeHead(status).end()).listen(0, '127.0.0.1');
  await once(receiver, 'listening');
  try {
    await administer('webhook.add', [REALM, { name: 'gone', topic: 'com.shop.gone', url: `http://127.0.0.1:${receiver.address().port}/` }]);
    await awaitConverged();
    await publish(publisher, 'com.shop.gone', 7);
    await night.go(`realms/${REALM}/webhooks/gone`);
    await night.sees('has paused itself', night.problem);
    await inspect(night, 'webhook-gone');
    status = 204;
    await night.press('Resume', night.problem);
    await night.apply('Resume');
    await night.sees('caught up');
    await night.sees(/^\d\d:\d\d:\d\d: .*410/);
  } finally {
    receiver.close();
    receiver.closeAllConnections();
  }
}

export async function storeOnAllNodes() {
  await addHistory({ uri: SINGLE, copies: 1 });
  await addHistory({ uri: TRIPLE, copies: 3 });
  for (const node of [a, c]) {
    const { session, leave } = await join(node, 'web');
    await publish(session, SINGLE, 1);
    await publish(session, TRIPLE, 1);
    leave();
  }
}

/** Node c has stopped since `storeOnAllNodes`. */
export async function seePartialAnswers() {
  const night = await (await person()).logIn(ADMINISTRATOR);
  for (const place of [`realms/${REALM}/histories`, `realms/${REALM}/histories/${SINGLE}`]) {
    await night.go(place);
    await night.sees(/\bc (does|did) not answer/, night.main.getByRole('status'));
  }
  await inspect(night, 'partial');
  await night.choose('Users');
  await night.sees('till');
  assert.equal(await night.main.locator('.note').count(), 0);

  await night.choose('Replicas');
  const row = night.main.getByRole('table').last().getByRole('row').filter({ hasText: TRIPLE });
  await night.sees(/^[12] of 3$/, row);
  assert.equal(await row.locator('.good').count(), 0);
  await inspect(night, 'replicas-missing');
}
