// Sends requests that would need gigabytes, several at once. The node must keep serving small ones.
import assert from 'node:assert/strict';
import { post, serve } from './shop.mjs';

const address = process.argv[2];
const service = await serve(address);
const aliases = (count, field) => Array.from({ length: count }, (_, i) => `a${i}: ${field}`).join(' ');
const nested = (depth) => (depth === 0 ? 1 : [nested(depth - 1)]);

const HUGE = [
  [`{ sales(count: 20000) { ${aliases(900, 'id')} } }`],
  [`query ($text: JSON) { sales(count: 1, text: $text) { ${aliases(900, 'text')} } }`, { text: 'x'.repeat(900_000) }],
  [`query ($text: JSON) { ${aliases(100, 'sales(count: 0, text: $text) { id }')} }`, { text: Array(100_000).fill({}) }],
  ['query ($text: JSON) { sales(count: 1, text: $text) { id } }', { text: nested(1000) }],
  ['{ sales(count: 20000) { price } }'],
  [`{ sales(count: 1, text: ${'['.repeat(100_000)}) { id } }`],
  [`{ ${'a '.repeat(400_000)} }`],
];
for (const [query, variables] of HUGE) {
  for (const { errors } of await Promise.all([1, 2, 3].map(() => post(address, query, variables)))) {
    assert.match(errors?.[0].extensions.uri ?? 'no error', /exceeded|unavailable|invalid_argument/, query.slice(0, 60));
  }
  assert.deepEqual(await post(address, '{ price(id: 5) }'), { data: { price: 2.5 } });
}
service.close();
