// node generate.js OPENAPI.json: derives the document of both libraries, and writes src/generated from it.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import openapiTS, { astToString } from 'openapi-typescript';
import ts from 'typescript';

const NUMBERS = ['offset', 'seconds', 'limit', 'start', 'end', 'step'];
const document = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const resolve = (schema) => (schema?.$ref ? document.components.schemas[schema.$ref.split('/').pop()] : schema);

function makeOptional(schema, name) {
  schema.required = schema.required?.filter((other) => other !== name);
}

/** The document has a text for each parameter that the node parses itself. */
function asCallersGive({ name, schema }) {
  if (schema.type !== 'string' || name === 'cursor') return schema;
  if (name.endsWith('[]')) return { type: 'array', items: schema };
  if (schema.enum?.includes('true')) return { type: 'boolean' };
  return NUMBERS.includes(name) ? { oneOf: [{ type: 'string' }, { type: 'number' }] } : schema;
}

/** `null` clears an optional member. */
function allowNull({ properties = {}, required = [] }) {
  for (const [name, member] of Object.entries(properties)) {
    if (!required.includes(name) && typeof member.type === 'string') member.type = [member.type, 'null'];
  }
}

/** Says how a call gets its id. The node's own routes would log a key in a group that may have no leader. */
function idOf(method, path, parameters) {
  const named = (name) => parameters.find((parameter) => parameter.name === name);
  if (method === 'get' || named('Windlass-Position') || /^\/api\/v1\/(query|series|label|format)/.test(path)) {
    return { id: 'read' };
  }
  const field = named('Idempotency-Key')?.description.match(/^Supplies (\w+);/)?.[1];
  if (field) return { id: 'field', field };
  return { id: /^\/v1\/(cluster|locations)/.test(path) ? 'none' : 'header' };
}

const routes = {};
for (const [path, operations] of Object.entries(document.paths)) {
  for (const [method, operation] of Object.entries(operations)) {
    const all = operation.parameters ?? [];
    const [body, content] = Object.entries(operation.requestBody?.content ?? {})[0] ?? [];
    const query = all.filter((parameter) => parameter.in === 'query');
    const route = { method: method.toUpperCase(), path, query: query.map(({ name }) => name), body };
    routes[operation.operationId] = Object.assign(route, idOf(method, path, all));
    operation.parameters = all.filter((parameter) => parameter.in !== 'header');
    query.filter(({ name }) => name === 'cursor').forEach((cursor) => (cursor.schema = { type: 'string' }));
    query.forEach((parameter) => (parameter.schema = asCallersGive(parameter)));
    if (body === 'application/json') route.isFree = Object.keys(content.schema).length === 0;
    if (method === 'put' && content) allowNull(resolve(content.schema));
    if (route.field) makeOptional(resolve(content.schema), route.field);
    // The libraries ask for JSON, and turn every error into one of two types.
    for (const [status, response] of Object.entries(operation.responses)) {
      const json = response.content?.['application/json'];
      if (status >= '300') delete operation.responses[status];
      else if (json) response.content = { 'application/json': json };
    }
    // Titles would become names of types, which other schemas have.
    resolve(content?.schema)?.properties?.legs?.items?.oneOf?.forEach((leg) => (leg.title = `new_${leg.title}`));
    if (body) operation.requestBody.content = { [body]: content };
  }
}
makeOptional(document.components.schemas.PostTransfersDatedBatchItem, 'transaction_id');
const { messages } = document.components.schemas.PostTopicMessagesRequest.properties;
delete messages.items.properties.value.type;
document.components.schemas.Message = messages.items;
messages.items = { $ref: '#/components/schemas/Message' };
for (const schema of Object.values(document.components.schemas)) {
  for (const [name, member] of Object.entries(schema.properties ?? {})) {
    if (member['x-windlass-decimal'] || (member.format === 'int64' && name === 'subscore')) {
      Object.assign(member, { format: 'score', type: Array.isArray(member.type) ? ['number', 'null'] : 'number' });
    }
  }
}

function transform({ format, type }) {
  const name = Array.isArray(type) ? 'Score | null' : 'Score';
  return format === 'score' ? ts.factory.createTypeReferenceNode(name) : undefined;
}

const options = { transform, defaultNonNullable: false, emptyObjectsUnknown: true };
const types = await openapiTS(structuredClone(document), options);
mkdirSync('src/generated', { recursive: true });
writeFileSync('src/generated/schema.ts', `import type { Score } from '../json.js';\n${astToString(types)}`);
writeFileSync('src/generated/routes.ts', `export default ${JSON.stringify(routes, null, 1)};\n`);
writeFileSync('src/generated/routes.json', JSON.stringify(routes));
writeFileSync('src/generated/openapi.json', JSON.stringify(document));
