// node stories.mjs STORY DIRECTORY URL...: the stories of LibrariesIT. stories.py tells the same.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { BadSignature, type Job, Refused, Unknown, verifyWebhook, Windlass } from 'windlass';

const [story = '', directory, ...url] = process.argv.slice(2);
const key = process.env.WINDLASS_KEY;
const windlass = new Windlass({ url, key });
const range = (count: number) => [...Array(count).keys()];
const money = (from_account: string, to_account: string, amount: string) =>
  ({ from_account, to_account, amount, currency: 'USD' });

function outcomes(calls: Promise<unknown>[]): Promise<string[]> {
  return Promise.all(calls.map((call) => call.then(() => 'done', (error: unknown) => {
    if (error instanceof Refused) return error.code;
    if (error instanceof Unknown) return 'unknown';
    throw error;
  })));
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await pause(10);
}

async function open(...accounts: string[]): Promise<void> {
  await windlass.putAccount({ account_id: 'bank', currency: 'USD', kind: 'external' });
  for (const account_id of accounts) await windlass.putAccount({ account_id, currency: 'USD' });
}

/** Each payer gets 4.00. In their order, its payments are done, refused, done and done. */
async function pay(payer: string): Promise<void> {
  await windlass.transfer(money('bank', payer, '4.00'));
  assert.deepEqual(
    await outcomes(['2.00', '3.00', '1.00'].map((amount) => windlass.transfer(money(payer, 'shop', amount)))),
    ['done', 'insufficient-funds', 'done']);
  await windlass.postTransfers(money(payer, 'shop', '1.00'));
}

/** Goes on until the file `stop` exists, while the test makes trouble. */
async function trouble(): Promise<void> {
  const payers = range(4).map((index) => `payer-${index}`);
  await open('shop', ...payers);
  await windlass.postLeaderboards({ id: 'race' });
  await windlass.putTopic({ topic: 'jobs', partitions: 3, max_deliveries: 99 });
  const next = new Map<string | null, number>();
  const terms = { group: 'g', topics: ['jobs'], concurrency: 8, visibleSeconds: 3, backOffSeconds: () => 0 };
  const worker = windlass.work({ ...terms, share: 'keys', onError: () => {} }, (job) => {
    if (job.value === '1' && job.delivery === 1) throw new Error('once');
    if (Number(job.value) === (next.get(job.key) ?? 0)) next.set(job.key, Number(job.value) + 1);
  });
  let [rounds, received] = [0, 0];
  const ending = new AbortController();
  const input = { account_id: 'shop', types: 'transfer.succeeded' };
  const following = (async () => {
    for await (const event of windlass.stream('getEvents', input, ending)) received += Number(Boolean(event.data));
  })();
  for (; !existsSync(`${directory}/stop`); rounds++) {
    await Promise.all(payers.flatMap((payer) => [
      pay(payer),
      windlass.score('race', { user: 'ann', delta: 1 }),
      ...range(2).map((index) => windlass.send('jobs', { key: payer, value: 2 * rounds + index })),
    ]));
    assert.equal((await windlass.getAccountBalance({ account_id: 'payer-0' })).posted, '0.00');
    assert.equal((await windlass.getAccountBalance({ account_id: 'shop' })).posted, `${16 * rounds + 16}.00`);
  }
  await until(() => received >= 12 * rounds && payers.every((payer) => next.get(payer) === 2 * rounds));
  ending.abort();
  await Promise.all([worker.stop(), following]);
  assert.equal(received, 12 * rounds);
  console.log(rounds);
}

