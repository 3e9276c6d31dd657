// Sends the same jobs through a node and through BullMQ, in turns. perf/jobs describes the output.
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { Queue, Worker } from 'bullmq';
import { Pool } from 'undici';

/**
 * @typedef {object} Shape
 * @property {number} producers
 * @property {number} workers
 * @property {number} batch the jobs that a producer sends at once, and that a worker takes at once
 * @typedef {object} JobQueue
 * @property {() => Promise<unknown>} send sends one batch
 * @property {() => Promise<unknown>} close
 * @typedef {object} Server
 * @property {string} pid
 * @property {(name: string, shape: Shape, finished: (jobs: number) => void) => Promise<JobQueue>} open
 */

const [address, nodePid, redisPort, redisPid, rounds, warmupSeconds, turnSeconds, library] = process.argv.slice(2);
const windlass = new (await import(library)).Windlass({ url: `http://${address}` });
const PAYLOAD = 'x'.repeat(100);
const MICROS_PER_TICK = 10_000;
const pool = new Pool(`http://${address}`);
let queues = 0;

/**
 * @param {'PUT' | 'POST'} method
 * @param {string} path
 * @param {object} body
 */
async function call(method, path, body) {
  const headers = { 'content-type': 'application/json' };
  const response = await pool.request({ method, path, headers, body: JSON.stringify(body) });
  const text = await response.body.text();
  if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${text}`);
  return /** @type {{messages: {receipt: string}[], counted: number}} */ (JSON.parse(text));
}

/** @type {Server['open']} */
async function openTopic(name, { workers, batch }, finished) {
  await call('PUT', `/v1/topics/${name}`, {});
  let isOpen = true;
  const working = Array.from({ length: workers }, async (_, index) => {
    const poll = { member: `w${index}`, topics: [name], share: 'messages', limit: batch, wait_ms: 2000 };
    while (isOpen) {
      const receipts = (await call('POST', `/v1/groups/${name}/poll`, poll)).messages.map((job) => job.receipt);
      if (receipts.length > 0) finished((await call('POST', `/v1/groups/${name}/ack`, { receipts })).counted);
    }
    await call('POST', `/v1/groups/${name}/leave`, { member: poll.member });
  });
  const messages = Array(batch).fill({ value: PAYLOAD });
  return {
    send: () => call('POST', `/v1/topics/${name}/messages`, { messages }),
    close: () => {
      isOpen = false;
      return Promise.all(working);
    },
  };
}

/** @type {Server['open']} */
async function openLibrary(name, { workers }, finished) {
  await windlass.putTopic({ topic: name });
  // The acknowledgement is still to come, but the job keeps its slot until then.
  const worker = windlass.work({ group: name, topics: [name], concurrency: workers }, () => finished(1));
  return { send: () => windlass.send(name, { value: PAYLOAD }), close: () => worker.stop() };
}

/** @type {Server['open']} */
async function openBullQueue(name, { workers, batch }, finished) {
  const connection = { host: '127.0.0.1', port: Number(redisPort) };
  const queue = new Queue(name, { connection, defaultJobOptions: { removeOnComplete: true } });
  const worker = new Worker(name, async () => {}, { connection, concurrency: workers * batch });
  worker.on('completed', () => finished(1));
  await worker.waitUntilReady();
  const jobs = Array(batch).fill({ name: 'job', data: PAYLOAD });
  return {
    send: () => (batch === 1 ? queue.add('job', PAYLOAD) : queue.addBulk(jobs)),
    close: () => Promise.all([worker.close(), queue.close()]),
  };
}

/** @param {string} pid */
function cpuMicros(pid) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11);
  return (Number(user) + Number(system)) * MICROS_PER_TICK;
}

/**
 * Runs one turn, and returns its lines. A producer sends its next batch when the workers have finished one.
 * @param {string} key
 * @param {Server} server
 * @param {Shape} shape
 */
async function turn(key, server, shape) {
  /** @type {((value?: unknown) => void)[]} */
  const waiting = [];
  let finished = 0;
  const queue = await server.open(`jobs-${queues++}`, shape, (jobs) => {
    for (let job = 0; job < jobs; job++) {
      if (++finished % shape.batch === 0) waiting.shift()?.();
    }
  });
  const produceUntil = (/** @type {number} */ end) => Promise.all(Array.from({ length: shape.producers }, async () => {
    while (performance.now() < end) await Promise.all([new Promise((done) => waiting.push(done)), queue.send()]);
  }));
  // The workers connect and join in this time.
  await produceUntil(performance.now() + 500);
  finished = 0;
  const [began, cpuBefore] = [performance.now(), cpuMicros(server.pid)];
  await produceUntil(began + 1000 * Number(turnSeconds));
  const rate = 1000 * finished / (performance.now() - began);
  const cost = (cpuMicros(server.pid) - cpuBefore) / finished;
  await queue.close();
  return `${key}_per_s=${rate.toFixed(0)}\n${key}_cpu_us=${cost.toFixed(1)}`;
}

/**
 * Runs a turn of single transfers, and returns its lines.
 * @param {string} key
 * @param {number} callers
 * @param {(transfer: object) => Promise<unknown>} pay
 */
async function transfers(key, callers, pay) {
  let paid = 0;
  const began = performance.now();
  await Promise.all(Array.from({ length: callers }, async () => {
    for (; performance.now() < began + 1000 * Number(turnSeconds); paid++) {
      await pay({ from_account: 'bank', to_account: 'shop', amount: '0.01', currency: 'USD' });
    }
  }));
  const micros = 1000 * (performance.now() - began);
  return `${key}_per_s=${(1e6 * paid / micros).toFixed(0)}\n${key}_us=${(callers * micros / paid).toFixed(0)}`;
}

/** @param {object} transfer */
const withId = (transfer) => ({ ...transfer, transaction_id: crypto.randomUUID() });

/** @param {object} transfer */
async function payByFetch(transfer) {
  const [headers, body] = [{ 'content-type': 'application/json' }, JSON.stringify(withId(transfer))];
  const response = await fetch(`http://${address}/v1/transfers`, { method: 'POST', headers, body });
  const answer = await response.json();
  if (!response.ok) throw new Error(JSON.stringify(answer));
}

async function round() {
  const node = { pid: nodePid, open: openTopic };
  const bull = { pid: redisPid, open: openBullQueue };
  const single = { producers: 200, workers: 100, batch: 1 };
  const batches = { producers: 8, workers: 4, batch: 50 };
  return [
    await turn('single', node, single),
    await turn('library', { pid: nodePid, open: openLibrary }, single),
    await turn('bullmq_single', bull, single),
    await turn('batches', node, batches),
    await turn('bullmq_batches', bull, batches),
    await turn('waiting_2', node, { producers: 1, workers: 2, batch: 1 }),
    await turn('waiting_100', node, { producers: 1, workers: 100, batch: 1 }),
    await transfers('merged', 256, (transfer) => windlass.transfer(transfer)),
    await transfers('unmerged', 256, (transfer) => call('POST', '/v1/transfers', withId(transfer))),
    await transfers('lone', 1, (transfer) => windlass.transfer(transfer)),
    await transfers('fetched', 1, payByFetch),
  ].join('\n');
}

await windlass.putAccount({ account_id: 'bank', currency: 'USD', kind: 'external' });
await windlass.putAccount({ account_id: 'shop', currency: 'USD' });
while (performance.now() < 1000 * Number(warmupSeconds)) await round();
for (let number = 1; number <= Number(rounds); number++) console.log(`round=${number}\n${await round()}`);
await pool.close();
