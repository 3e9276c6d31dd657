import type { Nodes, Reply } from './nodes.js';
import { type Attempts, backOff, nextTurn, type Problem, sleep, unanswered } from './outcomes.js';

/** A batch route. */
export interface Route {
  target: string;
  /** The member of the request that has the items. */
  member: string;
  /** One reply for each item, from the answer to the batch. */
  replies(answer: unknown, count: number): Reply[];
  /** May change the items after a refusal of the whole batch, and then returns true to send them again. */
  amend?(problem: Problem, items: Iterable<Item>, batch: Item[]): boolean;
}

export interface Item {
  json: string;
  /** Items with the same key keep their order. */
  key?: string;
  attempts: Attempts;
  /** The route that a batch with this item needs in place of the usual one. */
  target?: string;
  /** Its JSON without the id that this library has given it. */
  withoutId?: string;
}

interface Waiting extends Item {
  resolve(value: unknown): void;
  reject(error: Error): void;
  notBefore: number;
  /** The size of the largest batch that it may begin. */
  batchMax: number;
  isUnderWay: boolean;
}

/** Within the limits of all batch routes. */
const ITEMS_MAX = 1000;
const CHARACTERS_MAX = 400_000;
/** No route takes a larger body. A node closes the connection while it is sent, which looks like a lost answer. */
const ITEM_BYTES_MAX = (4 << 20) - '{"messages":[]}'.length;
const TOO_LARGE: Problem = { code: 'body-too-large', status: 0, outcome: 'not-executed', retry: 'never' };
const TIMER_MS_MAX = 2 ** 31 - 1;
const TOO_LATE: Problem = { code: 'deadline-exceeded', status: 0, outcome: 'not-executed', retry: 'later' };
const UNANSWERED: Problem = { ...unanswered('deadline-exceeded'), retry: 'never' };
/** No item is the cause of these. */
const OF_THE_ROUTE = ['unauthenticated', 'topic-not-found', 'leaderboard-not-found'];

/** Sends the calls of one route and key in batches. Calls that come while a batch is under way go into the next. */
export class Merger {
  private readonly waiting = new Set<Waiting>();
  private isRunning = false;
  private timer?: ReturnType<typeof setTimeout>;
  private deadline?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly nodes: Nodes,
    private readonly route: Route,
    private readonly key: string | undefined,
    private readonly onIdle: () => void,
  ) {}

  add({ json, key, attempts, target, withoutId }: Item): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const item: Waiting = {
        json, key, attempts, target, withoutId, resolve, reject, notBefore: 0, batchMax: ITEMS_MAX, isUnderWay: false,
      };
      this.waiting.add(item);
      if (json.length > CHARACTERS_MAX && new Blob([json]).size > ITEM_BYTES_MAX) {
        this.settle(item, { problem: TOO_LARGE }, 0);
      }
      if (!this.deadline) this.expire();
      if (!this.isRunning) void this.run();
    });
  }

  /** Ends the calls whose time is up. All have the same time, so the oldest is the next. */
  private expire(): void {
    this.deadline = undefined;
    for (const item of this.waiting) {
      const { remainingMs } = item.attempts;
      if (remainingMs > 0) {
        this.deadline = setTimeout(() => this.expire(), Math.min(remainingMs, TIMER_MS_MAX));
        return;
      }
      this.settle(item, { problem: item.isUnderWay ? UNANSWERED : TOO_LATE }, 0);
    }
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    clearTimeout(this.timer);
    for (;;) {
      await nextTurn();
      const { batch, wakeAt } = this.choose();
      if (batch.length > 0) {
        await this.send(batch);
        continue;
      }
      this.isRunning = false;
      if (this.waiting.size > 0) {
        this.timer = setTimeout(() => void this.run(), Math.max(0, wakeAt - performance.now()));
      } else {
        clearTimeout(this.deadline);
        this.onIdle();
      }
      return;
    }
  }

  /** An item that waits for its retry holds back the later ones of its key, and no others. */
  private choose(): { batch: Waiting[]; wakeAt: number } {
    const batch: Waiting[] = [];
    const held = new Set<string | undefined>();
    const now = performance.now();
    let [characters, wakeAt] = [0, Infinity];
    for (const item of this.waiting) {
      if (item.notBefore > now) {
        held.add(item.key);
        wakeAt = Math.min(wakeAt, item.notBefore);
      } else if (item.key === undefined || !held.has(item.key)) {
        characters += item.json.length;
        if (batch[0] && (batch.length >= batch[0].batchMax || characters > CHARACTERS_MAX)) break;
        batch.push(item);
      }
    }
    return { batch, wakeAt };
  }

  private async send(batch: Waiting[]): Promise<void> {
    const { target = this.route.target } = batch.find((item) => item.target) ?? {};
    const body = `{"${this.route.member}":[${batch.map((item) => item.json).join()}]}`;
    const remainingMs = batch.at(-1)?.attempts.remainingMs ?? 0;
    batch.forEach((item) => (item.isUnderWay = true));
    const reply = await this.nodes.attempt({ method: 'POST', target, body, key: this.key }, remainingMs);
    batch.forEach((item) => (item.isUnderWay = false));
    const jitter = Math.random();
    if (!reply.problem) {
      const replies = this.route.replies(reply.value, batch.length);
      batch.forEach((item, index) => this.settle(item, replies[index] as Reply, jitter));
      return;
    }
    const { problem } = reply;
    if (this.route.amend?.(problem, this.waiting, batch)) return;
    const isRefused = problem.outcome !== 'unknown' && problem.retry !== 'same-id';
    if (batch.length > 1 && isRefused && !OF_THE_ROUTE.includes(problem.code)) {
      // One item may be the cause, so the halves go on their own.
      const half = Math.ceil(batch.length / 2);
      batch.forEach((item) => (item.batchMax = half));
      return;
    }
    batch.forEach((item) => this.settle(item, reply, jitter));
    // New calls would meet the same trouble.
    if (batch.some((item) => this.waiting.has(item))) await sleep(backOff(0, jitter, problem));
  }

  private settle(item: Waiting, reply: Reply, jitter: number): void {
    if (!this.waiting.has(item)) return;
    const next = reply.problem && item.attempts.after(reply.problem, jitter);
    if (typeof next === 'number') {
      item.notBefore = performance.now() + next;
      return;
    }
    this.waiting.delete(item);
    if (next) item.reject(next);
    else if (!reply.problem) item.resolve(reply.value);
  }
}
