// Keeps the overview open until its input ends: watch.mjs URL USER PASSWORD
import { once } from 'node:events';
import { launch } from '../lib/browser.mjs';

const [url, user, password] = process.argv.slice(2);
const browser = await launch();
try {
  const page = await browser.newPage();
  await page.goto(url);
  await page.getByLabel('User').fill(user);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Log in' }).click();
  await page.getByRole('heading', { name: 'Memory' }).waitFor();
  console.log('open');
  await once(process.stdin.resume(), 'end');
} finally {
  await browser.close();
}