async function merging(): Promise<void> {
  await open('ann');
  const good = { ...money('bank', 'ann', '1.00'), transaction_id: 'first' };
  assert.deepEqual(await outcomes([
    windlass.transfer(good),
    windlass.transfer(money('bank', 'ann', '1.234')),
    windlass.transfer({ ...good, amount: '2.00' }),
    windlass.transfer({ ...money('bank', 'ann', '1.00'), value_date: '2020-01-02' }),
    windlass.transfer(money('ann', 'bank', '9.00')),
  ]), ['done', 'amount-scale', 'idempotency-mismatch', 'done', 'insufficient-funds']);
  assert.equal((await windlass.transfer(good)).replayed, true);
  await Promise.all(range(2500).map(() => windlass.transfer(money('bank', 'ann', '0.01'))));
  let rows = 0;
  for await (const row of windlass.list('getAccountStatement', 'rows', { account_id: 'ann' })) rows += row.leg + 1;
  assert.equal(rows, 2503);

  await windlass.putSeller({ seller_id: 'new', name: 'New', currency: 'USD' });
  const payout = { payout_id: 'own', seller_id: 'new', amount: '5.00' };
  assert.deepEqual(await outcomes([windlass.postPayouts(payout)]), ['insufficient-balance']);

  await windlass.putTopic({ topic: 't' });
  const messages = [{ value: 'a' }, { partition: 9 }, { value: 'x'.repeat(9_000_000) }, { value: 'b' }];
  assert.deepEqual(await outcomes(messages.map((message) => windlass.send('t', message))),
    ['done', 'partition-not-found', 'body-too-large', 'done']);
  const polled = (await windlass.postGroupPoll({ group: 'g', member: 'm', topics: ['t'] })).messages;
  assert.deepEqual(polled.map((job) => job.value), ['a', 'b']);
  const receipts = [polled[0]?.receipt ?? '', 'gone'];
  assert.deepEqual(await outcomes(receipts.map((receipt) => windlass.ack('g', receipt))), ['unknown', 'unknown']);
  assert.deepEqual(await outcomes([windlass.ack('g', 'gone')]), ['receipt-expired']);
}

/** Each call has the key of its own moment. */
async function keys(): Promise<void> {
  let current = '';
  const shared = new Windlass({ url, key: () => Promise.resolve(current) });
  const tenants = await Promise.all([1, 2].map((tenant) =>
    windlass.postKeys({ name: 'k', grants: ['read', 'write', 'operate'], tenant })));
  const each = <T,>(act: (index: number) => Promise<T>) => Promise.all(tenants.map(({ key: own = '' }, index) => {
    current = own;
    return act(index);
  }));
  await each(() => shared.putAccount({ account_id: 'bank', currency: 'USD', kind: 'external' }));
  await each(() => shared.putAccount({ account_id: 'ann', currency: 'USD' }));
  await each((index) => shared.transfer(money('bank', 'ann', `${index + 1}.00`)));
  const balances = await each(() => shared.getAccountBalance({ account_id: 'ann' }));
  assert.deepEqual(balances.map(({ posted }) => posted), ['1.00', '2.00']);
}

async function bodies(): Promise<void> {
  await windlass.putAlertRule({ name: 'r', body: 'groups: [{name: g, rules: [{alert: A, expr: up == 0}]}]' });
  await windlass.postApiV2Alerts({ body: [{ labels: { alertname: 'B' } }] });
  await windlass.putMetricsJob({ group: 'backup/instance/db', body: 'bytes 4\n' });
  assert.match(JSON.stringify(await windlass.getPushes()), /"instance":"db"/);
  await windlass.putTopic({ topic: 'pages', retention_bytes: null });
  await Promise.all(range(5).map((value) => windlass.send('pages', { value })));
  const values = [];
  const pages = { topic: 'pages', partition: 0, offset: 1, limit: 2 };
  for await (const { value } of windlass.list('getTopicPartitionMessages', 'messages', pages)) values.push(value);
  assert.deepEqual(values, ['1', '2', '3', '4']);
}

async function numbers(): Promise<void> {
  await windlass.postLeaderboards({ id: 'big' });
  await windlass.postLeaderboards({ id: 'fine', decimals: 9 });
  await windlass.score('big', { user: 'a/b ü', score: 9007199254740993n });
  await windlass.score('fine', { user: 'ann', score: '1234567890.123456789' });
  assert.equal((await windlass.getLeaderboardUser({ id: 'big', user: 'a/b ü' })).score, 9007199254740993n);
  assert.equal((await windlass.getLeaderboardUser({ id: 'fine', user: 'ann' })).score, '1234567890.123456789');
  assert.deepEqual((await windlass.getLeaderboards({ search: 'fin' })).leaderboards.map((one) => one.id), ['fine']);
}

