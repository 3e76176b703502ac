// Unmodified Autobahn|JS and wampy recover from an expired token, renew one, send heartbeats, and
// learn when their retained events are complete. The realm and its issuer are in dev/e2e/realms.json.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { describe, test } from 'node:test';
import { Wampy } from 'wampy';
import WebSocket from 'ws';
import { realm as openRealm, webSocketUrl } from '../lib/daemon.mjs';
import { DEADLINE, Inbox, uri, within } from '../lib/wait.mjs';

globalThis.WebSocket ??= WebSocket;
const require = createRequire(import.meta.url);
const autobahn = require('autobahn');
const nacl = createRequire(require.resolve('autobahn'))('tweetnacl');
autobahn.log.warn = () => {};

const issuerKey = nacl.sign.keyPair.fromSeed(new Uint8Array(32).fill(9)).secretKey;
const base64url = (octets) => Buffer.from(octets).toString('base64url');

function token(seconds, sub = 'zoe') {
  const now = Math.floor(Date.now() / 1000);
  const signed = [
    { alg: 'EdDSA', typ: 'JWT', kid: 'nine' },
    { iss: 'https://login.accept', aud: 'starling', sub, roles: ['employee'], iat: now, exp: now + seconds },
  ].map((part) => base64url(JSON.stringify(part))).join('.');
  return `${signed}.${base64url(nacl.sign.detached(Buffer.from(signed), issuerKey))}`;
}

// Each function connects with its library's own reconnection, and returns an inbox of the sessions
// that it opens. With `fetchToken`, it logs in to the realm that trusts the issuer.
const libraries = {
  'autobahn-js'(t, fetchToken) {
    const sessions = new Inbox();
    const connection = new autobahn.Connection({
      url: webSocketUrl,
      realm: fetchToken ? 'accept.login' : openRealm,
      initial_retry_delay: 0.05,
      ...(fetchToken && { authid: 'zoe', authmethods: ['oauth2'], onchallenge: fetchToken }),
    });
    connection.onopen = (session, details) => sessions.put({
      details,
      call: (procedure, ...args) => session.call(procedure, args).then(
        (result) => result?.kwargs ?? {},
        (error) => Promise.reject(new Error(error.error))),
      retain: (topic, value) => session.publish(topic, [value], {}, { retain: true, acknowledge: true, exclude_me: false }),
      subscribe: (prefix, handler) => session.subscribe(
        prefix, handler, { match: 'prefix', get_retained: true, x_retained_end: true }),
    });
    connection.open();
    t.after(() => connection.close());
    return sessions;
  },

  wampy(t, fetchToken) {
    const sessions = new Inbox();
    const opened = (details) => sessions.put({
      details,
      call: (procedure, ...args) => wampy.call(procedure, args.length > 0 ? args : undefined).then(
        (result) => result.argsDict ?? {},
        (error) => Promise.reject(new Error(error.errorUri))),
      subscribe: (prefix, handler) => wampy.subscribe(
        prefix, ({ argsList, argsDict }) => handler(argsList, argsDict),
        { match: 'prefix', get_retained: true, _retained_end: true }),
    });
    const wampy = new Wampy(webSocketUrl, {
      ws: WebSocket,
      realm: fetchToken ? 'accept.login' : openRealm,
      reconnectInterval: 50,
      onReconnectSuccess: opened,
      ...(fetchToken && { authid: 'zoe', authmethods: ['oauth2'], onChallenge: fetchToken }),
    });
    wampy.connect().then(opened);
    t.after(() => wampy.disconnect());
    return sessions;
  },
};

for (const [name, connect] of Object.entries(libraries)) {
  describe(`${name} in a web application`, { concurrency: true }, () => {
    const check = (title, body) => test(`${title} [${name}/ws/json]`, { timeout: 3 * DEADLINE }, body);

    check('reconnects with a fresh token when its token expires', async (t) => {
      const lifetimes = [10, 300]; // The first one must outlast a slow login.
      const [first, second] = await connect(t, () => token(lifetimes.shift() ?? 300)).take(2);

      assert.ok(first.details.x_expires_in <= 10_000);
      assert.ok(second.details.x_expires_in > 10_000);
      await second.call('starling.session.ping');
    });

    check('renews its token, but only for the same user', async (t) => {
      const sessions = connect(t, () => token(300));
      const [session] = await sessions.take(1);

      const renewed = await session.call('starling.session.renew', token(3600));
      assert.equal(renewed.authrole, 'staff');
      assert.ok(renewed.expires_in > 300_000);
      await assert.rejects(
        session.call('starling.session.renew', token(3600, 'mallory')), /wamp.error.authentication_denied/);
      await session.call('starling.session.ping');
      assert.equal(sessions.items.length, 1);
    });

    check('learns when all retained events have arrived', async (t) => {
      const prefix = uri('state');
      const [publisher] = await libraries['autobahn-js'](t).take(1);
      await within(DEADLINE, publisher.retain(`${prefix}.door`, 'open'), 'PUBLISHED');
      const [subscriber] = await connect(t).take(1);
      const events = new Inbox();

      await subscriber.subscribe(prefix, (args, kwargs) => events.put(kwargs?.retained_end ? kwargs : args));

      assert.deepEqual(await events.take(2), [['open'], { retained_end: true, count: 1, omitted: 0 }]);
    });
  });
}
