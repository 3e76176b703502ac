// Steps in which the administrator watches the cluster from node a.
import assert from 'node:assert/strict';
import { administer, ADMINISTRATOR, c, killNodeC, PASSWORD, REALM, until } from './cluster.mjs';
import { inspect } from './pages.mjs';

const isSuspended = ({ name }) => name === 'listener_suspended';

export async function reloadAndShare(night) {
  await night.go(`realms/${REALM}/users?search=olga`);
  await night.page.reload();
  assert.deepEqual((await night.rows()).map(([name]) => name), ['olga']);
  assert.ok((await night.page.title()).endsWith(`Users · ${REALM} · Starling`));

  const visible = await night.page.evaluate(() => JSON.stringify([globalThis.document.cookie, globalThis.localStorage, globalThis.sessionStorage]));
  for (const secret of [PASSWORD, btoa(`${ADMINISTRATOR}:${PASSWORD}`)]) {
    assert.ok(!visible.includes(secret), visible);
  }
  const cookies = await night.page.context().cookies();
  assert.deepEqual(cookies.map(({ httpOnly, sameSite, path }) => [httpOnly, sameSite, path]), [[true, 'Strict', '/services']]);
}

export async function seeAnotherNodesAlarm(night) {
  await administer('listener.suspend', ['raw-tcp'], c);
  // The machine can cause further alarms, for example if its disk is nearly full.
  await until('c has the alarm', async () => (await administer('alarm.list')).some(isSuspended));
  await night.choose('Alarms');
  await night.sees(/listener_suspended · raw-tcp · on node c/);
  await night.sees('A listener is suspended. Open Listeners to accept clients again.', night.main.getByRole('strong'));
  await night.page.getByRole('link', { name: /^\d+ alarms?$/ }).waitFor();
  await until('the title counts the alarms', async () => (await night.page.title()) === `(${await night.main.getByRole('listitem').count()}) Alarms · Starling`);
  await inspect(night, 'alarms');

  await night.follow('Listeners');
  await night.fill({ Node: 'c' });
  assert.deepEqual((await night.rows()).filter((row) => row[3] === 'suspended').map((row) => row.slice(0, 2)), [['raw-tcp', 'c']]);
  await inspect(night, 'listeners');

  await administer('listener.resume', ['raw-tcp'], c);
  await until('the alarm is past', async () => (await administer('alarm.history')).some(isSuspended));
  await night.go('alarms?node=c');
  await night.main.getByRole('list', { name: 'Alarms' }).getByText('listener_suspended').waitFor({ state: 'detached' });
  await night.sees('listener_suspended', night.main.getByRole('table'));

  await night.choose('Replicas');
  await night.sees('store changes');
  await inspect(night, 'replicas');

  await night.choose('Configuration');
  await night.fill({ Node: 'c', Keys: 'different', Search: 'node.name' });
  assert.deepEqual(await night.rows(), [['node.name', 'c differs', '--set node.name']]);
  await night.fill({ Keys: 'set', Search: '' });
  assert.match((await night.rows()).find(([key]) => key === 'cluster.secret')[1], /hidden/);
  await inspect(night, 'configuration');
}

/** The list is made up, because these nodes share the machine's disk. */
export async function seeConsequences(night) {
  const alarm = { subject: '/data', severity: 'critical', raised_at: 1 };
  const alarms = [
    { ...alarm, name: 'disk_full', nodes: ['b'], text: 'the disk is full' },
    { ...alarm, name: 'mqtt_replica_missing', nodes: ['c'], text: 'no second node', caused_by: 'disk_full' },
  ];
  await night.page.route('**/services/**', (route) => (route.request().postData()?.includes('alarm.list')
    ? route.fulfill({ json: { args: [alarms], kwargs: {} } })
    : route.fallback()));
  await night.go('alarms?node=c');
  await night.sees('The disk is full');
  await night.page.getByRole('link', { name: '1 alarm', exact: true }).waitFor();
  await night.main.getByText('1 consequence: mqtt_replica_missing').click();
  await night.sees('No second node', night.main.getByRole('list', { name: 'Consequences' }));
  await inspect(night, 'consequences');
  await night.page.unrouteAll({ behavior: 'wait' });
}

export async function seeAStoppedNode(night) {
  killNodeC();
  await until('a has lost c', async () => (await administer('cluster.status')).nodes.some(({ state }) => state !== 'up'));
  await night.choose('Overview');
  await until('only a and b are ready', async () => (await night.rows()).map((row) => row[1] === 'ready').join() === 'true,true,false');

  await night.page.getByRole('button', { name: 'Log out' }).click();
  await night.page.reload();
  await night.main.getByRole('heading', { name: 'Log in' }).waitFor();
}
