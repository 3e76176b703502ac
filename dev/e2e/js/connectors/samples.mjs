// Samples valid values for an operation from its original OpenAPI schemas, and converts them into a procedure's keyword arguments.
import { createRequire } from 'node:module';

const require = createRequire(`${process.env.CONNECTOR_PACKAGES}/node_modules/`);
const { JSONSchemaFaker: faker } = require('json-schema-faker');
const { validateAgainstSchema } = require('@stoplight/prism-http/dist/validator/validators/utils');
const { sample } = require('@stoplight/json-schema-sampler');
const seedrandom = require('seedrandom');

const ATTEMPTS = 200;
const SECTIONS = { path: 'path_values', query: 'query', headers: 'headers', cookie: 'cookies' };

/** No value was found that satisfies a schema. */
export class Unsatisfiable extends Error {}

function candidate(schema, attempt, isComplete) {
  if (attempt === 0) return sample(schema, { skipNonRequired: !isComplete, skipReadOnly: true, quiet: true, maxSampleDepth: 8 }, schema);
  faker.option({
    random: seedrandom(String(attempt)), failOnInvalidFormat: false, failOnInvalidTypes: false, ignoreMissingRefs: true, fillProperties: false,
    requiredOnly: attempt % 2 === 1, alwaysFakeOptionals: false, optionalsProbability: false, fixedProbabilities: false, defaultRandExpMax: 2,
  });
  return faker.generate(structuredClone(schema));
}

/** Returns the first candidate that the schema accepts. The plain sampler comes first; the random one knows patterns and alternatives. */
function valid(schema = {}, bundle, { isComplete = false, fits = () => true } = {}) {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    let value;
    try {
      value = candidate({ ...schema, __bundled__: bundle }, attempt, isComplete) ?? 'any';
    } catch {
      continue; // Both generators give up on some schemas.
    }
    if (fits(value) && validateAgainstSchema(value, schema, false, 'request', '', bundle)._tag === 'None') return value;
  }
  throw new Unsatisfiable(`no sample for ${JSON.stringify(schema).slice(0, 200)}`);
}

/** An empty value or a lone dot would change the path, so a connector refuses it. Prism decodes %2F before it matches the path. */
const fitsPath = value => (typeof value === 'object' ? Object.keys(value).length > 0 : /^(?!\.*$)[^/%]+$/.test(value));
const isFlat = value => typeof value !== 'object' || Object.values(value).every(member => typeof member !== 'object');

function parameterValue(parameter, location, bundle) {
  const fits = { path: fitsPath, headers: isFlat }[location];
  try {
    return valid(parameter.schema, bundle, { isComplete: true, fits });
  } catch (error) {
    if (parameter.required) throw error;
    return undefined;
  }
}

/** Returns a value for each parameter, and for the required parts of the body. */
export function sampleCall(operation, procedure) {
  const kwargs = {};
  for (const [location, section] of Object.entries(SECTIONS)) {
    for (const parameter of operation.request?.[location] ?? []) {
      const expression = procedure[section]?.[parameter.name];
      const keyword = /call\.kwargs\.(\w+)/.exec(expression?.value ?? expression)?.[1] ?? (location === 'path' ? parameter.name : null);
      const value = keyword === null ? undefined : parameterValue(parameter, location, operation.__bundled__);
      if (value !== undefined) kwargs[keyword] = value;
    }
  }
  if (!procedure.body) return { kwargs };
  const type = procedure.content_type ?? 'application/json';
  const contents = operation.request.body.contents;
  const content = contents.find(each => each.mediaType === type) ?? contents[0];
  let body;
  try {
    body = /json|form/.test(type) ? valid(content.schema, operation.__bundled__) : 'text';
  } catch (error) {
    if (operation.request.body.required) throw error;
    return { kwargs, lacksBody: true };
  }
  const fields = procedure.body === '{{call.kwargs.body}}' ? { body } : typeof body === 'object' ? body : {};
  return { kwargs: { ...kwargs, ...fields }, content, body };
}
