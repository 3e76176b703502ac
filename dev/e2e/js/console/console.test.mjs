// The console in Chromium, at the first of three nodes. Each step goes on where the one before has ended.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { after } from 'node:test';
import { Inbox, within } from '../lib/wait.mjs';
import {
  askTheNode, deleteOneSource, distinguishRulesWithOneName, editGroupLimits, editTogetherWithoutANode, keepAnothersChange, keepTheMasterRealmOpen,
  observeThroughASubgroup, replaceNothingUnseen,
} from './changes.mjs';
import {
  a, administer, ADMINISTRATOR, b, bootstrapToken, c, consoleUrl, found, isTenant, join, LONG, MARKUP, MASTER, PASSWORD, REALM, silent, until,
} from './cluster.mjs';
import { readContract } from './contracts.mjs';
import { findTriesInTheAuditLog, repairDeadLetters, traceCalls, tryAsUser } from './data.mjs';
import { deleteMqttSession, editGraphqlSchema, repairWebhook } from './integrations.mjs';
import { reloadAndShare, seeAnotherNodesAlarm, seeAStoppedNode, seeConsequences } from './operations.mjs';
import { inspect } from './pages.mjs';
import { followRemedies } from './remedies.mjs';
import { browser, longStep, NEEDS_MASTER, person, step } from './steps.mjs';
import { repairTask } from './tasks.mjs';
import {
  browseLargeEvents, cancelTooLate, changeTheRealms, resumeAGoneWebhook, seePartialAnswers, storeOnAllNodes, traceAnAnonymousSession,
  watchASessionLeave,
} from './truth.mjs';
import { followLoginLinks, keepAListsPage, keepArguments } from './views.mjs';

const ORDERS = 'com.shop.orders';
const billed = new Inbox();
const servers = [];
let night;
let till;

