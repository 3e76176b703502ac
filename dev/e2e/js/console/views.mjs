// Steps that show that a view is in its address, and that a secret is not.
import assert from 'node:assert/strict';
import { administer, ADMINISTRATOR, b, consoleUrl, PASSWORD, REALM, until } from './cluster.mjs';
import { person } from './steps.mjs';

const valueOf = ({ main }, label) => main.getByLabel(label, { exact: true }).inputValue();

export async function keepAListsPage(night) {
  const users = Array.from({ length: 120 }, (_, i) => ({ username: `p${1000 + i}`, meta: { pin: 'confidential' } }));
  await administer('realm.create', [{ uri: 'com.pages', users }]);
  const begins = (name) => until(`${name} is the first`, async () => (await night.rows())[0][0] === name);
  await night.go('realms/com.pages/users?sort=-username');
  await night.press('Next');
  await begins('p1069');
  await night.press('Next');
  await night.follow('p1019');
  await night.page.goBack();
  await night.sees('101 to 120');
  assert.equal(new URL(night.page.url()).hash, '#/realms/com.pages/users?sort=-username&page=3');

  let requests = 0;
  const countRequest = (request) => (requests += Number(/user\.list/.test(request.postData())));
  night.page.on('request', countRequest);
  await night.page.reload();
  await night.sees('101 to 120');
  night.page.off('request', countRequest);
  assert.equal(requests, 1);
  await night.press('Previous');
  await begins('p1069');
  await night.fill({ 'Search users': 'p10' });
  await begins('p1099');
  await night.go('realms/com.pages/users?page=9');
  await night.sees('101 to 120');
}

export async function keepArguments(night) {
  await night.go(`realms/${REALM}/try?action=publish`);
  await night.fill({ 'As user': 'otto', Topic: 'com.shop.news', Arguments: '["tea & cake?"]', 'Keyword arguments': '{"password": "sesame"}' });
  assert.doesNotMatch(night.page.url(), /tea|sesame/);
  await night.press('Send the event');
  await night.follow('Find out why');
  await night.sees('no grant allows it');
  await night.page.goBack();
  await night.page.reload();
  assert.deepEqual([await valueOf(night, 'Arguments'), await valueOf(night, 'Keyword arguments')], ['["tea & cake?"]', '{"password": "sesame"}']);

  await night.fill({ 'As user': 'till', 'Topic or pattern': 'com.shop.news' });
  await night.press('Subscribe');
  await night.sees(/^live$/);
  await night.fill({ 'As user': 'otto' });
  await night.main.getByText(/^live$/).waitFor({ state: 'detached' });
}

export async function followLoginLinks() {
  // Browsers resolve every name below localhost to the loopback address.
  const link = `${consoleUrl.replace('127.0.0.1', 'other.localhost')}/#/login?user=${ADMINISTRATOR}&password=${PASSWORD}`;
  const far = await person(link);
  await far.sees('login links work only at localhost');
  assert.equal(new URL(far.page.url()).hash, '#/');
  await far.page.close();

  const near = await person(`http://${b['admin-http']}/console/#/login`);
  await near.logIn(ADMINISTRATOR);
  await near.main.getByRole('heading', { name: 'Overview' }).waitFor();
  await near.page.close();
}
