import { type Batches, segment } from './batches.js';
import type { components } from './generated/schema.js';
import { encode, newId } from './json.js';
import type { Nodes } from './nodes.js';
import { Attempts, nextTurn, Refused, sleep } from './outcomes.js';

export type Job = components['schemas']['GroupPollMessage'];
type Polled = components['schemas']['GroupPollAnswer'];
type Patience = { waitMs?: number; signal?: AbortSignal; deadlineMs?: number };

export interface WorkerOptions {
  group: string;
  topics: string[];
  /** The jobs that run at once; 1 by default. */
  concurrency?: number;
  /** `messages` by default; `keys` keeps the order of each key. */
  share?: 'messages' | 'keys';
  /** The time after which the jobs of a dead worker come again; 30 by default. Running jobs are extended. */
  visibleSeconds?: number;
  /** The delay after a failed attempt, which is counted from 1. By default it doubles from a second to an hour. */
  backOffSeconds?: (attempt: number) => number;
  /** Hears of failed handlers and requests; `console.error` by default. The worker goes on. */
  onError?: (error: unknown, job?: Job) => void;
}

const WAIT_MS = 20_000;
const RECEIPTS_MAX = 1000;
const DELAY_SECONDS_MAX = 43_200;

/** Runs a handler for each job, at least once. A job is done if its handler returns, and comes again if it throws. */
export class Worker {
  private readonly member = newId();
  private readonly held = new Set<Job>();
  private readonly stopping = new AbortController();
  private readonly visibleSeconds: number;
  private readonly concurrency: number;
  private readonly stopped: Promise<void>;
  private onFree = () => {};

  constructor(
    private readonly nodes: Nodes,
    private readonly batches: Batches,
    private readonly options: WorkerOptions,
    private readonly handler: (job: Job) => unknown,
  ) {
    this.visibleSeconds = options.visibleSeconds ?? 30;
    this.concurrency = options.concurrency ?? 1;
    if (!Number.isInteger(this.concurrency) || this.concurrency < 1) {
      throw new RangeError('concurrency must be a whole number above 0');
    }
    this.stopped = this.run();
  }

  /** Takes no further job, waits for those that run, and leaves the group. */
  stop(): Promise<void> {
    this.stopping.abort();
    return this.stopped;
  }

  private async run(): Promise<void> {
    const extending = setInterval(() => this.extend(), 1000 * this.visibleSeconds / 3);
    while (!this.stopping.signal.aborted) {
      const messages = await this.poll();
      const alone = messages.some((job) => job.alone);
      const others = this.held.size;
      messages.forEach((job) => this.held.add(job));
      // This attempt shows whether the job crashes its worker, so no other may run beside it.
      if (alone && others > 0) await this.untilHeld(messages.length);
      messages.forEach((job) => void this.work(job));
      await this.untilHeld(alone ? 0 : this.concurrency - 1);
    }
    await this.untilHeld(0);
    clearInterval(extending);
    await this.post('leave', { member: this.member }, { deadlineMs: 5000 }).catch((error: unknown) => {
      if (!(error instanceof Refused && error.problem.status === 404)) this.report(error);
    });
  }

  private async untilHeld(count: number): Promise<void> {
    while (this.held.size > count) await new Promise<void>((resolve) => (this.onFree = resolve));
    await nextTurn();
  }

  private async poll(): Promise<Job[]> {
    const { topics, share = 'messages' } = this.options;
    const { signal } = this.stopping;
    const limit = Math.min(RECEIPTS_MAX, this.concurrency - this.held.size);
    const poll = { member: this.member, topics, share, limit, wait_ms: WAIT_MS, visible_seconds: this.visibleSeconds };
    try {
      return (await this.post('poll', poll, { waitMs: WAIT_MS, signal }) as Polled).messages;
    } catch (error) {
      if (!signal.aborted) this.report(error);
      await sleep(1000, signal);
      return [];
    }
  }

  private async work(job: Job): Promise<void> {
    try {
      if (await this.handle(job)) await this.batches.ack(this.options.group, job.receipt);
    } catch (error) {
      this.report(error, job);
    }
    this.held.delete(job);
    this.onFree();
  }

  private async handle(job: Job): Promise<boolean> {
    try {
      await this.handler(job);
      return true;
    } catch (error) {
      this.report(error, job);
      const seconds = this.options.backOffSeconds?.(job.delivery) ?? Math.min(3600, 2 ** (job.delivery - 1));
      // A text that ends in half a character is no JSON for the node.
      const reason = String(error).slice(0, 200).replace(/\p{Surrogate}/gu, '');
      const delay = Math.min(DELAY_SECONDS_MAX, Math.ceil(seconds));
      await this.post('nack', { receipts: [job.receipt], reason, delay_seconds: delay });
      return false;
    }
  }

  private extend(): void {
    const all = [...this.held].map((job) => job.receipt);
    const deadlineMs = 1000 * this.visibleSeconds;
    for (let from = 0; from < all.length; from += RECEIPTS_MAX) {
      const body = { receipts: all.slice(from, from + RECEIPTS_MAX), visible_seconds: this.visibleSeconds };
      this.post('extend', body, { deadlineMs }).catch((error: unknown) => this.report(error));
    }
  }

  /** These calls need no id: a lost poll times out, and a receipt counts once. */
  private post(action: string, body: object, more: Patience = {}) {
    const target = `/v1/groups/${segment(this.options.group)}/${action}`;
    const attempts = new Attempts('read', more.deadlineMs ?? this.nodes.deadlineMs + (more.waitMs ?? 0));
    return this.nodes.call({ method: 'POST', target, body: encode(body), ...more }, attempts);
  }

  private report(error: unknown, job?: Job): void {
    try {
      (this.options.onError ?? ((failure) => console.error(failure)))(error, job);
    } catch (failure) {
      console.error(failure);
    }
  }
}
