import { ROUTES, type Route, targetOf } from './calls.js';
import { decode } from './json.js';
import type { Nodes } from './nodes.js';
import { backOff, type Problem, Refused, sleep } from './outcomes.js';

/** A message of a stream; the manual lists its members. */
export type News = Record<string, unknown>;

export interface NearbyFriend extends News {
  user: string;
  distance_m: number;
}

export interface StreamOptions {
  /** Ends the stream. */
  signal?: AbortSignal;
  /** Hears of each lost connection. */
  onRetry?: (reason: unknown) => void;
}

/** A node writes to an idle stream every 25 seconds or more often. */
const SILENCE_MS = 60_000;

/** The server-sent events of one connection, each by its fields. */
async function* events(body: ReadableStream<Uint8Array>, end: () => void): AsyncGenerator<Map<string, string>> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let rest = '';
  for (;;) {
    const watchdog = setTimeout(end, SILENCE_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(watchdog));
    if (done) return;
    const blocks = (rest + decoder.decode(value, { stream: true })).split('\n\n');
    rest = blocks.pop() ?? '';
    for (const block of blocks) {
      yield new Map(block.split('\n').map((line) => [line.split(':', 1)[0] ?? '', line.slice(line.indexOf(':') + 2)]));
    }
  }
}

/** Follows a stream through lost connections and nodes, and ends with `Refused` if a node will not serve it. */
export async function* follow(
  nodes: Nodes, route: Route, input: object, { signal, onRetry }: StreamOptions, onConnect = () => {},
): AsyncGenerator<News> {
  const members: Record<string, unknown> = { ...input };
  for (let failures = 0; !signal?.aborted; failures++) {
    const target = targetOf(route, { ...members });
    const request = { method: 'GET', target, headers: { accept: 'text/event-stream' } };
    const ending = new AbortController();
    const end = () => ending.abort();
    const watchdog = setTimeout(end, SILENCE_MS);
    signal?.addEventListener('abort', end);
    let problem: Problem | undefined;
    let pause = 0;
    try {
      const response = await nodes.open({ ...request, key: await nodes.key() }, ending.signal);
      clearTimeout(watchdog);
      if (response.ok && response.body) {
        onConnect();
        for await (const event of events(response.body, end)) {
          const data = event.get('data');
          members.from = event.get('id') ?? members.from;
          pause = Number(event.get('retry') ?? pause);
          if (!event.has('retry')) failures = 0;
          if (data !== undefined) yield decode(data) as News;
        }
      } else {
        problem = (await nodes.read(response)).problem;
      }
    } catch (error) {
      if (!signal?.aborted) onRetry?.(error);
    } finally {
      clearTimeout(watchdog);
      end();
      signal?.removeEventListener('abort', end);
    }
    if (problem && problem.retry !== 'same-id' && problem.status < 500) throw new Refused(problem);
    if (problem) onRetry?.(problem);
    if (!signal?.aborted) nodes.leave();
    await sleep(Math.max(pause, backOff(failures, Math.random(), problem)), signal);
  }
}

/** Gives the whole list whenever it changes, nearest first. */
export async function* nearbyFriends(
  nodes: Nodes, input: object, options: StreamOptions,
): AsyncGenerator<NearbyFriend[]> {
  const near = new Map<unknown, NearbyFriend>();
  for await (const news of follow(nodes, ROUTES.getFriendsLive, input, options, () => near.clear())) {
    if (news.op === 'snapshot') (news.friends as NearbyFriend[]).forEach((friend) => near.set(friend.user, friend));
    else if (news.op === 'moved') near.set(news.user, news as NearbyFriend);
    else if (news.op === 'left') near.delete(news.user);
    else continue;
    yield [...near.values()].sort((one, other) => one.distance_m - other.distance_m);
  }
}
