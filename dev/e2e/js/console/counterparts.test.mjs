// The pages of integrations, while their counterparts work, fail and recover. The test that starts this file runs the counterparts.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after } from 'node:test';
import { closeServers, startProvider } from '../openid/servers.mjs';
import { a, administer, ADMINISTRATOR, bootstrapToken, until } from './cluster.mjs';
import { inspect } from './pages.mjs';
import { browser, person, step } from './steps.mjs';

const REALM = 'shop';
const TOPIC = 'com.shop.sold';
const OPENID = `http://${a.http}/openid/web/company`;
const HOME = 'http://127.0.0.1/home';

/** Each integration's list, and the name of its document. */
const PAGES = {
  kafka: ['kafka', 'orders'],
  rabbitmq: ['documents/rabbitmq', 'orders'],
  postgres: ['documents/postgres', 'orders'],
  bridge: ['bridges', 'centre'],
  openid: ['realms/web/documents/openid', 'company'],
};

const provider = await startProvider([{ client_id: 'web', client_secret: process.env.CLIENT_SECRET, redirect_uris: [`${OPENID}/callback`] }]);
let night;

after(closeServers);

async function request(action) {
  console.log(`counterparts: ${action}`);
  await once(process.stdin.resume(), 'data');
  process.stdin.pause();
}

/** Follows a login's redirects. A provider that is to fail does so before the node redeems the code. */
async function logInAtProvider(fails) {
  const context = await browser.newContext();
  provider.isDown = false;
  for (let url = `${OPENID}/login`; url !== HOME;) {
    provider.isDown = fails && url.includes('/callback');
    const { location } = (await context.request.get(url.includes('/interaction/') ? `${url}?user=ann` : url, { maxRedirects: 0 })).headers();
    if (provider.isDown) break;
    url = new URL(location, url).href;
  }
  await context.close();
}

async function checkAll(phase, isFailing) {
  await administer('try.publish', [REALM, TOPIC], a, { args: [phase] });
  await logInAtProvider(isFailing);
  for (const [kind, [list, name]] of Object.entries(PAGES)) {
    const expectState = async () => {
      // The node does not probe an OpenID provider, so it has no evidence that one works.
      const healthy = kind === 'openid' ? '.tag:text-is("loaded")' : '.tag.good';
      await night.main.locator(isFailing ? '.tag.bad' : healthy).first().waitFor({ timeout: 120_000 });
      await until(`${kind} shows one state`, async () => !await night.main.locator(isFailing ? '.good' : '.bad, .warning').count());
    };
    await night.go(`${list}/${name}`);
    await expectState();
    assert.equal(await night.main.locator('.note').count(), isFailing ? 1 : 0, `${kind} names its problem once`);
    await inspect(night, `${kind}-${phase}`);
    await night.go(list);
    await expectState();
    await inspect(night, `${kind}-list-${phase}`);
  }
}

step('working integrations show no problem', async () => {
  night = await person();
  await night.logIn('bootstrap', { password: bootstrapToken() });
  await night.sees('Become the administrator');
  await night.becomeAdministrator(ADMINISTRATOR);
  await night.menu.waitFor();
  await administer('kafka.load', [{ id: 'orders', subscriptions: [{ match: { realm: REALM, topic: TOPIC }, action: { topic: 'orders' } }] }]);
  await administer('rabbitmq.load', [{ name: 'orders', realm: REALM, in: [{ queue: 'prices', topic: 'com.shop.price', declare: {} }] }]);
  await administer('postgres.load', [{ name: 'orders', realm: REALM, table: 'orders' }]);
  await administer('bridge.load', [{ name: 'centre', urls: [process.env.CENTRE_URL], realms: [{ uri: REALM, topics: [{ uri: TOPIC }] }] }]);
  await administer('realm.create', [{ uri: 'web', authmethods: ['cookie'], groups: [{ name: 'staff' }], sources: [{ usernames: 'all', authmethod: 'cookie' }] }]);
  await administer('openid.load', ['web', {
    name: 'company', issuer: provider.issuer, client_id: 'web', client_secret: { secret: 'login' },
    redirect_uri: `${OPENID}/callback`, return_urls: [HOME], default_groups: ['staff'],
  }]);
  await checkAll('working', false);
});

step('failing integrations are red, and say why', async () => {
  await request('stop');
  await checkAll('failing', true);
});

step('recovered integrations show no problem, and their past alarms name them', async () => {
  await request('start');
  await checkAll('recovered', false);
  await night.choose('Alarms');
  await night.main.getByRole('table').getByRole('link').first().waitFor();
  await inspect(night, 'past-alarms');
});
