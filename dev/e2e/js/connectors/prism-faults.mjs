// Prism 5.14.2 refuses or crashes on some valid requests. Each function here changes Prism's copy of an operation to avoid one such fault.
// A function returns true if it has changed anything. The node always imports the original file.

/** OpenAPI says to ignore a header parameter named Authorization, but Prism requires it. */
function requiresAuthorization({ request }) {
  const header = request?.headers?.find(each => each.name.toLowerCase() === 'authorization' && each.required);
  if (header) header.required = false;
  return Boolean(header);
}

/** Prism crashes if an optional header with an array or an object is missing. */
function needsOptionalHeader({ request }, { kwargs }) {
  const missing = request?.headers?.filter(each => !each.required && /array|object/.test(each.schema?.type) && !(each.name in kwargs)) ?? [];
  if (missing.length) request.headers = request.headers.filter(each => !missing.includes(each));
  return missing.length > 0;
}

/** Prism crashes on a space- or pipe-delimited object. It compares the parameter with the string that OpenAPI prescribes instead. */
function crashesOnDelimitedObject({ request }, { kwargs }) {
  const objects = request?.query?.filter(each => /Delimited$/.test(each.style) && each.schema?.type === 'object') ?? [];
  for (const each of objects) {
    const expected = Object.entries(kwargs[each.name]).flat().join(each.style === 'pipeDelimited' ? '|' : ' ');
    Object.assign(each, { required: true, style: 'form', schema: { type: 'string', const: expected } });
  }
  return objects.length > 0;
}

/** Prism splits a path value at its commas, and crashes when it splits an object again. It compares the pieces instead. */
function crashesOnCommaInPath({ request }, { kwargs }) {
  const objects = request?.path?.filter(each => each.schema?.type === 'object' && !(each.explode && /label|matrix/.test(each.style))) ?? [];
  for (const each of objects) {
    const prefix = { label: '.', matrix: `;${each.name}=` }[each.style] ?? '';
    const members = Object.entries(kwargs[each.name]).map(member => member.join(each.explode ? '=' : ','));
    Object.assign(each, { style: 'simple', schema: { const: (prefix + members.join(',')).split(',') } });
  }
  return objects.length > 0;
}

function withoutAbsentObjects(schema, value) {
  if (!schema?.properties) return schema;
  const kept = Object.entries(schema.properties).filter(([name, part]) => name in value || schema.required?.includes(name) || !part.properties);
  return { ...schema, properties: Object.fromEntries(kept.map(([name, part]) => [name, withoutAbsentObjects(part, value[name] ?? {})])) };
}

/** Prism decodes an absent deepObject field of a form as an empty object, and then misses that object's required members. */
function inventsFormObjects(_operation, { content, body }) {
  if (!content?.encodings?.some(each => each.style === 'deepObject')) return false;
  const before = JSON.stringify(content.schema);
  content.schema = withoutAbsentObjects(content.schema, body);
  return JSON.stringify(content.schema) !== before;
}

/** Prism sends a 1xx status as its final response. */
function endsWithInterimStatus(operation) {
  const interim = operation.responses.filter(each => each.code.startsWith('1'));
  interim.forEach(each => { each.code = '204'; });
  return interim.length > 0;
}

/** A discriminator selects one of several alternatives that overlap. Prism ignores it, and finds more than one match. */
function ignoresDiscriminator({ request }) {
  const schemas = (request?.body?.contents ?? []).map(each => each.schema).filter(each => each?.oneOf && JSON.stringify(each).includes('"discriminator"'));
  for (const schema of schemas) {
    schema.anyOf = schema.oneOf;
    delete schema.oneOf;
  }
  return schemas.length > 0;
}

const BEFORE_SAMPLING = [ignoresDiscriminator, requiresAuthorization, endsWithInterimStatus];
const AFTER_SAMPLING = [needsOptionalHeader, crashesOnDelimitedObject, crashesOnCommaInPath, inventsFormObjects];

/** Adapts an operation, and samples a call for it. Returns the call's arguments, and the names of the faults that had to be avoided. */
export function avoidingFaults(operation, sampleCall) {
  const early = BEFORE_SAMPLING.filter(fault => fault(operation));
  const call = sampleCall();
  const late = AFTER_SAMPLING.filter(fault => fault(operation, call));
  return { ...call, faults: [...early, ...late].map(fault => fault.name) };
}
