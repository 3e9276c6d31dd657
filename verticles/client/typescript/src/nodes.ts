import { decode } from './json.js';
import { type Attempts, type Problem, sleep, unanswered } from './outcomes.js';

export interface Options {
  /** The address of a node, or of several nodes of a cluster; `http://localhost:8080` by default. */
  url?: string | string[];
  /** An API key or a user's token. A function is asked at each call, so it can renew a token. */
  key?: string | (() => string | Promise<string>);
  /** The time in which a call must end, with all its attempts; 90 seconds by default. */
  deadlineMs?: number;
  /** Replaces the global `fetch`, for example to trust a private authority. */
  fetch?: typeof fetch;
}

export interface HttpRequest {
  method: string;
  target: string;
  body?: string | Uint8Array<ArrayBuffer>;
  headers?: Record<string, string>;
  key?: string;
  /** The time for which the node may wait on purpose. */
  waitMs?: number;
  signal?: AbortSignal;
}

export type Reply = { value: unknown; problem?: undefined } | { problem: Problem };

/** A node answers within 10 seconds, if only to say that it knows no outcome. */
const ANSWER_MS = 15_000;

/** Sends requests to one node until it fails, and then to the next. */
export class Nodes {
  readonly deadlineMs: number;
  private readonly urls: string[];
  /** From then on its reads are strong. A position would not do: that of a transfer omits the receiver's partition. */
  hasWritten = false;
  private current: number;

  constructor(private readonly options: Options) {
    this.urls = [options.url ?? 'http://localhost:8080'].flat().map((url) => new URL(url).href.replace(/\/$/, ''));
    if (this.urls.length === 0 || this.urls.some((url) => !/^https?:/.test(url))) {
      throw new TypeError('url must name a node, such as http://localhost:8080');
    }
    this.current = Math.floor(Math.random() * this.urls.length);
    this.deadlineMs = options.deadlineMs ?? 90_000;
  }

  key(): string | undefined | Promise<string> {
    const { key } = this.options;
    return typeof key === 'function' ? key() : key;
  }

  /** Repeats a request until it has an outcome. */
  async call(request: HttpRequest, attempts: Attempts): Promise<unknown> {
    const keyed = { ...request, key: await this.key() };
    for (;;) {
      const reply = await this.attempt(keyed, attempts.remainingMs);
      if (!reply.problem) return reply.value;
      const problem: Problem = request.signal?.aborted ? { ...reply.problem, retry: 'never' } : reply.problem;
      const next = attempts.after(problem, Math.random());
      if (typeof next !== 'number') throw next;
      await sleep(next, request.signal);
    }
  }

  async attempt(request: HttpRequest, remainingMs: number): Promise<Reply> {
    const node = this.current;
    const ending = new AbortController();
    const end = () => ending.abort();
    const timer = setTimeout(end, Math.max(0, Math.min(ANSWER_MS + (request.waitMs ?? 0), remainingMs)));
    request.signal?.addEventListener('abort', end);
    try {
      request.signal?.throwIfAborted();
      const reply = await this.read(await this.open(request, ending.signal));
      if (reply.problem && reply.problem.status >= 500) this.leave(node);
      return reply;
    } catch (error) {
      if (!request.signal?.aborted) this.leave(node);
      return { problem: unanswered('no-answer', String((error as Error).cause ?? error)) };
    } finally {
      clearTimeout(timer);
      request.signal?.removeEventListener('abort', end);
    }
  }

  async open({ method, target, body, headers: own, key }: HttpRequest, signal: AbortSignal): Promise<Response> {
    const url = this.urls[this.current] + target;
    const { fetch: send = fetch } = this.options;
    const headers: Record<string, string> = { accept: 'application/json', ...own };
    if (body !== undefined) headers['content-type'] ??= 'application/json';
    if (key) headers.authorization = `Bearer ${key}`;
    return send(url, { method, headers, body, signal, redirect: 'error' });
  }

  /** Turns to the next node, unless another call has done so since `node` failed. */
  leave(node = this.current): void {
    if (node === this.current) this.current = (node + 1) % this.urls.length;
  }

  async read(response: Response): Promise<Reply> {
    const { status, headers } = response;
    const text = await response.text();
    const value = text && /json($|;)/.test(headers.get('content-type') ?? '') ? decode(text) : text || undefined;
    const body = (typeof value === 'object' ? value : {}) as Record<string, unknown>;
    // A reservation that waits for its guest is done as a call.
    if (status === 202 && body.status === 'PENDING' && !body.checkout_url) return { problem: unanswered('pending') };
    if (response.ok) return { value };
    const retryAfterMs = 1000 * (Number(headers.get('retry-after')) || 0);
    if (body.outcome && body.retry) return { problem: { ...(body as unknown as Problem), status, retryAfterMs } };
    // This is the answer of a proxy, or one in the form of Prometheus.
    const problem = unanswered(String(body.errorType ?? `http-${status}`), String(body.error ?? text.slice(0, 200)));
    if (status < 500 && status !== 408) problem.outcome = 'not-executed';
    if (status < 500 && status !== 408 && status !== 429) problem.retry = 'never';
    return { problem: { ...problem, status, retryAfterMs } };
  }
}
