// An administrator repairs the failed rows of a PostgreSQL outbox.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { ADMINISTRATOR, bootstrapToken } from './cluster.mjs';
import { inspect } from './pages.mjs';
import { person, step } from './steps.mjs';

const sql = (statement) => execFileSync(process.env.PSQL, ['-XAtqc', statement, process.env.DATABASE_URL], { encoding: 'utf8' });

step('failed rows are found from their alarm, and retried', async () => {
  sql("INSERT INTO repairs (topic) VALUES ('com first'), ('com second'), ('<b>com third')");
  const night = await person();
  await night.logIn('bootstrap', { password: bootstrapToken() });
  await night.sees('Become the administrator');
  await night.becomeAdministrator(ADMINISTRATOR);

  await night.go('alarms');
  await night.sees('has set rows aside');
  await night.follow('repairs');
  await night.sees('3 failed rows');
  await night.sees('not a valid topic for publishing: com second');
  await inspect(night, 'outbox');

  sql("UPDATE repairs SET topic = 'com.corrected'");
  await night.press('Retry', night.main.getByRole('row').nth(2));
  await night.apply('Retry');
  await night.sees('2 failed rows');
  assert.equal(sql('SELECT id FROM repairs WHERE error IS NOT NULL ORDER BY id'), '1\n3\n');

  await night.change('Retry all');
  await night.main.getByRole('heading', { name: 'Failed rows' }).waitFor({ state: 'detached' });
  await night.main.locator('dt:text-is("Published") + dd > :text-is("3")').waitFor();
});
