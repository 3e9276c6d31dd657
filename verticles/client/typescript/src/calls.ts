import { segment } from './batches.js';
import type { operations } from './generated/schema.js';
import routes from './generated/routes.js';
import { encode, newId } from './json.js';
import type { HttpRequest, Nodes } from './nodes.js';
import { Attempts, Refused } from './outcomes.js';

export type Name = keyof operations;
type Members<T> = [NonNullable<T>] extends [never] ? unknown : NonNullable<T>;
/** A body that the API does not describe: its members, or as `body` a list or the text of a file. */
type Free = { body?: string | object; [member: string]: unknown };
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- as JSON.parse, for answers without a description
type Untyped = any;
type Body<T> = NonNullable<T> extends never ? unknown
  : NonNullable<T> extends { content: { 'application/json': infer Json } } ? (unknown extends Json ? Free : Json)
  : { body: string | Uint8Array<ArrayBuffer> };
type Content<T> = T extends { content: { 'application/json': infer Json } } ? (unknown extends Json ? Untyped : Json)
  : T extends { content: object } ? string : undefined;
type Responses<N extends Name> = operations[N]['responses'];

/** The parameters of the path and the query, and the members of the body, in one object. */
export type Input<N extends Name> = Members<operations[N]['parameters']['path']>
  & Members<operations[N]['parameters']['query']> & Body<operations[N]['requestBody']>;
export type Output<N extends Name> = Content<Responses<N>[keyof Responses<N> & (200 | 201 | 202 | 204)]>;

export interface CallOptions {
  /** The id of a write without an id field; a new one by default. */
  idempotencyKey?: string;
  deadlineMs?: number;
  /** Ends the call, with `Unknown`. */
  signal?: AbortSignal;
}

/** One method for each `operationId` of the API. */
export type Calls = {
  [N in Name]: object extends Input<N>
    ? (input?: Input<N>, options?: CallOptions) => Promise<Output<N>>
    : (input: Input<N>, options?: CallOptions) => Promise<Output<N>>;
};

export interface Route {
  method: string;
  path: string;
  query: string[];
  /** The media type of its body. */
  body?: string;
  /** Whether the API does not describe its JSON. */
  isFree?: boolean;
  /** `field` names the id in the body. */
  id: 'read' | 'none' | 'header' | 'field';
  field?: string;
}

export const ROUTES = routes as Record<Name, Route>;

/** Takes the parameters of the path and the query out of `members`. */
export function targetOf(route: Route, members: Record<string, unknown>): string {
  const take = (name: string) => {
    const value = members[name];
    delete members[name];
    return value;
  };
  // The group of a push is a path of its own: job/label/value.
  const parts = (value: unknown) => (route.path.startsWith('/metrics/job') ? `${value ?? ''}`.split('/') : [value]);
  const path = route.path.replace(/\{(\w+)\}/g, (_, name: string) => parts(take(name)).map(segment).join('/'));
  const names = route.body ? route.query : Object.keys(members);
  const query = names.flatMap((name) => [take(name) ?? []].flat()
    .map((one) => `${name}=${encodeURIComponent(`${one}`)}`));
  return query.length > 0 ? `${path}?${query.join('&')}` : path;
}

export async function call(nodes: Nodes, route: Route, input: object, options: CallOptions): Promise<unknown> {
  const members: Record<string, unknown> = { ...input };
  const waitMs = Number(members.wait_ms ?? 0);
  const deadlineMs = options.deadlineMs ?? nodes.deadlineMs + waitMs;
  if (nodes.hasWritten && route.query.includes('consistency')) members.consistency ??= 'strong';
  const target = targetOf(route, members);
  const request = (headers: Record<string, string>): HttpRequest => {
    const isText = route.isFree && typeof members.body === 'string';
    const json = route.isFree ? members.body ?? members : members;
    const body = route.body === 'application/json' && !isText ? encode(json) : members.body as HttpRequest['body'];
    if (route.body) headers['content-type'] = isText ? 'text/plain' : route.body;
    return { method: route.method, target, body, headers,  waitMs, signal: options.signal };
  };
  if (route.id === 'read') return nodes.call(request({}), new Attempts('read', deadlineMs));
  nodes.hasWritten = true;
  if (route.id === 'none') return nodes.call(request({}), new Attempts('idempotent', deadlineMs));
  const given = (route.field && members[route.field] as string | undefined) ?? options.idempotencyKey;
  const id = given ?? newId();
  const attempts = new Attempts('idempotent', deadlineMs, id, given !== undefined);
  if (!route.field && /[^ -~]/.test(id)) throw new TypeError('idempotencyKey must be printable ASCII');
  if (!route.field) return nodes.call(request({ 'idempotency-key': id }), attempts);
  members[route.field] = id;
  try {
    return await nodes.call(request({}), attempts);
  } catch (error) {
    // Kafka as the backend takes no ids.
    if (given || !(error instanceof Refused) || error.problem.errors?.[0]?.pointer !== `/${route.field}`) throw error;
    delete members[route.field];
    return nodes.call(request({}), new Attempts('once', attempts.remainingMs));
  }
}
