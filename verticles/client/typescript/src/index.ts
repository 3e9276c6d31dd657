import { Batches, type Done, type Message, type ScoreReport, type Sent, type Transfer } from './batches.js';
import { call, type CallOptions, type Calls, type Input, type Name, type Output, ROUTES } from './calls.js';
import { Nodes, type Options } from './nodes.js';
import { follow, type NearbyFriend, nearbyFriends, type News, type StreamOptions } from './streams.js';
import { type Job, Worker, type WorkerOptions } from './worker.js';

export type { components } from './generated/schema.js';
export type { Score } from './json.js';
export { type Problem, Refused, Unknown } from './outcomes.js';
export { BadSignature, verifyWebhook, type WebhookEvent } from './webhooks.js';
export type { CallOptions, Done, Input, Job, Message, NearbyFriend, News, Options, Output, ScoreReport, Sent };
export type { StreamOptions, Transfer, Worker, WorkerOptions };

type StreamName = Extract<Name, `get${string}Live` | 'getEvents'>;
type Rows<Page> = { [Member in keyof Page]-?: Page[Member] extends unknown[] | undefined ? Member : never }[keyof Page];
type Row<List> = List extends (infer One)[] ? One : never;

/** Gets its methods below. */
const Plain = class {} as new () => Calls;

/**
 * A client of a node or a cluster, to be shared by a whole process. A call returns its result, or throws
 * `Refused` or `Unknown`. Each route of the API is a method, named by its `operationId`.
 */
export class Windlass extends Plain {
  readonly #nodes: Nodes;
  readonly #batches: Batches;

  constructor(options: Options = {}) {
    super();
    this.#nodes = new Nodes(options);
    this.#batches = new Batches(this.#nodes);
  }

  static {
    for (const [name, route] of Object.entries(ROUTES)) {
      Object.defineProperty(this.prototype, name, {
        value(this: Windlass, input: object = {}, options: CallOptions = {}) {
          return call(this.#nodes, route, input, options);
        },
      });
    }
  }

  /** Moves money. Concurrent calls are merged, and those of one payer keep their order. */
  transfer(transfer: Transfer): Promise<Done> {
    return this.#batches.transfer(transfer);
  }

  /** Reports a score. Concurrent calls are merged, and those of one player keep their order. */
  score(leaderboard: string, report: ScoreReport): Promise<Done> {
    return this.#batches.score(leaderboard, report);
  }

  /** Sends a message or a job. Concurrent calls are merged, and those of one key keep their order. */
  send(topic: string, message: Message): Promise<Sent> {
    return this.#batches.send(topic, message);
  }

  /** Acknowledges a message that you have polled yourself. Concurrent calls are merged. */
  ack(group: string, receipt: string): Promise<void> {
    return this.#batches.ack(group, receipt);
  }

  /** Starts a worker. */
  work(options: WorkerOptions, handler: (job: Job) => unknown): Worker {
    return new Worker(this.#nodes, this.#batches, options, handler);
  }

  /** Gives the `rows` of all pages of a list: `list('getAccounts', 'accounts', { prefix: 'a' })`. */
  async* list<N extends Name, Member extends Rows<Output<N>>>(
    name: N, rows: Member, input?: Input<N>,
  ): AsyncGenerator<Row<Output<N>[Member]>> {
    let next = input as Record<string, unknown> | undefined;
    do {
      const page = await call(this.#nodes, ROUTES[name], next ?? {}, {}) as Record<string, unknown>;
      yield* (page[rows as string] ?? []) as Row<Output<N>[Member]>[];
      // The messages of a partition go on at an offset.
      const { next_cursor: cursor, next_offset: offset } = page;
      if (offset != null && offset !== next?.offset) next = { ...next, offset, time: undefined };
      else next = cursor == null ? undefined : { ...next, cursor };
    } while (next);
  }

  /** Follows a stream. Events and topics resume where they were; the others begin again with their state. */
  stream<N extends StreamName>(name: N, input: Input<N>, options: StreamOptions = {}): AsyncGenerator<News> {
    return follow(this.#nodes, ROUTES[name], input as object, options);
  }

  /** Gives a user's nearby friends whenever they change. Report the user's own place with `postLocations`. */
  nearbyFriends(input: Input<'getFriendsLive'>, options: StreamOptions = {}): AsyncGenerator<NearbyFriend[]> {
    return nearbyFriends(this.#nodes, input, options);
  }
}
