// Steps in which a change is what its preview has shown, while a second administrator works on node b.
import assert from 'node:assert/strict';
import { a, administer, awaitConverged, b, MASTER, PASSWORD, until } from './cluster.mjs';
import { inspect } from './pages.mjs';
import { person } from './steps.mjs';

const OFFICE = 'com.office';

/** A double would round it. */
const BIG = '9007199254740993';

const preview = ({ dialog }) => dialog.locator('del, ins').evaluateAll((all) => all.map((each) => `${each.tagName} ${each.textContent}`));
const groupsOf = async (kind, name, node = a) => (await administer(`${kind}.get`, [OFFICE, name], node)).groups;

/** Submits the open dialog, and waits for a refusal. */
export async function isRefused(who, verb, text) {
  await who.press(verb, who.dialog);
  await who.sees(text, who.dialog.getByRole('alert'));
}

async function cancel(who) {
  await who.press('Cancel', who.dialog);
  await who.dialog.waitFor({ state: 'detached' });
}

export async function keepAnothersChange(night) {
  await administer('realm.create', [{
    uri: OFFICE,
    authmethods: ['wampcra'],
    groups: [{ name: 'admins' }, { name: 'audit' }, { name: 'sales' }, { name: 'staff', groups: ['admins'], limits: { message_rate_per_user: 200 } }],
    users: [{ username: 'ann', password: PASSWORD, groups: ['admins'], meta: { desk: 7 } }],
  }]);
  await awaitConverged();
  for (const [kind, name] of [['user', 'ann'], ['group', 'staff']]) {
    const before = await administer(`${kind}.get`, [OFFICE, name]);
    await night.go(`realms/${OFFICE}/${kind}s/${name}`);
    await night.press('Edit');
    await night.dialog.getByLabel('sales').check();
    assert.deepEqual(await preview(night), ['INS sales']);
    await administer(`${kind}.update`, [OFFICE, name, { groups: ['audit'] }], b);
    await until('a has the change', async () => (await groupsOf(kind, name)).includes('audit'));
    await night.apply('Save');
    assert.deepEqual(await administer(`${kind}.get`, [OFFICE, name]), { ...before, groups: ['audit', 'sales'] });
    await night.sees(/audit,? sales/);
  }
}

export async function replaceNothingUnseen(night) {
  const api = (id) => `{"id": "${id}", "realm_uri": "${OFFICE}", "variables": {"big": ${BIG}}, "versions": {"1.0": {"base_path": "/office",
    "paths": {"/${id}": {"get": {"action": {"type": "wamp_call", "procedure": "com.office.rooms"}}}}}}}`;
  const ids = async () => (await administer('api.list', [OFFICE])).map(({ id }) => id);
  await administer('api.load', [OFFICE, api('rooms')]);
  await night.go(`realms/${OFFICE}/apis`);
  await night.press('Load an API');
  await night.fill({ Document: `id: rooms\nrealm_uri: ${OFFICE}\nversions: ${JSON.stringify(JSON.parse(api('other')).versions)}` }, night.dialog);
  await isRefused(night, 'Load', 'rooms already exists');
  await cancel(night);

  await night.follow('rooms');
  await night.press('Edit');
  await night.sees('No changes yet.', night.dialog);
  assert.ok((await night.dialog.getByLabel('Document').inputValue()).includes(BIG));
  await night.fill({ Document: api('halls') }, night.dialog);
  await isRefused(night, 'Save', 'An edit cannot rename rooms to halls');
  assert.deepEqual(await ids(), ['rooms']);

  await awaitConverged();
  await administer('api.delete', [OFFICE, 'rooms'], b);
  await until('a has the deletion', async () => !(await ids()).length);
  await night.fill({ Document: api('rooms') }, night.dialog);
  await isRefused(night, 'Save', 'rooms does not exist');
  assert.deepEqual(await ids(), []);
  await cancel(night);
}

export async function deleteOneSource(night) {
  const source = { usernames: 'all', authmethod: 'password' };
  for (const place of [{}, { listener: 'http' }, { listener: 'http', path: '/ws' }]) {
    await administer('source.add', [OFFICE, { ...source, ...place }]);
  }
  await night.go(`realms/${OFFICE}/sources`);
  await night.sees('Path: /ws');
  await inspect(night, 'sources');
  const remove = async (row, left) => {
    await night.press('Delete', row);
    await night.apply('Delete');
    await until('the page is current', async () => (await night.rows()).length === left.length);
    assert.deepEqual((await administer('source.list', [OFFICE])).map(({ listener = '', path = '' }) => listener + path).sort(), left);
  };
  const rows = night.main.locator('tbody tr');
  await remove(rows.filter({ hasNotText: 'Listener' }), ['http', 'http/ws']);
  await remove(rows.filter({ hasNotText: 'Path' }), ['http/ws']);

  await night.choose('Grants');
  await night.press('Add a grant');
  await night.fill({ Role: 'sales', Match: 'prefix' }, night.dialog);
  await until('the node has read it', async () => (await preview(night)).at(-1) === 'INS everything');
  await night.apply('Add');
  await night.sees('everything', night.main.getByRole('table'));
}

