// Steps in which the administrator reads a realm's API documentation and its violations.
import assert from 'node:assert/strict';
import { Inbox } from '../lib/wait.mjs';
import { a, administer, join, MARKUP, REALM, until } from './cluster.mjs';
import { inspect } from './pages.mjs';

const PLACE = 'com.shop.typed.place';
const ORDER = { $ref: '#/types/Order' };

const CONTRACT = {
  name: 'typed',
  types: { Order: { type: 'object', properties: { id: { type: 'string' }, state: { enum: ['open', 'paid'] } }, required: ['id'] } },
  procedures: {
    [PLACE]: {
      description: `Creates an order. ${MARKUP}`,
      arguments: { properties: { item: { type: 'string', description: 'What to order.' }, note: { type: 'string' }, quantity: { type: 'integer' } }, required: ['item'] },
      positional: ['item', 'note', 'quantity'],
      result: ORDER,
      errors: { 'com.shop.error.sold_out': { description: 'The item is out of stock.' } },
      examples: [{ arguments: { item: 'tea', quantity: 2 }, result: { id: 'o-1' } }],
    },
  },
  topics: { 'com.shop.typed.{customer}': { payload: ORDER, examples: [{ parameters: { customer: 'ada' }, payload: { id: 'o-2' } }] } },
};

export async function readContract(night) {
  const received = new Inbox();
  const { session: service, leave } = await join(a, 'orders');
  await service.register(PLACE, (args, kwargs) => {
    received.put([args, kwargs]);
    return { id: 'o-7' };
  });
  await administer('contract.load', [REALM, CONTRACT]);
  await administer('validation.load', [REALM, { uri: 'com.shop.typed.', match: 'prefix', mode: 'enforce' }]);

  await night.choose('Procedures and topics');
  await night.sees('com.shop.typed.{customer}');
  await inspect(night, 'contracts');
  await night.follow(PLACE);
  await night.sees(`Creates an order. ${MARKUP}`);
  await night.sees('required, position 1');
  await night.sees('"open" | "paid"');
  await night.main.getByRole('link', { name: 'orders', exact: true }).waitFor();
  await inspect(night, 'contract');
  await night.follow('Try example 1');
  await night.fill({ 'As user': 'till' });
  await night.press('Send the call');
  await night.sees('"o-7"');
  // The example omits the note, so the quantity cannot be sent by position.
  assert.deepEqual(await received.take(1, 60_000), [[['tea'], { quantity: 2 }]]);

  await night.fill({ 'Keyword arguments': '{"quantity": "confidential"}' });
  await night.press('Send the call');
  await night.sees('wamp.error.invalid_argument');
  await until('the violation is listed', async () => (await administer('contract.violation.list', [REALM])).length);
  await night.choose('Contract violations');
  await night.sees('/quantity: expected integer, found string');
  assert.doesNotMatch(await night.main.innerText(), /confidential/);
  await inspect(night, 'violations');

  await night.go(`realms/${REALM}/contracts/topics/${encodeURIComponent('com.shop.typed.{customer}')}`);
  await night.follow('Try example 1');
  await night.sees('Send the event');
  assert.equal(await night.main.getByLabel('Topic', { exact: true }).inputValue(), 'com.shop.typed.ada');
  await leave();
}
