// A page shows the state that the node reports, and offers only the changes that this state allows.
import assert from 'node:assert/strict';
import { a, administer, awaitConverged, join, REALM, until, wampError } from './cluster.mjs';
import { begin, longStep, NEEDS_MASTER, person, step } from './steps.mjs';

let night;
let session;

const button = (name) => night.main.getByRole('button', { name, exact: true });

step('the administrator opens the realm', async () => {
  night = await begin();
  ({ session } = await join(a, 'orders'));
});

step('a wrong bootstrap token is refused at the login', async () => {
  const stranger = await person();
  await stranger.logIn('bootstrap', { password: 'a guess' });
  await stranger.sees('is deleted once there is an administrator');
  await stranger.page.close();
});

step('an API without an active version is inactive, and can be activated', async () => {
  const paths = { '/old': { get: { action: { type: 'static' } } } };
  await administer('api.load', [REALM, { id: 'retired', versions: { 1: { base_path: '/retired', is_active: false, paths } } }]);
  await night.go(`realms/${REALM}/apis`);
  await night.sees('inactive');
  await night.follow('retired');
  await night.sees('1 (inactive)');

  await night.press('Edit');
  const text = await night.dialog.getByLabel('Document', { exact: true }).inputValue();
  assert.doesNotMatch(text, /inactive/);
  await night.fill({ Document: text.replace('false', 'true') }, night.dialog);
  await night.apply('Save');
  await night.go(`realms/${REALM}/apis`);
  await night.sees(/^served$/);
});

longStep('tasks that are all held can only be released together', async () => {
  await administer('policy.load', [REALM, { name: 'exports', uri: 'com.shop.export', durable: true }]);
  await awaitConverged();
  await until('the task starts', () => session.call('starling.task.start', ['com.shop.export'], { key: 'one' }));
  await night.go(`realms/${REALM}/tasks`);
  await night.change('Hold all', {}, 'Hold');
  await night.sees('paused');
  await button('Hold all').waitFor({ state: 'detached' });
  assert.equal(await button('Release').count(), 0);

  await night.change('Release all', {}, 'Release');
  await button('Hold').waitFor();
});

longStep('the replicas of tasks are counted in log entries', async () => {
  await night.go('replicas');
  await night.sees(/\d log entr/, night.main.getByRole('row').filter({ hasText: 'task queue' }).filter({ hasText: REALM }));
}, NEEDS_MASTER);

longStep("a webhook's signing key is rotated", async () => {
  const webhook = { name: 'partner', topic: 'com.shop.sent', url: `http://${a['admin-http']}/hooks` };
  const { keys: [old] } = await administer('webhook.add', [REALM, webhook]);
  const keys = () => administer('connector.reveal_keys', [REALM, 'webhook-partner']);
  await night.go(`realms/${REALM}/webhooks/partner`);
  await night.change('Rotate the key', {}, 'Rotate');
  const [fresh, ...rest] = await keys();
  assert.deepEqual(rest, [old]);
  await night.sees(fresh);

  await night.change('Finish the rotation');
  await button('Finish the rotation').waitFor({ state: 'detached' });
  assert.deepEqual(await keys(), [fresh]);
});

longStep("a consumer's last error has its time", async () => {
  const topic = 'com.shop.billed';
  await administer('history.set', [REALM, { uri: topic, durable: true }]);
  await awaitConverged();
  await session.register('com.shop.bill', () => {
    throw wampError('com.shop.error.closed', 'The books are closed.');
  });
  await administer('consumer.create', [REALM, { name: 'billing', topic, procedure: 'com.shop.bill', start: 'earliest' }]);
  await session.publish(topic, [1], {}, { acknowledge: true });
  await night.go(`realms/${REALM}/consumers/billing`);
  await night.sees(/\d\d:\d\d:\d\d: .*com\.shop\.error\.closed/);
});