/** The realm allows only wampcra, and its only source is for passwords. */
export async function askTheNode(night) {
  await administer('source.add', [OFFICE, { usernames: 'all', authmethod: 'wampcra', cidr: '10.0.0.0/8' }]);
  await night.go(`why/may?realm=${OFFICE}&user=ann&uri=com.office.rooms&address=127.0.0.1`);
  await night.sees(/No: .*no source admits ann from 127\.0\.0\.1/);
  await night.fill({ 'From the address': '10.1.2.3' });
  await night.press('Ask');
  await night.sees('sources admit ann from 10.1.2.3 by wampcra');

  for (const page of ['grants', 'sources']) {
    await night.go(`realms/realm1/${page}`);
    await night.sees('any client can do anything');
  }
  await inspect(night, 'open-realm');
}

export async function observeThroughASubgroup() {
  await administer('group.add', [MASTER, { name: 'interns', groups: ['observers'] }]);
  await administer('user.add', [MASTER, { username: 'ivy', password: PASSWORD, groups: ['interns'] }]);
  await awaitConverged();
  const ivy = await (await person(`http://${b['admin-http']}/console`)).logIn('ivy');
  await ivy.go(`realms/${OFFICE}/users/ann`);
  await ivy.sees('“ann” is not connected.');
  await ivy.page.getByRole('link', { name: 'Sources' }).waitFor();
  assert.equal(await ivy.page.getByText('Tickets').or(ivy.page.locator('.actions button, td button, [role=alert]')).count(), 0);
  await ivy.page.close();
}

export async function keepTheMasterRealmOpen(night) {
  await night.go(`realms/${MASTER}`);
  await night.press('Edit');
  await night.fill({ 'New sessions': 'refused' }, night.dialog);
  await isRefused(night, 'Save', 'would lock out all administrators');
  await cancel(night);
}

/** Node c is down. The second administrator has a browser of her own, at node b. */
export async function editTogetherWithoutANode(administrator) {
  await administer('user.add', [MASTER, { username: 'day', password: PASSWORD, groups: ['administrators'] }]);
  await until('b knows her', () => administer('user.get', [MASTER, 'day'], b));
  const night = await (await person()).logIn(administrator);
  const day = await (await person(`http://${b['admin-http']}/console`)).logIn('day');
  for (const who of [night, day]) {
    await who.go(`realms/${OFFICE}/users/ann`);
    await who.press('Edit');
  }
  await day.dialog.getByLabel('audit').uncheck();
  await day.apply('Save');
  await until('a has her change', async () => !(await groupsOf('user', 'ann')).includes('audit'));
  await night.dialog.getByLabel('staff').check();
  await night.apply('Save');
  await until('b has both changes', async () => (await groupsOf('user', 'ann', b)).join() === 'sales,staff');

  await night.go(`realms/${OFFICE}`);
  await night.press('Delete');
  await isRefused(night, 'Delete', 'has users');
  await night.force('Delete');
  await night.main.getByRole('link', { name: MASTER }).waitFor();
  await night.menu.getByRole('option', { name: OFFICE }).waitFor({ state: 'detached' });
  await Promise.all([night.page.close(), day.page.close()]);
}

export async function editGroupLimits(night) {
  const LIMIT = 'Message rate per user';
  await night.go(`realms/${OFFICE}/groups`);
  await night.change('Add a group', { Name: 'guests', 'Add a limit for each member': 'message_rate_per_user', [LIMIT]: '5' }, 'Add');
  await night.follow('guests');
  await night.sees(LIMIT);
  await night.change('Edit', { [LIMIT]: '' }, 'Save');
  assert.equal((await administer('group.get', [OFFICE, 'guests'])).limits, undefined);
}

export async function distinguishRulesWithOneName(night) {
  const rule = (match, mode) => ({ uri: 'com.office.rooms', match, mode });
  await administer('validation.load', [OFFICE, [rule('exact', 'enforce'), rule('prefix', 'warn')]]);
  await night.go(`realms/${OFFICE}/documents/validation`);
  await night.main.getByRole('row').filter({ hasText: 'prefix' }).getByRole('link').click();
  await night.sees('"mode": "warn"');
  await night.press('Delete');
  await night.sees('This deletes 2 validation rules', night.dialog);
  await night.apply('Delete');
  await night.sees('There are no validation rules.');
}
