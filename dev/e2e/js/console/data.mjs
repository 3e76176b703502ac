// Steps in which the administrator reads and sends messages.
import assert from 'node:assert/strict';
import { Inbox } from '../lib/wait.mjs';
import { administer, ADMINISTRATOR, b, c, isTenant, join, MARKUP, REALM, until, wampError } from './cluster.mjs';
import { inspect } from './pages.mjs';

const INVOICES = 'com.shop.invoices';
const FAILED = 'com.shop.invoices_failed';

/** A double would round it. */
const BIG = '9007199254740993';

export async function repairDeadLetters(night, publisher) {
  const booked = new Inbox();
  let isBroken = true;
  const { session: worker, leave } = await join(c, 'orders');
  await worker.register('com.shop.book', ([invoice]) => {
    if (isBroken) {
      throw wampError('com.shop.error.no_account', `no account for ${invoice.customer}`);
    }
    booked.put(invoice.customer);
  });
  for (const uri of [INVOICES, FAILED]) {
    await administer('history.set', [REALM, { uri, durable: true }]);
    await until('b has the history', () => administer('history.get', [REALM, uri, 'exact'], b));
  }
  await administer('consumer.create', [REALM, { name: 'books', topic: INVOICES, procedure: 'com.shop.book', attempts: 1, dead_letter: FAILED, start: 'earliest' }]);
  for (const invoice of [{ customer: 'ada', note: MARKUP }, { customer: 'bob', lines: 'x'.repeat(5000), last: 'the end' }]) {
    await until('the history takes an event', () => publisher.publish(INVOICES, [invoice], {}, { acknowledge: true }));
  }

  await night.choose(isTenant ? 'Dead letters' : 'Alarms');
  if (!isTenant) {
    await night.follow('Dead letters');
  }
  await night.follow('books');
  await night.sees('no account for', night.problem);
  await inspect(night, 'consumer-failed');
  await night.follow('Review and replay');
  await night.sees('no account for bob');
  await night.sees('"the end"', await night.expand('no account for bob'));
  await night.fill({ 'Filter this page': 'ADA' });
  await night.sees(`"${MARKUP}"`, await night.expand('no account for ada'));
  await inspect(night, 'dead-letters');
  isBroken = false;
  await night.change('Replay');
  assert.deepEqual(await booked.take(1, 60_000), ['ada']);
  await night.sees('1 dead letter replayed.');
  await night.fill({ 'Filter this page': '' });
  await night.main.getByText('no account for ada').waitFor({ state: 'detached' });
  await night.change('Discard all', {}, 'Discard');
  await night.sees('1 dead letter discarded.');
  await night.sees('caught up');

  await night.go(`realms/${REALM}/histories/${INVOICES}`);
  await night.sees('2 events, newest first');
  assert.match((await night.rows())[0].join(), /bob/);
  await night.press('Oldest');
  await night.sees('2 events, oldest first');
  await night.sees('"ada"', await night.expand('ada'));
  await inspect(night, 'stored-events');
  await administer('consumer.delete', [REALM, 'books']);
  leave();
}

export async function tryAsUser(night) {
  const { session: service, leave } = await join(c, 'orders');
  const description = {
    description: 'Returns the price of an item.',
    arguments: {
      type: 'object',
      properties: { item: { type: 'string' }, count: { type: 'integer' }, speed: { enum: ['slow', 'fast'] } },
      required: ['item'],
    },
    positional: ['item'],
  };
  const quoted = new Inbox();
  await service.register('com.shop.quote', (args, kwargs) => {
    quoted.put([args, kwargs]);
    return { total: 36 };
  }, { x_description: description });
  await until('a knows the schema', async () => (await administer('registration.describe', [REALM, 'com.shop.quote'])).arguments);

  await night.choose('Try it');
  await night.fill({ 'As user': 'otto', Procedure: 'com.shop.quote', item: '42', count: '3', speed: 'fast' });
  await night.press('Send the call');
  await night.sees('wamp.error.not_authorized');
  await night.fill({ 'As user': 'till' });
  await night.press('Send the call');
  await night.sees('"total": 36');
  assert.deepEqual(await quoted.take(1, 60_000), [[['42'], { count: 3, speed: 'fast' }]]);

  await night.fill({ 'Topic or pattern': 'com.shop.stock.', Match: 'prefix' });
  await night.press('Subscribe');
  await night.sees(/^live$/);
  await inspect(night, 'try');
  await night.press('Publish');
  await night.fill({ Topic: 'com.shop.stock.tea', Arguments: '[1, 2' });
  await night.press('Send the event');
  await night.sees('Arguments: expected a JSON list.');
  await night.fill({ Arguments: `[${BIG}]` });
  await night.main.getByLabel('Retain the event').check();
  await night.press('Send the event');
  await night.sees(`[${BIG}]`, night.main.getByRole('region', { name: 'Receive' }));

  await night.choose('Retained events');
  await night.sees(BIG, await night.expand('com.shop.stock.tea'));
  await inspect(night, 'retained');
  leave();
}

export async function findTriesInTheAuditLog(night) {
  await night.choose('Audit log');
  await night.fill({ 'Search entries': 'try.call' });
  await until('both calls are listed', async () => (await night.rows()).length === 2);
  assert.deepEqual((await night.rows()).map((row) => row.slice(2, 5)), [
    [ADMINISTRATOR, 'try.call', 'com.shop.quote as till'],
    [ADMINISTRATOR, 'try.call wamp.error.not_authorized', 'com.shop.quote as otto'],
  ]);
  await night.expand('as otto');
  await inspect(night, 'audit');
}

export async function traceCalls(night, caller) {
  const { session: service, leave } = await join(c, 'orders');
  const waiting = new Inbox();
  await service.register('com.shop.slow', ([name]) => new Promise((resolve) => waiting.put(() => resolve(`answer for ${name}`))));
  await until('b knows the procedure', async () => (await administer('registration.list', [REALM], b)).some(({ uri }) => uri === 'com.shop.slow'));
  await night.choose('Live trace');
  await night.fill({ URI: 'com.shop.slow' });
  await night.main.getByLabel('With payloads').check();
  await night.press('Start');
  await night.sees(/^live$/);

  const calls = ['first', 'second'].map((name) => caller.call('com.shop.slow', [name]));
  const [answerFirst, answerSecond] = await waiting.take(2, 60_000);
  answerSecond();
  await calls[1];
  answerFirst();
  await calls[0];

  await until('both calls have a duration', async () => (await night.rows()).filter((row) => row[4]).length === 2);
  assert.equal((await night.rows()).length, 2);
  await night.sees('answer for first', await night.expand('["first"]'));
  await inspect(night, 'trace');
  leave();
}
