/** Requests to the node, with the key of this tab. */

/** @typedef {any} Json A value of an answer; the OpenAPI document has its type. */

const KEY = 'windlass-key';

/** A refusal (RFC 9457), or a request without an answer: then the status is 0. */
export class Problem extends Error {
  /** @param {number} status @param {Json} body */
  constructor(status, body) {
    super(body?.detail ?? body?.error ?? body?.message ?? (String(body) || `The node answered ${status}.`));
    this.status = status;
    /** @type {string} */
    this.code = body?.code ?? '';
    /** @type {'not-executed' | 'rejected' | 'unknown'} */
    this.outcome = body?.outcome ?? (status === 0 || status >= 500 ? 'unknown' : 'not-executed');
    /** @type {{pointer?: string, parameter?: string, detail: string}[]} */
    this.errors = body?.errors ?? [];
  }
}

/** The text of anything that was thrown. @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/** The API key that this tab has signed in with; empty without one. */
export const key = () => sessionStorage.getItem(KEY) ?? '';

/** @param {string} secret */
export const setKey = (secret) => sessionStorage.setItem(KEY, secret);

/**
 * A tag for templates of paths, which encodes every value.
 * @param {TemplateStringsArray} parts @param {(string | number)[]} values
 */
export const url = (parts, ...values) => String.raw({ raw: parts }, ...values.map(encodeURIComponent));

/**
 * Adds the parameters that have a value to a path.
 * @param {string} path @param {Record<string, string | number | boolean | null | undefined>} parameters
 */
export function withQuery(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value != null && value !== '');
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return query ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
}

/**
 * Keeps an integer or a score that a double would round as its digits.
 * @param {string} name @param {unknown} value @param {{source?: string}} [context]
 */
const exact = (name, value, context) => (
  (Number.isInteger(value) && !Number.isSafeInteger(value) && /^-?\d+$/.test(context?.source ?? ''))
  || (name.endsWith('score') && /^-?[\d.]{17,}$/.test(context?.source ?? ''))
    ? context?.source : value);

/**
 * Sends a request, and throws a Problem unless the status is a success.
 * @param {string} method @param {string} path
 * @param {Json} [body] sent as JSON, unless it is a string or a Blob
 * @param {Record<string, string>} [headers]
 */
export async function exchange(method, path, body, headers = {}) {
  // A browser resolves such a segment, and would send the request to the parent object.
  if (/\/\.\.?(\/|$)/.test(path.split('?')[0])) {
    throw new Problem(400, 'A browser cannot send the name "." or "..".');
  }
  const isJson = body !== undefined && typeof body !== 'string' && !(body instanceof Blob);
  let response;
  try {
    response = await fetch(path, {
      method,
      body: isJson ? JSON.stringify(body) : body,
      cache: 'no-store',
      headers: {
        ...(isJson && { 'Content-Type': 'application/json' }),
        ...(key() && { Authorization: `Bearer ${key()}` }),
        ...headers,
      },
    });
  } catch {
    const doubt = method === 'GET' ? '' : ' The request may or may not have been executed.';
    throw new Problem(0, `The node did not answer.${doubt}`);
  }
  if (response.status === 401) dispatchEvent(new Event('unauthenticated'));
  if (!response.ok) throw new Problem(response.status, await bodyOf(response));
  return response;
}

/** @param {Response} response @returns {Promise<Json>} */
export async function bodyOf(response) {
  const text = await response.text().catch(() => {
    throw new Problem(0, 'The answer of the node was cut off.');
  });
  return text && response.headers.get('Content-Type')?.includes('json') ? JSON.parse(text, exact) : text;
}

/** The same as `exchange`, for the body of the answer. @param {Parameters<typeof exchange>} request */
export const send = async (...request) => bodyOf(await exchange(...request));

/** @param {string} path @param {Parameters<typeof withQuery>[1]} [parameters] */
export const get = (path, parameters = {}) => send('GET', withQuery(path, parameters));

/**
 * The same as `get` for something related: undefined if it does not exist or the key may not read it.
 * @param {Parameters<typeof get>} request
 */
export const find = (...request) => get(...request).catch((error) => {
  if (error instanceof Problem && [400, 403, 404, 410].includes(error.status)) return undefined;
  throw error;
});

/**
 * Reads a document for editing. A write with the returned headers fails if somebody has changed it since.
 * @param {string} path @returns {Promise<{document: Json, headers: Record<string, string>}>}
 */
export async function getToEdit(path) {
  const response = await exchange('GET', path);
  const tag = response.headers.get('ETag');
  return { document: await bodyOf(response), headers: tag ? { 'If-Match': tag } : {} };
}

/** Saves an answer as a file; a link could not send the key. @param {string} path @param {string} name */
export async function download(path, name, type = 'text/csv') {
  save(await (await exchange('GET', path, undefined, { Accept: type })).blob(), name);
}

/** Hands a file to the browser's downloads. @param {Blob} file @param {string} name */
export function save(file, name) {
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(file), download: name });
  link.click();
  URL.revokeObjectURL(link.href);
}

/** A random id. `crypto.randomUUID` is missing on pages without TLS. */
export const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(12)),
  (byte) => byte.toString(16).padStart(2, '0')).join('');

/** The same request as a shell command. @param {string} method @param {string} path @param {Json} [body] */
export function curl(method, path, body) {
  const quote = (/** @type {string} */ text) => (
    /^[\w:/.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
  return ['curl',
    method !== (body ? 'POST' : 'GET') && `-X ${method}`,
    key() && '-H "Authorization: Bearer $WINDLASS_KEY"',
    quote(location.origin + path),
    body && `--json ${quote(JSON.stringify(body))}`].filter(Boolean).join(' ');
}
