/** An error response of a node, or what stands for one: a lost answer, or a pending one. */
export interface Problem {
  code: string;
  status: number;
  detail?: string;
  outcome: 'not-executed' | 'rejected' | 'unknown';
  retry: 'never' | 'same-id' | 'new-id' | 'later';
  errors?: { pointer: string; detail: string }[];
  /** The header `Retry-After`, in milliseconds. */
  retryAfterMs?: number;
}

function describe({ code, detail, errors }: Problem): string {
  const reason = errors?.map((error) => `${error.pointer} ${error.detail}`.trim()).join('; ') || detail;
  return reason ? `${code}: ${reason}` : code;
}

/** The call has changed nothing. */
export class Refused extends Error {
  override readonly name = 'Refused';
  /** The reason, such as `insufficient-funds`. */
  readonly code: string;

  constructor(readonly problem: Problem, readonly id?: string) {
    super(describe(problem));
    this.code = problem.code;
  }
}

/** The call may have been executed. Repeat it with this `id` to learn its outcome. */
export class Unknown extends Error {
  override readonly name = 'Unknown';

  constructor(readonly problem: Problem, readonly id?: string) {
    super(`the outcome${id ? ` of ${id}` : ''} is unknown (${describe(problem)})`);
  }
}

export function unanswered(code: string, detail?: string): Problem {
  return { code, status: 0, detail, outcome: 'unknown', retry: 'same-id' };
}

/** `read` changes nothing, `idempotent` counts once however often it is sent, and `once` does not. */
export type Safety = 'read' | 'idempotent' | 'once';

/** Doubles from 25 ms to 2 s. `jitter` lies between 0 and 1. */
export function backOff(failures: number, jitter: number, problem?: Problem): number {
  return Math.max(problem?.retryAfterMs ?? 0, Math.min(2000, 25 * 2 ** failures)) * (1 + jitter / 2);
}

const DOUBTED_MAX = 100_000;
/** The latest ids of this process that have ended as `Unknown`. */
const doubted = new Set<string>();

/** Decides whether one call is sent again, and how it ends if not. */
export class Attempts {
  private failures = 0;
  private isInDoubt: boolean;
  private readonly deadline: number;

  /** An id that the caller has given (`isOwn`) may be that of an earlier call. */
  constructor(public safety: Safety, deadlineMs: number, public id?: string, private readonly isOwn = false) {
    this.isInDoubt = isOwn && doubted.has(id ?? '');
    this.deadline = performance.now() + deadlineMs;
  }

  get remainingMs(): number {
    return this.deadline - performance.now();
  }

  /** Returns the pause before the next attempt in milliseconds, or the error that ends the call. */
  after(problem: Problem, jitter: number): number | Refused | Unknown {
    // Only a refusal that is recorded under the id tells what became of earlier attempts.
    if (problem.outcome === 'rejected' || this.safety === 'read') this.isInDoubt = false;
    this.isInDoubt ||= problem.outcome === 'unknown';
    const pause = backOff(this.failures++, jitter, problem);
    const mayRepeat = problem.retry === 'same-id' && !(this.isInDoubt && this.safety === 'once');
    if (mayRepeat && pause < this.remainingMs) return pause;
    // A rule such as `sold-out` refuses only a new id. A full or busy node has not looked at the id.
    const isByRule = problem.retry === 'later' && problem.status >= 400 && problem.status < 500;
    const isPassing = problem.outcome !== 'rejected' && ['same-id', 'later'].includes(problem.retry) && !isByRule;
    if (!this.isInDoubt && !(this.isOwn && isPassing)) return new Refused(problem, this.id);
    if (this.id !== undefined) doubted.add(this.id);
    if (doubted.size > DOUBTED_MAX) doubted.delete(doubted.values().next().value ?? '');
    return new Unknown(problem, this.id);
  }
}

/** Resolves after that time, or at once when `signal` aborts. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const timer = setTimeout(wake, signal?.aborted ? 0 : ms);
    signal?.addEventListener('abort', wake);
  });
}

/** Resolves when the callers that are ready to run have run. */
export function nextTurn(): Promise<void> {
  const { setImmediate } = globalThis as { setImmediate?: (action: () => void) => void };
  return setImmediate ? new Promise((resolve) => setImmediate(resolve)) : Promise.resolve();
}
