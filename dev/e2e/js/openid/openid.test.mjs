// Browser logins on two nodes. A login starts at node a, and its callback reaches node b. The tests run in order.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { after, test } from 'node:test';
import { launch } from '../lib/browser.mjs';
import { closeServers, servePage, startProvider } from './servers.mjs';

const REALM = 'com.shop';
const MASTER = 'starling.master';
const PASSWORD = 'calm and dark';
const { nodes, token } = JSON.parse(process.env.STARLING_E2E_CLUSTER);
const [a, b] = nodes;

/** Cookies ignore ports, so `localhost` stands for the name of a load balancer. */
const urlOf = (node, listener = 'http') => `http://${node[listener].replace('127.0.0.1', 'localhost')}`;
const pathOf = (node, step) => `${urlOf(node)}/openid/${REALM}/company/${step}`;
const consoleUrl = `${urlOf(a, 'admin-http')}/console/`;

async function administer(procedure, args = [], { node = a, login = `root:${PASSWORD}` } = {}) {
  const response = await fetch(`http://${node['admin-http']}/services/call`, {
    method: 'POST',
    headers: { Authorization: `Basic ${btoa(login)}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ procedure: `starling.${procedure}`, args }),
  });
  const body = await response.json();
  assert.ok(response.ok, `${procedure}: ${body.message}`);
  return body.args[0];
}

async function until(what, condition) {
  const deadline = Date.now() + 90_000;
  while (!(await condition())) {
    assert.ok(Date.now() < deadline, `timed out: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

const converged = (node = a) => until('both nodes have all changes', async () => {
  const status = await administer('cluster.status', [], { node });
  return status.nodes.filter(({ self, behind }) => self || behind === 0).length === nodes.length;
});

/** Node's `fetch` would be taken for a script. */
async function statusOfLink(url) {
  const [response] = await once(get(url.replace('localhost', '127.0.0.1')), 'response');
  return response.resume().statusCode;
}

const [app, foreign] = [await servePage(), await servePage()];
/** The second page is on another host than the callback, so it never gets the cookie. */
const gatewayPages = [`${urlOf(a)}/api/page`, `http://${a.http}/api/page`];
const documents = {
  [REALM]: { client_id: 'shop', redirect_uri: pathOf(b, 'callback'), return_urls: [`${app}/`, ...gatewayPages], role_mapping: { employee: 'staff' } },
  [MASTER]: {
    client_id: 'console',
    redirect_uri: `${urlOf(a, 'admin-http')}/openid/${MASTER}/company/callback`,
    return_urls: [consoleUrl],
    role_mapping: { operations: 'administrators', support: 'observers' },
  },
};
const provider = await startProvider(Object.entries(documents).map(([realm, document]) => ({
  client_id: document.client_id,
  client_secret: process.env.CLIENT_SECRET,
  redirect_uris: [document.redirect_uri],
  post_logout_redirect_uris: document.return_urls,
  backchannel_logout_uri: `http://${a.http}/openid/${realm}/company/backchannel-logout`,
  backchannel_logout_session_required: true,
})));
const browser = await launch();
const context = await browser.newContext();
after(async () => {
  await browser.close();
  closeServers();
});

async function open(url, within = context) {
  const page = await within.newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(url);
  return page;
}

async function signIn(page, user) {
  await page.locator('input[name=user]').fill(user);
  await page.getByRole('button', { name: 'Sign in' }).click();
}

async function logIn() {
  const page = await open(`${pathOf(a, 'login')}?return_to=/orders`);
  await signIn(page, 'ann');
  await page.waitForURL(`${app}/orders`);
  await converged(b);
  return page;
}

/** Connects a page to the first of some nodes that is up, and returns its role or the router's refusal. */
async function connect(page, ...to) {
  await page.waitForFunction(() => globalThis.wamp);
  return page.evaluate(async ([url, realm]) => {
    const { connect, cookie } = globalThis.wamp;
    try {
      globalThis.client = await connect({ url, realm, login: cookie() });
      return (await globalThis.client.call('starling.session.self')).authrole;
    } catch (refusal) {
      return refusal.uri ?? String(refusal);
    }
  }, [to.map((node) => `${urlOf(node).replace('http', 'ws')}/ws`), REALM]);
}

const sessionId = (page) => page.evaluate(async () => (await globalThis.client.call('starling.session.self')).session);
const loggedOut = (page) => page.waitForFunction(() => globalThis.client.state.status === 'failed');

/** Returns the status and the body, or 0 if the browser hides the response. */
const request = (page, url, body) => page.evaluate(async ([url, body]) => {
  const post = body && { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(url, { credentials: 'include', ...post }).catch(() => undefined);
  return [response?.status ?? 0, await response?.text()];
}, [url, body]);

/** Uses every other way in, and returns what each one answered. */
async function otherEntries(page) {
  const [, opened] = await request(page, `${urlOf(a)}/wamp/longpoll/open`, { protocols: ['wamp.2.json'] });
  const transport = `${urlOf(a)}/wamp/longpoll/${JSON.parse(opened).transport}`;
  await request(page, `${transport}/send`, [1, REALM, { roles: { caller: {} }, authmethods: ['cookie'] }]);
  const [, welcome] = await request(page, `${transport}/receive`, {});
  await request(page, `${transport}/close`, {});
  return {
    longPoll: JSON.parse(welcome)[0] === 2,
    gateway: (await request(page, `${urlOf(b)}/api/me`))[0],
    graphql: (await request(page, `${urlOf(a)}/graphql/${REALM}`, { query: '{ me { authrole } }' }))[0],
    graphqlSocket: await page.evaluate((url) => new Promise((resolve) => {
      const socket = new globalThis.WebSocket(url, 'graphql-transport-ws');
      socket.onopen = () => socket.send('{"type": "connection_init"}');
      socket.onmessage = ({ data }) => {
        resolve(JSON.parse(data).type === 'connection_ack');
        socket.close();
      };
      socket.onclose = () => resolve(false);
    }), `${urlOf(b).replace('http', 'ws')}/graphql/${REALM}`),
  };
}

async function refreshesPass(count) {
  const target = provider.refreshes + count;
  await until(`${count} refreshes`, () => provider.refreshes >= target);
}

let first, second;
let hasFailed = false;

/** Each step builds on the one before, so a failure skips the rest instead of letting them time out. */
function step(name, body) {
  test(name, async (running) => {
    if (hasFailed) {
      running.skip('an earlier step has failed');
      return;
    }
    hasFailed = true;
    await body();
    hasFailed = false;
  });
}

step('an administrator adds the providers', async () => {
  const login = `bootstrap:${readFileSync(token, 'utf8').trim()}`;
  await administer('user.add', [MASTER, { username: 'root', password: PASSWORD, groups: ['administrators'] }], { login });
  await converged();
  const source = { usernames: 'all', authmethod: 'cookie' };
  await administer('realm.update', [MASTER, { authmethods: ['password', 'ticket', 'cookie'] }]);
  await administer('source.add', [MASTER, source]);
  await administer('realm.create', [{
    uri: REALM,
    authmethods: ['cookie'],
    groups: [{ name: 'staff' }],
    sources: [source],
    grants: [
      { roles: ['staff'], uri: 'com.shop.', match: 'prefix', permissions: ['wamp.call', 'wamp.register'] },
      { roles: ['staff'], uri: 'starling.session.self', permissions: ['wamp.call'] },
    ],
  }]);
  for (const [realm, document] of Object.entries(documents)) {
    const common = { name: 'company', issuer: provider.issuer, client_secret: { secret: 'login' }, groups_claim: 'roles' };
    await administer('openid.load', [realm, { ...common, ...document }]);
  }
  const me = { get: { action: { type: 'wamp_call', procedure: 'starling.session.self' }, response: { on_result: { body: 'ok' } } } };
  const page = { get: { action: { type: 'static' }, response: { on_result: { body: 'a protected page' } } } };
  await administer('api.load', [{
    id: 'shop',
    realm_uri: REALM,
    defaults: { timeout: 60_000, security: { type: 'oidc', provider: 'company' } },
    versions: { 1: { base_path: '/api', paths: { '/me': me, '/page': page } } },
  }]);
  await administer('graphql.load', [REALM, `type Query { me: Me @call(procedure: "starling.session.self") } type Me { authrole: String }`]);
  await converged();
  for (const node of nodes) {
    await until(`node ${node.name} serves logins`, async () => (await statusOfLink(pathOf(node, 'login'))) === 303);
  }
});

step('a user logs in, reloads, and calls between two tabs on two nodes', async () => {
  first = await logIn();
  assert.equal(await connect(first, a), 'staff');
  await first.reload();
  second = await open(app);
  assert.equal(await connect(first, a), 'staff');
  assert.equal(await connect(second, b), 'staff');

  await first.evaluate(async () => void (await globalThis.client.register('com.shop.double', ({ args: [number] }) => 2 * number)));
  await until('the call arrives', async () => (await second.evaluate(() => globalThis.client.call('com.shop.double', [21]).catch(() => 0))) === 42);
  assert.equal(await first.evaluate(() => globalThis.document.cookie), '');
});

step('an outdated callback shows a page that leads back to the application', async () => {
  const page = await open(pathOf(b, 'callback?code=used&state=outdated'));
  await page.getByText('this login has expired').waitFor();
  await page.getByRole('link', { name: 'Return to the application' }).click();
  await page.waitForURL(`${app}/`);
  await page.close();
});

step('the cookie logs in long-poll, the gateway and GraphQL', async () => {
  assert.deepEqual(await otherEntries(first), { longPoll: true, gateway: 200, graphql: 200, graphqlSocket: true });
});

step('a page of another origin can neither connect nor call, although the browser sends the cookie', async () => {
  const page = await open(foreign);
  assert.equal(await connect(page, a), 'wamp.error.authentication_denied');
  assert.deepEqual(await otherEntries(page), { longPoll: false, gateway: 401, graphql: 401, graphqlSocket: false });
  await page.close();
});

step('sessions outlive the access token, and no refresh token is used twice', async () => {
  const before = [await sessionId(first), await sessionId(second)];
  await refreshesPass(2);
  assert.deepEqual([await sessionId(first), await sessionId(second)], before);
  assert.equal(provider.refusals, 0);
});

step('a logout closes the sessions on both nodes, and ends the login at the provider', async () => {
  const answer = await first.evaluate(async (url) => (await fetch(url, { method: 'POST', credentials: 'include' })).json(), pathOf(a, 'logout'));
  await Promise.all([loggedOut(first), loggedOut(second)]);
  await first.goto(answer.location);
  await first.getByRole('button', { name: 'Sign out' }).click();
  await first.waitForURL(`${app}/`);
});

step('a logout at the provider closes the sessions on both nodes', async () => {
  first = await logIn();
  assert.deepEqual([await connect(first, a), await connect(second, b)], ['staff', 'staff']);
  const before = provider.logouts;
  const page = await open(`${provider.issuer}/session/end`);
  await page.getByRole('button', { name: 'Sign out' }).click();
  await Promise.all([loggedOut(first), loggedOut(second)]);
  await until('the back channel is used', () => provider.logouts > before);
});

step('the console admits administrators and observers, and the audit log names them', async () => {
  const change = (page, name) => page.evaluate(async (args) => (await fetch('../services/call', {
    method: 'POST',
    headers: { Authorization: 'Cookie', 'Content-Type': 'application/json' },
    body: JSON.stringify({ procedure: 'starling.group.add', args }),
  })).status, [REALM, { name }]);

  for (const [user, status] of [['sam', 403], ['ann', 200]]) {
    const page = await open(`${consoleUrl}#/realms`, await browser.newContext());
    await page.getByRole('link', { name: 'Log in with company' }).click();
    await signIn(page, user);
    await page.getByText(`${user} at work`).waitFor();
    await page.reload();
    await page.getByRole('link', { name: REALM }).first().waitFor();
    assert.equal(await change(page, user), status);
    if (status === 200) {
      await page.goto(`${consoleUrl}#/audit`);
      await page.getByRole('cell', { name: 'ann at work' }).first().waitFor();
    }
    await page.getByRole('button', { name: 'Log out' }).click();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Password').waitFor();
    assert.equal(await change(page, 'late'), 401);
    await page.context().close();
  }
});

step('a gateway page sends the browser to the provider, but only once', async () => {
  const page = await open(gatewayPages[0], await browser.newContext());
  await signIn(page, 'ann');
  await page.getByText('a protected page').waitFor();

  await page.goto(gatewayPages[1]);
  await page.getByText('login_not_accepted').waitFor();
  await page.context().close();
});

step('a login survives an outage of the provider, and the loss of the node that refreshes it', async () => {
  first = await logIn();
  const [{ node: owner }] = await administer('openid.status', [REALM]);
  const [lost, survivor] = owner === a.name ? [a, b] : [b, a];
  assert.equal(await connect(first, lost, survivor), 'staff');

  // Once a refresh has failed, the newest refresh token is stored, and the kill cannot lose it.
  provider.isDown = true;
  await until('a refresh fails', () => provider.requestsWhileDown > 0);
  await converged(lost);
  process.kill(lost.pid, 'SIGKILL');
  provider.isDown = false;

  await refreshesPass(2);
  assert.ok(await sessionId(first));
  assert.equal((await request(first, pathOf(survivor, 'verify')))[0], 200);
});
