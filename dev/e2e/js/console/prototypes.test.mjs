// The pages about access: inherited rules, previews and edits, and a user who administers only users.
import assert from 'node:assert/strict';
import { isRefused } from './changes.mjs';
import { administer, awaitConverged, PASSWORD, until } from './cluster.mjs';
import { inspect } from './pages.mjs';
import { begin, longStep, person, step } from './steps.mjs';

const PLAN = 'com.plan';
const TENANT = 'com.tenant';
const INHERITED = `Inherited from ${PLAN}`;
let night;

const grant = (role, uri) => ({ roles: [role], permissions: ['wamp.call'], uri, match: 'prefix' });
const buttons = (who) => who.main.getByRole('button', { name: /^(Revoke|Delete|Edit)$/ }).count();
const limitsOf = async (name) => (await administer('group.get', [TENANT, name])).limits;

async function open(who, place) {
  await who.go(`realms/${TENANT}/${place}`);
}

step('inherited rules are marked, link to the prototype, and cannot be changed', async () => {
  night = await begin();
  await administer('realm.create', [{
    uri: PLAN,
    is_prototype: true,
    authmethods: ['password'],
    groups: [{ name: 'owners' }, { name: 'staff', meta: { cost: 'confidential' } }],
    sources: [{ usernames: 'all', authmethod: 'password' }],
    grants: [grant('owners', 'starling.'), grant('staff', 'com.shop.')],
  }]);
  const user = (username, ...groups) => ({ username, password: PASSWORD, groups });
  await administer('realm.create', [{ uri: TENANT, prototype_uri: PLAN, users: [user('ann', 'staff'), user('owen', 'owners'), user('hanna')] }]);
  await awaitConverged();
  for (const place of ['groups', 'grants', 'sources', 'groups/staff']) {
    await open(night, place);
    await night.sees(INHERITED);
    assert.equal(await buttons(night), 0, place);
  }
  await night.sees('ann');
  await inspect(night, 'inherited-group');
  await night.follow(PLAN);
  await night.main.getByRole('button', { name: 'Revoke' }).waitFor();
});

step('a tenant\'s administrator assigns inherited groups, and cannot open the prototype', async () => {
  const owen = await (await person()).logIn('owen', { realm: TENANT });
  await open(owen, 'users/ann');
  await owen.press('Edit');
  await owen.dialog.getByLabel('owners').check();
  await owen.apply('Save');
  assert.deepEqual((await administer('user.get', [TENANT, 'ann'])).groups, ['owners', 'staff']);
  await owen.follow('staff');
  await owen.sees('com.shop.');
  await owen.sees(INHERITED);
  assert.equal(await owen.main.getByRole('link', { name: PLAN }).or(owen.main.getByText('confidential')).count(), 0);
  await owen.page.close();
});

step('a grant\'s preview is the node\'s reading', async () => {
  await open(night, 'grants');
  await night.press('Add a grant');
  await night.fill({ Role: 'ann', URI: '*' }, night.dialog);
  await night.sees(/^everything$/, night.dialog);
  assert.deepEqual(await administer('grant.list', [TENANT]), []);
  await night.apply('Add');
});

longStep('every permission can be granted', async () => {
  await open(night, 'users/ann');
  await night.press('Add a grant');
  await night.dialog.getByLabel('starling.presence.join').check();
  await night.fill({ 'Another permission': 'shop.refund', URI: 'com.shop.hall' }, night.dialog);
  await inspect(night, 'grant-add');
  await night.apply('Add');
  await night.sees('shop.refund, starling.presence.join, wamp.call');
});

step('an edit of one limit keeps a limit that another administrator has added', async () => {
  await administer('group.add', [TENANT, { name: 'guests', limits: { message_rate_per_user: 5, pending_calls: 3 } }]);
  await open(night, 'groups/guests');
  await night.press('Edit');
  await administer('group.update', [TENANT, 'guests', { limits: { ...await limitsOf('guests'), sessions_per_user: 2 } }]);
  await night.fill({ 'Message rate per user': 'many', 'Pending calls': '' }, night.dialog);
  await isRefused(night, 'Save', 'many');
  await night.fill({ 'Message rate per user': '6', 'Add a limit for each member': 'payload_size', 'Payload size': '64KiB' }, night.dialog);
  await night.apply('Save');
  assert.deepEqual(await limitsOf('guests'), { message_rate_per_user: 6, sessions_per_user: 2, payload_size: 65536 });
  await night.main.locator('dt:text-is("Sessions per user") + dd:text-is("2")').waitFor();
});

longStep('a search ignores a trailing space', async () => {
  await open(night, 'users');
  await night.fill({ 'Search users': 'owen ' });
  await until('only owen is listed', async () => (await night.rows()).map(([name]) => name).join() === 'owen');
});

step('a user who administers only users is offered nothing else', async () => {
  await administer('grant.create', [TENANT, grant('hanna', 'starling.user.')]);
  const hanna = await (await person()).logIn('hanna', { realm: TENANT });
  await hanna.follow('ann');
  await hanna.sees(INHERITED);
  assert.deepEqual(await hanna.page.locator('nav a').allTextContents(), ['Access']);
  assert.deepEqual(await hanna.main.locator('h2, .actions > *, [role=alert]').allTextContents(), ['Edit', 'Disable', 'Delete', 'Grants']);
  await hanna.press('Edit');
  await hanna.sees('The groups cannot be listed', hanna.dialog);
  await hanna.dialog.getByLabel('owners').uncheck();
  await hanna.apply('Save');
  assert.deepEqual((await administer('user.get', [TENANT, 'ann'])).groups, ['staff']);
  await hanna.page.close();
});

longStep('a node of an earlier version, which knows neither keyword, lists its own rules and adds a grant', async () => {
  await night.page.route('**/services/call', (route) => {
    const unknown = ['inherited', 'dry_run'].find((keyword) => keyword in route.request().postDataJSON().kwargs);
    return unknown
      ? route.fulfill({ status: 400, json: { code: 'invalid_argument', message: `unknown keyword ${unknown}; known here: limit` } })
      : route.fallback();
  });
  await open(night, 'groups/guests');
  await night.press('Add a grant');
  await night.fill({ URI: 'com.shop.menu' }, night.dialog);
  await night.sees('com.shop.menu', night.dialog);
  await night.apply('Add');
  await open(night, 'grants');
  await night.sees('com.shop.menu');
});