async function working(): Promise<void> {
  await windlass.putTopic({ topic: 'slow', max_deliveries: 2 });
  await Promise.all(['long', 'bad'].map((value) => windlass.send('slow', { value })));
  const seen: Job[] = [];
  const terms = { group: 'w', topics: ['slow'], concurrency: 3, visibleSeconds: 3, onError: () => {} };
  const worker = windlass.work(terms, async (job) => {
    seen.push(job);
    if (job.value === 'bad') throw new Error('no paper');
    await pause(7000);
  });
  await until(() => seen.length >= 3);
  await worker.stop();
  assert.deepEqual(seen.map((job) => `${job.value} ${job.delivery}`), ['long 1', 'bad 1', 'bad 2']);
  assert.match((await windlass.getTopicDeadLetters({ topic: 'slow' })).messages[0]?.reason ?? '', /no paper/);
  const group = await windlass.getGroup({ group: 'w' });
  assert.deepEqual([group.members, group.partitions.map((one) => one.lag)], [[], [0]]);
}

async function webhooks(): Promise<void> {
  const requests: [Record<string, string>, string][] = [];
  const server = createServer(async (request, response) => {
    requests.push([request.headers as Record<string, string>, await text(request)]);
    response.end();
  });
  await new Promise((listening) => server.listen(0, '127.0.0.1', () => listening(0)));
  const target = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const { secret = '' } = await windlass.putWebhook({ webhook_id: 'w', url: target, events: ['shop.opened'] });
  await windlass.postWebhooksAnnouncements({ event: 'shop.opened', data: { shop: 'Zoë' } });
  await until(() => requests.length > 0);
  server.close();
  const [headers, body] = requests[0] as [Record<string, string>, string];
  assert.deepEqual((await verifyWebhook(secret, headers, body)).data, { shop: 'Zoë' });
  await assert.rejects(verifyWebhook(secret, headers, `${body} `), BadSignature);
  await assert.rejects(verifyWebhook(secret, { ...headers, 'webhook-timestamp': '1' }, body), BadSignature);
}

/** The gateway loses the first answer to each request, and refuses the second. */
async function doubt(): Promise<void> {
  const calls = [windlass.transfer(money('a', 'b', '1.00')), windlass.postHolds(money('a', 'b', '1.00'))];
  assert.deepEqual(await outcomes(calls), ['unknown', 'unknown']);
  assert.deepEqual(await outcomes([windlass.getAccount({ account_id: 'a' })]), ['forbidden']);
  const named = { ...money('a', 'b', '2.00'), transaction_id: 'own' };
  assert.deepEqual(await outcomes([windlass.transfer(named)]), ['unknown']);
  assert.deepEqual(await outcomes([windlass.transfer(named)]), ['unknown']);
}

/** The gateway loses the answer to the message "lost". */
async function kafka(): Promise<void> {
  await windlass.putTopic({ topic: 't' });
  assert.deepEqual(await outcomes([windlass.send('t', { value: 'a' }), windlass.send('t', { message_id: 'own' })]),
    ['done', 'invalid-field']);
  assert.deepEqual(await outcomes([windlass.send('t', { value: 'lost' })]), ['unknown']);
  await windlass.postTopicMessages({ topic: 't', messages: [{ value: 'b' }] });
  const { messages } = await windlass.getTopicPartitionMessages({ topic: 't', partition: 0, offset: 'earliest' });
  assert.deepEqual(messages.map((message) => message.value), ['a', 'lost', 'b']);
}

const stories: Record<string, () => Promise<void>> =
  { trouble, merging, keys, bodies, numbers, working, webhooks, doubt, kafka };
await (stories[story] ?? assert.fail(`no story ${story}`))();
