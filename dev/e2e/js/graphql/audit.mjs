// Runs the audits of graphql-http, and builds a client schema from the standard introspection query.
import assert from 'node:assert/strict';
import { buildClientSchema, getIntrospectionQuery, printSchema } from 'graphql';
import { auditServer } from 'graphql-http';
import { post } from './shop.mjs';

const address = process.argv[3];
const results = await auditServer({ url: `http://${address}/graphql/shop` });
for (const level of ['MUST', 'SHOULD', 'MAY']) {
  const audits = results.filter(({ name }) => name.startsWith(level));
  console.log(`${level}: ${audits.filter(({ status }) => status === 'ok').length} of ${audits.length}`);
}
results.filter(({ status }) => status !== 'ok').forEach(({ name, reason }) => console.log(`${name}: ${reason}`));

const { data, errors } = await post(address, getIntrospectionQuery());
assert.equal(errors, undefined);
assert.match(printSchema(buildClientSchema(data)), /sold\(.*after: String\s*\): Sale/s);