async function serve(handler) {
  const server = createServer(handler).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

const publish = ({ session }, topic, ...args) => session.publish(topic, args, {}, { acknowledge: true });

after(() => servers.forEach((server) => server.close().closeAllConnections()));

step('a stranger is refused, and whoever has the token becomes the administrator', async () => {
  night = await person();
  await night.logIn('root', { password: 'guess' });
  await night.sees('The user or the password is wrong.');
  await inspect(night, 'login');

  await night.logIn('bootstrap', { password: 'an earlier token' });
  await night.sees('The token is wrong.');
  await night.logIn('bootstrap', { password: bootstrapToken() });
  await night.sees('Become the administrator');
  await night.becomeAdministrator('night:shift');
  await night.sees('A name with a colon cannot log in');
  await night.fill({ Name: ADMINISTRATOR, 'Repeat the password': 'a typo' });
  await night.press('Continue');
  await night.sees('The two passwords differ.');
  // The node ends a login after five minutes.
  await night.page.route('**/services/call', (route) => route.fulfill({ status: 401, json: { code: 'authentication_denied' } }));
  await night.becomeAdministrator(ADMINISTRATOR);
  await night.sees('The login has ended');
  await night.page.unrouteAll();
  await inspect(night, 'first');
  await night.fill({ Token: bootstrapToken() });
  await night.press('Continue');
  await night.page.getByRole('img', { name: '3 nodes, 3 of 3 links are up' }).waitFor();
  const loaded = await night.page.evaluate(() => performance.getEntries()
    .filter(({ initiatorType }) => initiatorType !== 'fetch')
    .reduce((sum, { decodedBodySize = 0 }) => sum + decodedBodySize, 0));
  assert.ok(loaded > 10_000 && loaded < 300_000, `${loaded} bytes`);

  await found();
  const orders = await join(c, 'orders');
  await orders.session.register('com.shop.price', () => 12);
  await orders.session.register('com.shop.bill', ([order]) => billed.put(order));
  await orders.session.register(LONG, () => null);
  till = await join(b, 'till');
  await until('a call crosses', () => till.session.call('com.shop.price'));
  await night.choose('Realms');
  await night.follow(REALM);
  if (isTenant) {
    await night.page.close();
    night = await (await person()).logIn('olga', { realm: REALM });
    await night.sees('till');
  }
});

step('a reload keeps the login and the page, and scripts see no credential', () => reloadAndShare(night));

longStep('an alarm of node c appears on node a, and then among the past alarms', () => seeAnotherNodesAlarm(night), NEEDS_MASTER);

longStep('an alarm appears under its cause on another node', () => seeConsequences(night), NEEDS_MASTER);

longStep('the map shows that a user of node b calls a procedure of node c', async () => {
  await till.session.call('com.shop.price');
  await night.choose('Who calls what?');
  await night.main.getByRole('list', { name: 'Users' }).getByRole('button', { name: 'till' }).click();
  await night.main.getByRole('list', { name: 'Procedures' }).getByRole('button', { name: 'com.shop.price' }).waitFor();
  await inspect(night, 'callers');
});

step('the session that floods is found, watched and disconnected', async (t) => {
  const web = await join(b, 'web');
  const views = new Inbox();
  await (await join(c, MARKUP)).session.subscribe(LONG, (args) => views.put(args));
  const flood = setInterval(() => web.session.isOpen && web.session.publish(LONG, [MARKUP]), 20);
  t.after(() => clearInterval(flood));
  await views.take(30, 60_000);
  await web.session.call('com.bank.withdraw').catch(() => {});

  await night.choose('Who floods?');
  await until('web is the first', async () => (await night.rows())[0][0].startsWith('web'));
  await inspect(night, 'floods');
  await night.follow('web');
  await night.sees('com.bank.withdraw');
  await night.sees('This session has no subscriptions.');
  assert.equal(await night.main.locator('dt:text-is("Node") + dd').innerText(), 'b');
  await inspect(night, 'session');

  await night.follow('See its messages');
  await night.sees('PUBLISH');
  await night.main.getByLabel('With payloads').check();
  await night.sees(`["${MARKUP}"]`);
  await night.main.getByRole('link', { name: MARKUP }).first().waitFor();
  await night.sees('PUBLISH');
  await night.press('Pause');
  await night.sees('paused');
  const paused = await night.rows();
  await night.sees(/; [1-9][\d,]* more since the pause/);
  assert.deepEqual(await night.rows(), paused);
  const [download] = await Promise.all([night.page.waitForEvent('download'), night.press('Export')]);
  const lines = readFileSync(await download.path(), 'utf8').trim().split('\n').map((line) => JSON.parse(line));
  assert.equal(Math.min(lines.length, 100), paused.length);
  assert.ok(lines.some(({ type, node, args }) => type === 'PUBLISH' && node === 'b' && args[0] === MARKUP));
  await night.press('Stop');

  await night.follow('web');
  await night.change('Disconnect', { 'Message to the client': 'Good night.' });
  const { reason, message } = await within(60_000, web.closed, 'end of the session');
  assert.deepEqual([reason, message], ['wamp.close.killed', 'Good night.']);
  await night.sees(`${isTenant ? 4 : 3} in total`); // A tenant's console has a session in the realm.
});

step('a new user is refused without a grant, and admitted with it', async () => {
  await night.choose('Users');
  await night.change('Add a user', { Name: 'zoe', Password: PASSWORD }, 'Add');
  assert.equal(await night.page.locator(':focus').innerText(), 'Add a user');
  const zoe = await join(b, 'zoe');
  await assert.rejects(zoe.session.call('com.shop.price'), { error: 'wamp.error.not_authorized' });

  await night.choose('Lost messages');
  await night.fill({ Cause: 'not_authorized' });
  await night.sees('zoe');
  await night.choose('Would it work?');
  await night.fill({ User: 'zoe', Procedure: 'com.shop.price' });
  await night.press('Ask');
  await night.sees('fails: no grant allows it');

  await night.go(`realms/${REALM}/users/zoe`);
  await night.fill({ URI: 'com.shop.price' });
  await night.press('Ask');
  await night.sees('No grant allows it.');
  await night.change('Add a grant', { URI: 'com.shop.price' }, 'Add');
  await night.sees('The rule: allow wamp.call on com.shop.price (exact) for user/zoe.');
  await until('the grant admits', async () => (await zoe.session.call('com.shop.price')) === 12);
  await night.sees(String(zoe.session.id));
  assert.equal(await night.main.getByText(String(till.session.id)).count(), 0);
  await inspect(night, 'user');

  await night.choose('Would it work?');
  await night.fill({ User: 'zoe', Procedure: 'com.shop.price', 'From the address': '127.0.0.9' });
  await night.press('Ask');
  await night.sees(/Yes: .* on node c/);
  await night.fill({ 'From the address': '192.0.2.7' });
  await night.press('Ask');
  await night.sees('no source admits zoe from 192.0.2.7');
  await inspect(night, 'may');
});

step('a login that another node has refused is listed with its reason', async () => {
  assert.equal((await join(c, MARKUP, 'guess')).session, undefined);
  await night.choose('Refused logins');
  await night.sees(MARKUP);
  await inspect(night, 'logins');
  await night.fill({ ...(isTenant ? {} : { Realm: 'all realms' }), 'User or address': 'ROOT' });
  await night.main.getByText(MARKUP).waitFor({ state: 'detached' });
  await night.sees(isTenant ? /^No / : 'no such user'); // The stranger has tried the master realm.
});

step('a consumer is made, paused, resumed, sent back and edited', async () => {
  await night.choose('Histories');
  await night.change('Add a history', { Topic: ORDERS, 'Maximum size': '8MiB' }, 'Add');
  await until('b has the history', () => administer('history.get', [REALM, ORDERS, 'exact'], b));
  await night.choose('Consumers');
  await night.change('Add a consumer', { Name: 'billing', Topic: ORDERS, Procedure: 'com.shop.bill', Start: 'earliest' }, 'Add');
  await night.follow('billing');
  await night.change('Pause');
  await night.sees('It waits until it is resumed.');
  await until('the history takes an event', () => publish(till, ORDERS, 7));
  await night.change('Resume');
  await billed.take(1, 60_000);
  await night.change('Seek', { 'Continue from': 'earliest' });
  assert.deepEqual(await billed.take(2, 60_000), [7, 7]);

  await night.press('Edit');
  await night.dialog.getByText('Order, time and failures').click();
  await night.fill({ 'Call timeout': '5s' }, night.dialog);
  assert.deepEqual(await night.dialog.locator('del, ins').allTextContents(), ['30s', '5s']);
  assert.deepEqual(await night.dialog.locator('h2, dt').allTextContents(), ['Edit “billing”', 'Timeout']);
  await inspect(night, 'consumer-edit');
  await night.apply('Save');
  assert.equal((await administer('consumer.get', [REALM, 'billing'])).timeout, '5s');

  await night.go(`realms/${REALM}/histories/${ORDERS}`);
  await night.change('Edit', { 'Maximum age': '2d' }, 'Save');
  const { time, size } = await administer('history.get', [REALM, ORDERS]);
  assert.deepEqual([time, size], ['2d', '8MiB']);
});

longStep('a dead letter is found from its alarm, read, replayed and processed', () => repairDeadLetters(night, till.session));

step('a waiting task is found, canceled and retried', () => repairTask(night, till.session));

step('calls, events and subscriptions have the chosen user\'s permissions', () => tryAsUser(night));

step('the audit log names who has tried them', () => findTriesInTheAuditLog(night), NEEDS_MASTER);

longStep('a contract is read, its example is sent, and a violation is found', () => readContract(night));

longStep('a trace has one row for each call, even if the answers come out of order', () => traceCalls(night, till.session));

step('an API is loaded and edited, and nobody overwrites what they have not seen', async () => {
  const api = (name, path = '/price') => ({
    id: 'shop',
    name,
    realm_uri: REALM,
    versions: { '1.0': { base_path: '/api', paths: { [path]: { get: { action: { type: 'wamp_call', procedure: 'com.shop.price' } } } } } },
    ...isTenant && { confined: true }, // The node adds it to a tenant's API.
  });
  await night.chooseUnused('APIs');
  await night.press('Load an API');
  await night.fill({ Document: '{\n"id": shop}' }, night.dialog);
  await night.press('Load', night.dialog);
  await night.sees(/line 2/, night.dialog.getByRole('alert'));
  await night.fill({ Document: JSON.stringify(api('Shop')) }, night.dialog);
  await night.apply('Load');

  await night.follow('shop');
  await night.press('Edit');
  await night.fill({ Document: JSON.stringify(api(MARKUP, '/prices'), null, 2) }, night.dialog);
  const changes = () => night.dialog.locator('del, ins').evaluateAll((all) => all.map((line) => line.textContent.replace(/ +/g, ' ')));
  assert.deepEqual(await changes(), ['− "name": "Shop",', `+ "name": "${MARKUP}",`, '− "/price": {', '+ "/prices": {']);
  await administer('api.load', [REALM, api('Of somebody else')]);
  await night.press('Save', night.dialog);
  await night.sees('Review the changes again.');
  assert.equal((await changes())[0], '− "name": "Of somebody else",');
  await inspect(night, 'api-edit');
  await night.apply('Save');
  await night.sees('/api/prices');
});

longStep('a kind without a page of its own is loaded from its example, edited and deleted', async () => {
  await night.chooseUnused('Agent tools');
  await night.change('Add a description', {}, 'Load');
  await night.follow('com.shop.price');
  await inspect(night, 'document');
  await night.change('Edit', { Document: 'procedure: com.shop.price\ntitle: Cost' }, 'Save');
  assert.equal((await administer('tool.get', [REALM, 'com.shop.price'])).title, 'Cost');
  await night.change('Delete');
  await night.sees('There are no descriptions.');
});

longStep('an offline MQTT session shows its queue, and is deleted', () => deleteMqttSession(night, till.session));

longStep('a GraphQL schema is added and edited as text', () => editGraphqlSchema(night));

longStep('a webhook is added, fails, and is retried, tested and deleted', () => repairWebhook(night, till.session));

step('rules for Kafka and a bridge are loaded, paused and resumed', async () => {
  await night.chooseUnused('Kafka rules');
  await night.change('Load rules', {}, 'Load');
  await night.follow('shop');
  await night.change('Pause');
  await until('they are paused', async () => (await administer('kafka.status'))[0].paused);
  await night.change('Resume');
  await until('they are resumed', async () => !(await administer('kafka.status'))[0].paused);

  const realms = [{ uri: REALM, authid: 'shop-7', password: 'open sesame', topics: [{ uri: 'com.shop.sold' }] }];
  await night.chooseUnused('Bridges');
  await night.change('Load a bridge', { Document: JSON.stringify({ name: 'centre', urls: [`ws://${silent}/ws`], realms }) }, 'Load');
  await night.follow('centre');
  await night.sees('"password": "(hidden)"');
  await night.change('Pause');
  await night.sees(/^paused$/);
  assert.equal((await administer('bridge.status'))[0].state, 'paused');
  await night.change('Resume');
  await until('it is resumed', async () => (await administer('bridge.status'))[0].state !== 'paused');
}, NEEDS_MASTER);

step('a long list is paged, sorted and searched by the node', async () => {
  const users = Array.from({ length: 120 }, (_, i) => ({ username: `u${1000 + i}`, groups: i % 2 ? ['odd'] : [] }));
  await administer('realm.create', [{ uri: 'com.crowd', groups: [{ name: 'odd' }], users }]);
  const begins = (name) => until(`${name} is the first`, async () => (await night.rows())[0][0] === name);
  await night.go('realms/com.crowd/users');
  await night.press('Next');
  await begins('u1050');
  await night.press('Name');
  await night.press('Name');
  await begins('u1119');
  await night.fill({ 'Search users': 'U107' });
  await begins('u1079');
  await night.go('realms/com.crowd/groups/odd');
  await night.press('Next');
  await night.sees('51 to 60');
}, NEEDS_MASTER);

step('the page of a list outlasts Back and a reload', () => keepAListsPage(night), NEEDS_MASTER);

step('Try it keeps its arguments, but not in the address', () => keepArguments(night));

step('a page drops a session that has left, and marks rows that it cannot load again', () => watchASessionLeave(night));

step('the menu lists the current realms', () => changeTheRealms(night), NEEDS_MASTER);

step('each page fits, shows texts as texts, and passes the audit for people who cannot see it', async () => {
  const inRealm = [
    'sessions', 'registrations', 'subscriptions', 'histories', `histories/${ORDERS}`, 'consumers', 'consumers/billing', 'apis', 'apis/shop',
    'users', `users/${encodeURIComponent(MARKUP)}`, 'groups', 'groups/services', 'grants', 'sources', 'tickets', 'users/nobody',
    'documents', 'documents/connector', 'webhooks',
  ];
  const ofMaster = [`realms/${REALM}`, '', 'realms', 'kafka', 'kafka/shop', 'bridges', 'bridges/centre', 'documents/rabbitmq'];
  const places = [
    ...isTenant ? [] : ofMaster, 'why/losses', 'why/slow',
    ...inRealm.map((place) => `realms/${REALM}/${place}`),
  ];
  for (const place of places) {
    await night.go(place);
    await inspect(night, place.replace(`realms/${REALM}/`, '').replace(/%.*/, 'markup').replace(/\W+/g, '-') || 'overview');
    assert.equal(await night.main.getByText(/You may not do this|has no (groups|grants|sources)|there is no group/).count(), 0, place);
  }
  assert.equal(await night.menu.getByRole('link').count(), isTenant ? 10 : 15);
  await night.choose('Registrations');
  await night.follow(LONG);
  await night.sees('orders');
  await inspect(night, 'registration');

  await night.choose('Subscriptions');
  await night.follow(LONG);
  await night.follow(MARKUP);
  await inspect(night, 'subscriber');
  await night.follow(LONG);
  await night.sees('Subscribers');
});

step('an observer sees, and is offered no change and no payload', async () => {
  const nina = await (await person()).logIn('nina');
  const places = {
    'kafka/shop': 'Not sent',
    'bridges/centre': '(hidden)',
    [`realms/${REALM}/consumers/billing`]: 'com.shop.bill',
    [`realms/${REALM}/histories/${ORDERS}`]: '8MiB',
    [`realms/${REALM}/sessions/${till.session.id}`]: 'This session has no subscriptions.',
    [`realms/${REALM}/tasks`]: 'till',
    'why/floods': 'Addresses',
    [`why/trace?realm=${REALM}&user=till`]: /^live$/,
  };
  for (const [place, text] of Object.entries(places)) {
    await nina.go(place);
    await nina.sees(text);
    assert.equal(await nina.page.locator('header.heading button, [role=alert], [type=checkbox], a[href$="/apis"]').count(), 0, place);
  }
  const hidden = { Histories: 'Retained events', Consumers: 'Dead letters', Listeners: 'Configuration' };
  for (const [page, tab] of Object.entries(hidden)) {
    await nina.choose(page);
    await nina.rows();
    const offered = await nina.page.locator('nav a').allTextContents();
    assert.deepEqual([tab, 'Try it', 'Audit log'].filter((name) => offered.includes(name)), []);
  }
  for (const place of [`realms/${REALM}/retained`, 'audit', 'configuration']) {
    await nina.go(place);
    await nina.sees('You may not do this:');
  }
  await nina.page.close();
}, NEEDS_MASTER);

step('the administrator of a realm sees that realm only, and a user what is granted', async () => {
  const olga = await (await person()).logIn('olga', { realm: REALM });
  await olga.sees('till');
  await olga.choose('Lost messages');
  await olga.sees('com.bank.withdraw');
  for (const place of ['realms/com.crowd/users', 'bridges', 'realms/com.crowd/consumers', 'realms/com.crowd/retained', 'audit']) {
    await olga.go(place);
    await olga.sees('You may not do this:');
  }
  await olga.page.close();

  const otto = await (await person()).logIn('otto', { realm: REALM });
  await otto.sees('till');
  await otto.go(`realms/${REALM}/users`);
  await otto.sees('You may not do this:');
  await otto.go('why/trace?user=till');
  await otto.sees('You may not do this:');
  await inspect(otto, 'refused');
  await otto.page.close();
});

longStep('it works with a ticket below a path of a proxy, and says so when the node is away', async () => {
  const [host, port] = a['admin-http'].split(':');
  let isAway = false;
  const proxy = await serve((asked, answer) => {
    if (isAway || !asked.url.startsWith('/router/')) {
      answer.destroy();
      return;
    }
    const { method, headers } = asked;
    const passed = request({ host, port, method, headers, path: asked.url.slice('/router'.length) }, (response) => {
      response.on('error', () => answer.destroy()).pipe(answer.writeHead(response.statusCode, response.headers));
    }).on('error', () => answer.destroy());
    answer.on('close', () => answer.writableFinished || passed.destroy());
    asked.pipe(passed);
  });
  await administer('grant.create', [MASTER, { roles: [ADMINISTRATOR], permissions: ['starling.issue'], uri: 'starling.ticket.scope.local' }]);
  const { ticket } = await until('the grant holds', () => administer('ticket.issue'));
  const far = await person(`${proxy}/router/console`);
  await far.main.getByText('More').click();
  await far.main.getByLabel('I have a ticket').check();
  await far.fill({ Ticket: ticket });
  await far.page.keyboard.press('Enter');
  await far.go(`why/trace?realm=${REALM}&user=till`);
  await far.sees(/^live$/);
  await until('the trace has a call', () => till.session.call('com.shop.price').then(() => far.main.getByText('CALL').count()));

  isAway = true;
  servers.at(-1).closeAllConnections();
  await far.sees('The node is not responding.');
  isAway = false;
  await far.page.reload();
  await far.choose('Overview');
  await far.sees(/^ready$/);
  isAway = true;
  await far.page.evaluate(() => globalThis.document.dispatchEvent(new Event('visibilitychange')));
  await far.page.getByRole('link', { name: 'Alarms unknown' }).waitFor();
  await until('no node is shown as ready', async () => (await far.rows()).every((row) => row[1] === 'unknown'));
  await far.choose('Realms');
  await far.sees('The node is not responding.');
  await inspect(far, 'away');
  await far.page.locator('.brand svg').waitFor();
  isAway = false;
  await far.press('Try again');
  await far.sees(REALM);
  await far.page.close();
}, NEEDS_MASTER);

step('a page of another site can neither show the console nor use its administration', async () => {
  const site = await serve((_, answer) => answer.setHeader('Content-Type', 'text/html').end(`<iframe src="${consoleUrl}/"></iframe>`));
  const page = await browser.newPage();
  const refused = page.waitForEvent('console', { predicate: (line) => line.text().includes('frame-ancestors'), timeout: 60_000 });
  await page.goto(site);
  await refused;
  const outcome = await page.evaluate(([url, login]) => fetch(url, {
    method: 'DELETE',
    headers: { Authorization: `Basic ${btoa(login)}` },
  }).then(() => 'answered', () => 'refused'), [`http://${a['admin-http']}/realms/${REALM}/users/zoe`, `${ADMINISTRATOR}:${PASSWORD}`]);
  assert.equal(outcome, 'refused');
  assert.equal((await administer('user.get', [REALM, 'zoe'])).username, 'zoe');
});

longStep('what was made is deleted', async () => {
  const things = [
    ...isTenant ? [] : [['kafka/shop', 'There are no rules.'], ['bridges/centre', 'There are no bridges.']],
    [`realms/${REALM}/apis/shop`, 'This realm has no APIs.'],
    [`realms/${REALM}/consumers/billing`, 'This realm has no consumers.'],
  ];
  for (const [place, empty] of things) {
    await night.go(place);
    await night.change('Delete');
    await night.sees(empty);
  }
  await night.go(`realms/${REALM}/histories/${ORDERS}`);
  await night.press('Delete');
  await night.press('Delete', night.dialog);
  await night.force('Delete');
  await night.sees('com.shop.invoices_failed');
  assert.deepEqual((await night.rows()).map(([topic]) => topic), ['com.shop.invoices', 'com.shop.invoices_failed']);
});

step('an edit keeps the groups that another administrator has changed', () => keepAnothersChange(night), NEEDS_MASTER);

step('a new document replaces none, and an edit neither renames nor revives one', () => replaceNothingUnseen(night), NEEDS_MASTER);

longStep('one of three similar sources is deleted, and a grant on everything says so', () => deleteOneSource(night), NEEDS_MASTER);

longStep('the limits of a group are set and removed', () => editGroupLimits(night), NEEDS_MASTER);

longStep('an exact and a prefix rule have their own pages, and a deletion shows both', () => distinguishRulesWithOneName(night), NEEDS_MASTER);

longStep('the node decides who may log in, and what an open realm allows', () => askTheNode(night), NEEDS_MASTER);

longStep('an observer through a subgroup is offered no change and no tickets', observeThroughASubgroup, NEEDS_MASTER);

longStep('the master realm cannot be closed', () => keepTheMasterRealmOpen(night), NEEDS_MASTER);

step('a refusal offers its remedy', () => followRemedies(night, till.session));

longStep('a history of large events shows the newest, only its own, and none after it is cleared', () => browseLargeEvents(night, till.session));

longStep('a task is opened by its short id, and a late cancellation says so', () => cancelTooLate(night, till.session));

longStep('a webhook that a 410 has paused is resumed, and its last error has a time', () => resumeAGoneWebhook(night, till.session));

longStep('an anonymous session links to no user, and a trace finds it by a prefix', () => traceAnAnonymousSession(night), NEEDS_MASTER);

longStep('a login link leaves the address bar on any host', followLoginLinks, NEEDS_MASTER);

longStep('events are stored on every node', storeOnAllNodes);

longStep('a stopped node is not shown as ready, and a logout outlasts a reload', () => seeAStoppedNode(night), NEEDS_MASTER);

longStep('with a node down, partial answers say so, and missing replicas are not green', seePartialAnswers, NEEDS_MASTER);

longStep('without node c, two administrators edit one user, and delete a realm that has users', () => editTogetherWithoutANode(ADMINISTRATOR), NEEDS_MASTER);
