// Registers procedures with unusual schemas, and calls them as an agent: node schemas.mjs WAMP_URL MCP_URL VERSION
// Fails if the official SDK cannot list a tool, or rejects its valid result.
import assert from 'node:assert/strict';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { Ajv, AjvJsonSchemaValidator, addFormats } from '@modelcontextprotocol/client/validators/ajv';
import { connect } from '../../../../clients/typescript/dist/node.js';
import { msgpack } from '../../../../clients/typescript/dist/serializers/msgpack.js';

const object = (properties, more) => ({ type: 'object', properties, ...more });
const field = (schema, value, more) => [{ result: object({ field: schema }, more) }, { field: value }];
const string = { type: 'string' };
const integer = { type: 'integer' };

/** The description and the result of each procedure. */
const procedures = {
  any_argument: [{ arguments: { properties: { value: true, never: false } } }, 1],
  optional_arguments: [{ arguments: { type: ['object', 'null'] } }, 1],
  any_result: [{ result: true }, null],
  any_field: field(true, 1),
  time_without_zone: field({ ...string, format: 'date-time' }, '2027-01-09T11:00:00.123456'),
  escaped_dash: field({ ...string, pattern: String.raw`^\d{5}\-\d{4}$` }, '12345-6789'),
  pattern_with_flag: field({ patternProperties: { '(?i)^a': integer }, additionalProperties: false }, { A: 1 }),
  cents: field({ type: 'number', multipleOf: 0.01 }, 19.99),
  not_a_number: field({ type: 'number' }, NaN),
  bytes: field({ ...string, contentEncoding: 'base64', maxLength: 3 }, Uint8Array.of(1, 2, 3)),
  tuple: field({ prefixItems: [string], items: integer }, ['a', 1]),
  union_by_pattern: field({ oneOf: [{ pattern: '^a' }, { pattern: '^b' }] }, 'a'),
  excluded_format: field({ not: { ...string, pattern: '^a' } }, 'b'),
  empty_choice: field({ anyOf: [{ enum: [] }, integer] }, 1),
  foreign_keywords: field({ id: 'field', nullable: true, $async: true }, 1),
  dangling_reference: field({ anyOf: [integer, { $ref: '#/$defs/gone' }, { $ref: 'other.json' }] }, 1),
  reference_into_union: field({ oneOf: [integer, { type: 'array', items: { $ref: '#/properties/field/oneOf/0' } }] }, [1]),
  circular_reference: [{ result: object({ unused: { $ref: '#/$defs/a' } }, { $defs: { a: { $ref: '#/$defs/a' } } }) }, {}],
  tree: field({ type: 'array', items: { $ref: '#' } }, [{ field: [] }]),
  same_id_as_number: field(integer, 1, { $id: 'urn:shop:result' }),
  same_id_as_string: field(string, 'a', { $id: 'urn:shop:result' }),
  draft_4: field({ minimum: 0, exclusiveMinimum: true }, 1, { $schema: 'http://json-schema.org/draft-04/schema#' }),
};

/** Version 1 of the SDK reads every schema as draft 7, and compiles all of them when it lists the tools. */
function validatorOfVersion1() {
  const ajv = new Ajv({ strict: false, validateFormats: true, validateSchema: false, allErrors: true });
  addFormats(ajv);
  return new AjvJsonSchemaValidator(ajv);
}

const [wampUrl, mcpUrl, version] = process.argv.slice(2);
const app = await connect({ url: wampUrl, realm: 'realm1', serializer: msgpack });
for (const [name, [schemas, result]] of Object.entries(procedures)) {
  const x_description = { name, description: 'Has an unusual schema.', ...schemas };
  await app.register(`e2e.schemas.${name}`, () => result, { options: { x_description } });
}

const isLegacy = version === 'legacy';
const agent = new Client(
  { name: 'e2e', version: '1' },
  isLegacy ? { versionNegotiation: { mode: version }, jsonSchemaValidator: validatorOfVersion1() } : { versionNegotiation: { mode: { pin: version } } },
);
await agent.connect(new StreamableHTTPClientTransport(new URL(mcpUrl)));
const { tools } = await agent.listTools();
const listed = Object.fromEntries(tools.map((tool) => [tool.name, tool]));

const failures = {};
for (const name of Object.keys(procedures)) {
  const result = await agent.callTool({ name, arguments: {} }).catch((error) => ({ isError: true, content: error.message }));
  if (result.isError) failures[name] = result.content;
}
assert.deepEqual(failures, {});
assert.deepEqual(listed.any_argument.inputSchema, object({ value: {}, never: { not: {} } }));
assert.deepEqual(listed.any_field.outputSchema, object({ field: {} }));
assert.deepEqual(listed.time_without_zone.outputSchema, object({ field: string }));
assert.deepEqual(listed.tree.outputSchema, procedures.tree[0].result);
await agent.close();
await app.close();
