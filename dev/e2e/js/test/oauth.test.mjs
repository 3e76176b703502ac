// Clients of OAuth 2 get, renew and revoke tokens of an API: openid-client and simple-oauth2, which encode names and secrets as RFC 6749 has it.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import * as openid from 'openid-client';
import { ClientCredentials, ResourceOwnerPassword } from 'simple-oauth2';
import { adminUrl, httpUrl } from '../lib/daemon.mjs';

const BASE = '/accept/oauth';
const OLGA = { username: 'olga', password: 'olga & co' };
const CLIENTS = { 'web shop': 'open sesame', 'shop+app': 'a+b c: 100%!' }; // of dev/e2e/realms.json

before(async () => {
  const answer = await fetch(`${adminUrl}/api_specs`, {
    method: 'POST',
    headers: {
      'Authorization': `Basic ${btoa('root:the highest')}`,
      'Content-Type': 'application/json',
      'Starling-Realm': 'accept.login',
    },
    body: JSON.stringify({
      id: 'accept.oauth',
      realm_uri: 'accept.login',
      defaults: { security: { type: 'oauth2' } },
      versions: { 1: { base_path: BASE, paths: { '/me': { get: {
        action: { type: 'static' },
        response: { on_result: { body: '{{security.username}}' } },
      } } } } },
    }),
  });
  assert.equal(answer.status, 201, await answer.text());
});

/** What the API answers to who has a token. */
async function me(token) {
  const answer = await fetch(`${httpUrl}${BASE}/me`, { headers: { Authorization: `Bearer ${token}` } });
  return answer.ok ? answer.json() : answer.status;
}

for (const [id, secret] of Object.entries(CLIENTS)) {
  for (const [how, authentication] of [['Basic', openid.ClientSecretBasic], ['the form', openid.ClientSecretPost]]) {
    test(`openid-client logs ${id} in by ${how}`, async () => {
      const server = {
        issuer: 'accept.login', token_endpoint: `${httpUrl}${BASE}/oauth/token`, revocation_endpoint: `${httpUrl}${BASE}/oauth/revoke`,
      };
      const client = new openid.Configuration(server, id, undefined, authentication(secret));
      openid.allowInsecureRequests(client);

      assert.equal(await me((await openid.clientCredentialsGrant(client)).access_token), id);
      const first = await openid.genericGrantRequest(client, 'password', OLGA);
      const second = await openid.refreshTokenGrant(client, first.refresh_token);
      assert.equal(await me(second.access_token), 'olga');
      await openid.tokenRevocation(client, second.refresh_token);
      assert.equal(await me(second.access_token), 401);
    });
  }

  for (const authorizationMethod of ['header', 'body']) {
    for (const credentialsEncodingMode of ['strict', 'loose']) {
      test(`simple-oauth2 logs ${id} in by its ${authorizationMethod}, ${credentialsEncodingMode}`, async () => {
        const config = {
          client: { id, secret },
          auth: { tokenHost: httpUrl, tokenPath: `${BASE}/oauth/token`, revokePath: `${BASE}/oauth/revoke` },
          options: { authorizationMethod, credentialsEncodingMode },
        };

        assert.equal(await me((await new ClientCredentials(config).getToken({})).token.access_token), id);
        const first = await new ResourceOwnerPassword(config).getToken(OLGA);
        const second = await first.refresh();
        assert.equal(await me(second.token.access_token), 'olga');
        await second.revoke('refresh_token');
        assert.equal(await me(second.token.access_token), 401);
      });
    }
  }
}

test('a client with a wrong secret gets no token', async () => {
  const config = { client: { id: 'web shop', secret: 'open sesami' }, auth: { tokenHost: httpUrl, tokenPath: `${BASE}/oauth/token` } };
  await assert.rejects(new ClientCredentials(config).getToken({}), (failure) => failure.output.statusCode === 401);
});
