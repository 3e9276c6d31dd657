import { encode, newId } from './json.js';
import { type Item, Merger, type Route } from './merger.js';
import type { Nodes, Reply } from './nodes.js';
import { Attempts, type Problem, unanswered } from './outcomes.js';
import type { components } from './generated/schema.js';

type Schemas = components['schemas'];
export type Transfer = Schemas['PostTransfersDatedBatchItem'];
export type ScoreReport = Schemas['PostLeaderboardScoresRequest'];
export type Message = Schemas['Message'];
export type Sent = Schemas['TopicMessagesResult'];
type Decided = Schemas['TransfersBatchResult'];

/** The result of a transfer or a score; `replayed` says that its id was known. */
export interface Done {
  id: string;
  position?: string;
  replayed: boolean;
}

function results<T>(answer: unknown, count: number, reply: (result: T) => Reply): Reply[] {
  const all = (answer as { results?: T[] } | undefined)?.results;
  return all?.length === count ? all.map(reply) : Array<Reply>(count).fill({ problem: unanswered('no-answer') });
}

function decided(answer: unknown, count: number): Reply[] {
  return results<Decided>(answer, count, (value) => {
    if (value.status === 'SUCCEEDED') return { value };
    const { status: word, http_status: status, code, ...result } = value;
    const isPassing = status === 202 || status === 429 || status === 503 || status === 504;
    const isOpen = word === 'PENDING' || status === 500 || status === 504;
    const isRecorded = word === 'REJECTED' && status < 500 && !isPassing;
    const outcome = result.outcome ?? (isOpen ? 'unknown' : isRecorded ? 'rejected' : 'not-executed');
    const retry = isPassing ? 'same-id' : outcome === 'rejected' ? 'new-id' : 'never';
    return { problem: { ...result, code: code ?? 'pending', status, outcome, retry } };
  });
}

/** The answer has only counts, so it tells which receipts have expired only if none or all have. */
function acknowledged(answer: unknown, count: number): Reply[] {
  const { counted, expired } = (answer ?? {}) as Partial<Schemas['GroupAckAnswer']>;
  const outcome = counted === 0 ? 'not-executed' : 'unknown';
  const problem: Problem = { code: 'receipt-expired', status: 200, outcome, retry: 'never' };
  return Array<Reply>(count).fill(expired === 0 ? { value: undefined } : { problem });
}

const TRANSFERS: Route = { target: '/v1/transfers/batch', member: 'transfers', replies: decided };

/** The calls that are merged. */
export class Batches {
  private readonly mergers = new Map<string, Merger>();
  /** False once the node has refused an id, as it does with Kafka as its backend. */
  private hasMessageIds = true;
  private lastKey: Promise<unknown> = Promise.resolve();

  constructor(private readonly nodes: Nodes) {}

  transfer(transfer: Transfer): Promise<Done> {
    const id = transfer.transaction_id ?? newId();
    const target = transfer.value_date || transfer.force !== undefined ? '/v1/transfers/dated-batch' : undefined;
    const json = encode(Object.assign({}, transfer, { transaction_id: id }));
    return this.decide(TRANSFERS, id, id === transfer.transaction_id, { json, key: transfer.from_account, target });
  }

  score(leaderboard: string, report: ScoreReport): Promise<Done> {
    const id = report.event_id ?? newId();
    const target = `/v1/leaderboards/${segment(leaderboard)}/scores/batch`;
    const route = { target, member: 'scores', replies: decided };
    const json = encode({ ...report, event_id: id });
    return this.decide(route, id, id === report.event_id, { json, key: report.user });
  }

  private async decide(route: Route, id: string, isOwn: boolean, item: Omit<Item, 'attempts'>): Promise<Done> {
    const { json, key, target } = item;
    const attempts = new Attempts('idempotent', this.nodes.deadlineMs, id, isOwn);
    const { position, replayed = false } = (await this.add(route, { json, key, target, attempts })) as Decided;
    return { id, position, replayed };
  }

  async send(topic: string, message: Message): Promise<Sent> {
    const isOwn = message.message_id != null;
    const json = encode(isOwn ? message : { ...message, message_id: undefined });
    const id = message.message_id ?? (this.hasMessageIds ? newId() : undefined);
    const attempts = new Attempts(id === undefined ? 'once' : 'idempotent', this.nodes.deadlineMs, id, isOwn);
    const item: Item = { json, key: message.key, attempts };
    if (id !== undefined && !isOwn) {
      item.json = `{"message_id":"${id}"${json === '{}' ? '' : ','}${json.slice(1)}`;
      item.withoutId = json;
    }
    return this.add({
      target: `/v1/topics/${segment(topic)}/messages`,
      member: 'messages',
      replies: (answer, count) => results(answer, count, (value) => ({ value })),
      amend: (problem, items, batch) => this.dropRefusedIds(problem, items, batch),
    }, item) as Promise<Sent>;
  }

  private dropRefusedIds(problem: Problem, items: Iterable<Item>, batch: Item[]): boolean {
    const index = problem.errors?.[0]?.pointer.match(/^\/messages\/(\d+)\/message_id$/)?.[1];
    if (!batch[Number(index)]?.withoutId) return false;
    this.hasMessageIds = false;
    for (const item of items) {
      if (!item.withoutId) continue;
      Object.assign(item, { json: item.withoutId, withoutId: undefined });
      Object.assign(item.attempts, { safety: 'once', id: undefined });
    }
    return true;
  }

  async ack(group: string, receipt: string): Promise<void> {
    const route = { target: `/v1/groups/${segment(group)}/ack`, member: 'receipts', replies: acknowledged };
    await this.add(route, { json: encode(receipt), attempts: new Attempts('idempotent', this.nodes.deadlineMs) });
  }

  private add(route: Route, item: Item): Promise<unknown> {
    const asked = this.nodes.key();
    if (typeof asked !== 'object') return this.merger(route, asked).add(item);
    return this.inTurn(asked).then((key) => this.merger(route, key).add(item));
  }

  private merger(route: Route, key: string | undefined): Merger {
    const name = `${route.target} ${key}`;
    let merger = this.mergers.get(name);
    if (!merger) {
      merger = new Merger(this.nodes, route, key, () => this.mergers.delete(name));
      this.mergers.set(name, merger);
    }
    this.nodes.hasWritten = true;
    return merger;
  }

  /** Calls keep their order, whichever gets its key first. */
  private inTurn(key: Promise<string>): Promise<string> {
    const turn = Promise.allSettled([this.lastKey, key]).then(() => key);
    this.lastKey = turn;
    return turn;
  }
}

/** A name as a segment of a path. A URL cannot hold the empty one, or one that means a directory. */
export function segment(name: unknown): string {
  if (name == null || /^\.{0,2}$/.test(String(name))) throw new TypeError(`a path cannot have the name "${name}"`);
  return encodeURIComponent(String(name));
}
