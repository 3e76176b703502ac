// Uses a web application in Chromium, directly and then through the gateway whose origin is the argument.
// It prints the addresses that the recipe needs, and waits for a line that says that the recipe is loaded.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { launch } from '../lib/browser.mjs';
import { closeServers, listen, startProvider } from './servers.mjs';
import { startApplication } from './web-application.mjs';

const gateway = process.argv[2];
const emptyPage = async () => `http://localhost:${await listen((_, response) => response.end())}`;
const [friend, stranger] = [await emptyPage(), await emptyPage()];
const application = await startApplication(friend);
const provider = await startProvider([
  { client_id: 'office', token_endpoint_auth_method: 'none', redirect_uris: [`${gateway}/openid/office/company/callback`] },
]);
console.log(JSON.stringify({ ':8001': `:${application.port}`, 'https://login.example.com': provider.issuer, 'https://reports.example.com': friend }));
await once(process.stdin, 'data');

/** Returns what a script learns of a response. */
const fetched = (page, url, options) => page.evaluate(async ([url, options]) => {
  const response = await fetch(url, { credentials: 'include', ...options }).catch(() => undefined);
  const headers = ['content-type', 'content-range', 'cache-control', 'etag'].map((name) => response?.headers.get(name));
  return response ? { status: response.status, headers, body: await response.text() } : 'blocked';
}, [url, options]);

/** Returns what the user and the application see. */
async function visit(browser, origin, logIn) {
  const page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  const shown = async () => [page.url().replace(origin, ''), await page.locator('body').innerText()];
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{"year":2026}' };
  const seen = {};

  await page.goto(`${origin}/app/`);
  await logIn(page);
  await page.waitForURL(`${origin}/app/`);
  seen.home = await shown();

  await page.getByRole('link').click();
  await page.waitForURL('**/orders?*');
  seen.link = await shown();

  await page.goto(`${origin}/app/`);
  await page.locator('input').fill('thé & milk');
  await page.getByRole('button').click();
  await page.waitForURL('**/orders');
  seen.form = await shown();

  seen.file = await fetched(page, 'file');
  seen.cachedFile = await fetched(page, 'file');
  seen.range = await fetched(page, 'file', { headers: { Range: 'bytes=2-4' }, cache: 'no-store' });
  seen.missing = [(await page.goto(`${origin}/app/items/7`)).status(), await shown()];

  await page.goto(friend);
  seen.friendAtApi = await fetched(page, `${origin}/app/api/report`, post);
  seen.friendAtPage = await fetched(page, `${origin}/app/orders`);
  await page.goto(stranger);
  seen.strangerAtApi = await fetched(page, `${origin}/app/api/report`, post);
  return { ...seen, requests: application.requests.splice(0) };
}

const browser = await launch();
try {
  const direct = await visit(browser, `http://localhost:${application.port}`, () => {});
  assert.deepEqual(direct.form, ['/app/orders', '/app/orders ordered=th%C3%A9%20%26%20milk']);
  assert.ok(direct.requests.includes('GET /app/file 304'), 'the browser revalidates');
  assert.deepEqual(
    [direct.range.body, direct.missing[0], direct.friendAtApi.status, direct.friendAtPage, direct.strangerAtApi],
    ['234', 404, 201, 'blocked', 'blocked']);

  const forwarded = await visit(browser, gateway, async (page) => {
    await page.locator('input[name=user]').fill('ann');
    await page.getByRole('button', { name: 'Sign in' }).click();
  });
  assert.deepEqual(forwarded, direct);
  assert.match([...application.users].filter(Boolean).join(), /^ann@[^,]+$/);
} finally {
  await browser.close();
  closeServers();
}
