// The trace and Try it say what is true of positions, of the chosen user, and of a node that is down.
import assert from 'node:assert/strict';
import { administer, awaitConverged, b, c, join, killNodeC, REALM } from './cluster.mjs';
import { begin, longStep, step } from './steps.mjs';

const TOPIC = 'com.shop.sold';

let night;

step('a trace shows a subscriber that has a position, and why it is excluded', async () => {
  night = await begin();
  await administer('realm.update', [REALM, { event_history: [{ uri: TOPIC, durable: true }] }]);
  await awaitConverged();
  const till = await join(b, 'till');
  const web = await join(c, 'web');
  await till.session.subscribe(TOPIC, () => {}, { x_after: 'now' });
  await night.go(`why/trace?realm=${REALM}&uri=${TOPIC}&user=till`);
  await night.sees(/^live$/);

  await web.session.publish(TOPIC, [], {}, { acknowledge: true });
  await night.sees('delivered');
  await web.session.publish(TOPIC, [], {}, { acknowledge: true, exclude_authid: ['till'] });
  await night.sees('receiver lists exclude');
});

longStep('a trace shows a refused call as refused', async () => {
  const otto = await join(b, 'otto');
  await night.go(`why/trace?realm=${REALM}&user=otto`);
  await night.sees(/^live$/);
  await assert.rejects(Promise.resolve(otto.session.call('com.shop.price')));
  await night.sees(/^lost$/);
});

longStep('Try it drops an outcome when the user changes, and keeps the arguments', async () => {
  await night.go(`realms/${REALM}/try?action=publish`);
  await night.fill({ 'As user': 'till', Topic: 'com.shop.news', Arguments: '["tea"]' });
  await night.press('Send the event');
  await night.sees(/^success$/);

  await night.fill({ 'As user': 'otto' });
  await night.main.getByText(/^success$/).waitFor({ state: 'detached' });
  assert.equal(await night.main.getByLabel('Arguments', { exact: true }).inputValue(), '["tea"]');
});

longStep('a live trace warns of a node that dies, or is already down', async () => {
  await night.go(`why/trace?realm=${REALM}&uri=com.shop.`);
  await night.sees(/^live$/);
  killNodeC();
  await night.sees('c does not answer');
  await night.sees(/^live$/);

  await night.page.reload();
  await night.sees('c does not answer');
  await night.sees(/^live$/);
});
