// Three nodes, and the clients of a shop on them.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import WebSocket from 'ws';
import { within } from '../lib/wait.mjs';

globalThis.WebSocket ??= WebSocket;
const autobahn = createRequire(import.meta.url)('autobahn');

autobahn.log.warn = () => {}; // It tells of each connection that ends.

const cluster = JSON.parse(process.env.STARLING_E2E_CLUSTER);

export const [a, b, c] = cluster.nodes;
export const consoleUrl = `http://${a['admin-http']}/console`;
export const bootstrapToken = () => readFileSync(cluster.token, 'utf8').trim();

export const killNodeC = () => process.kill(cluster.pids[2], 'SIGKILL');

/** An address where nobody answers. */
export const silent = cluster.silent;

/** Each file about one subject has its own realm, because the files share the nodes. */
export const REALM = cluster.realm ?? 'com.shop';

/** Set if the realm inherits its groups, their grants and its sources. */
const PROTOTYPE = cluster.prototype;

/** Whether the realm's own administrator makes the tour. */
export const isTenant = Boolean(cluster.tenant);

export const MASTER = 'starling.master';
export const ADMINISTRATOR = 'night';
export const PASSWORD = 'calm and dark';

/** It would run, or show a picture, if a page took it for markup. */
export const MARKUP = '<img src=x onerror=alert(1)><b>bold';
export const LONG = `com.shop.${'warehouse_of_the_northern_region'.repeat(5)}.restocked`;

/** Calls a procedure of administration without the console. */
export async function administer(procedure, args = [], node = a, kwargs = {}, login = `${ADMINISTRATOR}:${PASSWORD}`) {
  const response = await fetch(`http://${node['admin-http']}/services/call`, {
    method: 'POST',
    headers: { Authorization: `Basic ${btoa(login)}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ procedure: `starling.${procedure}`, args, kwargs }),
  });
  const body = await response.json();
  if (!response.ok) {
    throw new Error(`${procedure}: ${body.message}`);
  }
  return body.args[0];
}

/** Asks again until there is an answer, and returns it: what one node knows, the others know a moment later. */
export async function until(what, condition) {
  const deadline = Date.now() + 60_000;
  let last;
  while (Date.now() < deadline) {
    const answer = await condition().catch((failure) => void (last = failure));
    if (answer) {
      return answer;
    }
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(`not within a minute: ${what}`, { cause: last });
}

/** Waits until all nodes have the administrative changes of node a, like `await_converged` in dev/harness. */
export function awaitConverged() {
  return until('all nodes have all changes', async () => {
    const { nodes } = await administer('cluster.status');
    return nodes.filter(({ self, behind }) => self || behind === 0).length === cluster.nodes.length;
  });
}

const connections = [];

/** Joins the shop; `closed` has why the connection ended. */
export async function join(node, authid, password = PASSWORD) {
  await until(`${authid} is known`, () => administer('user.get', [REALM, authid], node));
  const connection = new autobahn.Connection({
    url: `ws://${node.http}/ws`,
    realm: REALM,
    max_retries: 0,
    on_user_error: () => {}, // Callees fail on purpose.
    authid,
    authmethods: ['ticket'],
    onchallenge: () => password,
  });
  connections.push(connection);
  const closed = new Promise((resolve) => {
    connection.onclose = (reason, details) => resolve(details);
  });
  const opened = new Promise((resolve) => {
    connection.onopen = resolve;
  });
  connection.open();
  return {
    closed,
    session: await within(60_000, Promise.race([opened, closed.then(() => undefined)]), 'session'),
    leave: () => connection.close(),
  };
}

export const wampError = (uri, message) => new autobahn.Error(uri, [message]);

export function leaveAll() {
  connections.filter((connection) => connection.isOpen).forEach((connection) => connection.close());
}

/** Creates the administrator if there is none, and the realm, with people who administer, observe and use it. */
export async function found() {
  const user = (username, ...groups) => ({ username, password: PASSWORD, groups });
  const grant = (role, uri, ...permissions) => ({ roles: [role], uri, match: 'prefix', permissions });
  await administer('user.get', [MASTER, ADMINISTRATOR])
    .catch(() => administer('user.add', [MASTER, user(ADMINISTRATOR, 'administrators')], a, {}, `bootstrap:${bootstrapToken()}`));
  await awaitConverged();
  const rules = {
    authmethods: ['ticket', 'password'],
    groups: [{ name: 'services' }, { name: LONG }],
    sources: ['ticket', 'password'].map((authmethod) => ({ usernames: 'all', authmethod, cidr: '127.0.0.0/8' })),
    grants: [
      grant('services', 'com.shop.', 'wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe'),
      grant(LONG, LONG, 'wamp.call'),
    ],
  };
  if (PROTOTYPE) {
    await administer('realm.create', [{ uri: PROTOTYPE, is_prototype: true, ...rules }]);
  }
  const own = PROTOTYPE ? { prototype_uri: PROTOTYPE, grants: [] } : rules;
  await administer('realm.create', [{
    uri: REALM,
    description: MARKUP,
    ...own,
    users: [
      ...['orders', 'web', 'till'].map((name) => user(name, 'services')),
      { ...user(MARKUP, 'services', LONG), meta: { [MARKUP]: MARKUP } },
      user('olga'),
      user('otto'),
    ],
    grants: [
      ...own.grants,
      grant('olga', 'starling.', 'wamp.call'),
      // A tenant's administrator can create a consumer only with the permissions that it uses.
      ...isTenant ? [grant('olga', '', 'wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe')] : [],
      grant('otto', 'starling.session.list', 'wamp.call'),
    ],
  }]);
  await administer('user.get', [MASTER, 'nina']).catch(() => administer('user.add', [MASTER, user('nina', 'observers')]));
  await awaitConverged();
}
