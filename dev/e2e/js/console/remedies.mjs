// A step in which the dialog offers the remedy of each refusal.
import assert from 'node:assert/strict';
import { isRefused } from './changes.mjs';
import { administer, awaitConverged, REALM, until } from './cluster.mjs';
import { inspect } from './pages.mjs';

const REFUNDS = 'com.shop.refunds';
const FAILED = 'com.shop.refunds_failed';

export async function followRemedies(night, publisher) {
  const consumer = () => administer('consumer.get', [REALM, 'refunds']);
  const publish = async () => {
    await until('the history takes an event', () => publisher.publish(REFUNDS, [1], {}, { acknowledge: true }));
    await until('the event waits', async () => (await consumer()).pending);
  };
  const refused = async (verb, text) => {
    await isRefused(night, verb, text);
    assert.doesNotMatch(await night.dialog.innerText(), /force|starling /);
  };
  await administer('history.set', [REALM, { uri: REFUNDS, durable: true }]);
  await administer('consumer.create', [REALM, { name: 'refunds', topic: REFUNDS, procedure: 'com.shop.refund', paused: true, start: 'earliest' }]);
  await awaitConverged();
  await publish();

  await night.go(`realms/${REALM}/consumers/refunds`);
  await night.press('Edit');
  await night.dialog.getByText('Order, time and failures').click();
  await night.fill({ 'Dead-letter topic': FAILED }, night.dialog);
  await refused('Save', `${FAILED} has no durable history.`);
  await night.apply('Add a durable history, and try again');
  assert.equal((await consumer()).dead_letter, FAILED);

  await night.press('Seek');
  await night.fill({ 'Continue from': 'now' }, night.dialog);
  await refused('Seek', 'This seek would discard 1 ');
  await inspect(night, 'remedy');
  await night.fill({ 'Continue from': 'earliest' }, night.dialog);
  await night.dialog.getByRole('button', { name: 'Seek anyway' }).waitFor({ state: 'detached' });
  await night.fill({ 'Continue from': 'now' }, night.dialog);
  await refused('Seek', 'This seek would discard 1 ');
  await night.force('Seek');
  await until('nothing waits', async () => (await consumer()).pending === 0);

  await publish();
  await night.go(`realms/${REALM}/histories/${REFUNDS}`);
  await night.press('Clear');
  await refused('Clear', 'consumer refunds');
  await night.force('Clear');
  await night.main.locator('dt:text-is("Events") + dd:text-is("0")').waitFor();
  await night.main.getByRole('table').waitFor({ state: 'detached' });
}
