// Administers a node with a generated client. Started by dev/scripts/generated-client.
import createClient from 'openapi-fetch';
import type { paths } from './admin.mjs';

declare const process: { argv: string[] };

function expect<T>(what: string, actual: T, expected: T): void {
  if (actual !== expected) throw new Error(`${what}: expected ${expected}, found ${actual}`);
  console.log(`${what}: ${actual}`);
}

const [baseUrl, token] = process.argv.slice(2);
const admin = createClient<paths>({ baseUrl, headers: { Authorization: `Basic ${btoa(`bootstrap:${token}`)}` } });
const path = { realm: 'com.shop' };

const realm = await admin.POST('/realms', { body: { uri: path.realm, authmethods: ['wampcra'] } });
expect('realm', realm.data?.uri, 'com.shop');

const user = await admin.POST('/realms/{realm}/users', { params: { path }, body: { username: 'ada', password: 'open sesame' } });
expect('user has a password', user.data?.has_password, true);

const grant = await admin.POST('/realms/{realm}/grants', {
  params: { path },
  body: { roles: ['ada'], permissions: ['wamp.call'], uri: 'com.shop.', match: 'prefix' },
});
expect('status of the grant', grant.response.status, 204);

const rights = await admin.GET('/realms/{realm}/users/{name}/rights', {
  params: { path: { ...path, name: 'ada' }, query: { permission: 'wamp.call', uri: 'com.shop.order' } },
});
expect('user can call', rights.data?.allowed, true);

// @ts-expect-error A user needs a name.
const refused = await admin.POST('/realms/{realm}/users', { params: { path }, body: { password: 'open sesame' } });
expect('user without a name', refused.error?.code, 'invalid_argument');
