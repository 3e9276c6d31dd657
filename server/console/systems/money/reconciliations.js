/** Reconciliations and their mismatches. */
import { find, get, send, url, withQuery } from '../../core/api.js';
import { action } from '../../core/forms.js';
import { list } from '../../core/list.js';
import {
  badge, card, counted, empty, figures, heading, html, id, nothing, number, source, table, time,
} from '../../core/ui.js';
import { amountColumn, amountField, page, statusFilter, to } from './common.js';

/** @typedef {import('../../core/api.js').Json} Json */

const grant = 'payments:operate';
const WATCHED = 10;
const DAY = { name: 'date', label: 'Day in UTC', type: 'date', optional: true };
const path = (/** @type {string} */ name) => url`/v1/reconciliations/${name}`;
const isOpen = (/** @type {Json} */ mismatch) => !mismatch.resolution;
const stage = (/** @type {Json} */ { stage: word }) => (
  ['finished', 'failed'].includes(word) ? badge(word) : badge(`comparing the ${word}`, 'warn'));
const shown = (/** @type {Json} */ answer) => ({ href: page.reconciliation(answer.reconciliation_id) });

/** @param {string | Blob} file @param {Record<string, string>} parameters */
const upload = async (file, parameters) => shown(
  await send('POST', withQuery('/v1/reconciliations', parameters), file, { 'Content-Type': 'text/csv' }));

/** @param {boolean} hasSandbox */
const starts = (hasSandbox) => [
  hasSandbox ? action({
    label: 'Compare the sandbox\'s file', grant, style: 'small',
    about: 'Uploads the sandbox\'s settlement file of today.',
    fields: [{ name: 'errors', label: 'Inject mismatches', type: 'checkbox' }],
    run: async ({ errors }) => upload(await get('/sandbox/settlements', { errors: errors || '' }), { psp: 'sandbox' }),
  }) : nothing,
  action({
    label: 'Upload a file', grant, style: 'small', about: 'Compares a settlement file of the provider with the books.',
    fields: [{ name: 'file', label: 'CSV file', type: 'file' }, DAY],
    run: ({ file, date }) => upload(file, { date }),
  }),
  action({
    label: 'Run now', grant, style: 'small', fields: [DAY], about: 'Starts the run that the node can make every night.',
    run: async (values) => shown(await send('POST', '/v1/reconciliations/run', values)),
  }),
];

/** @param {boolean} hasSandbox */
export const reconciliationList = (hasSandbox) => list({
  title: 'Reconciliations', path: '/v1/reconciliations', member: 'reconciliations', actions: starts(hasSandbox),
  none: empty('No reconciliations yet. Upload the provider\'s settlement file to compare it with the books.'),
  columns: [
    { label: 'Reconciliation', cell: (row) => to('reconciliation', row.reconciliation_id) },
    { label: 'Status', cell: stage },
    { label: 'Day', cell: (row) => row.date },
    { label: 'Lines', number: true, cell: (row) => number(row.lines) },
    { label: 'Mismatches', number: true, cell: (row) => number(row.mismatches) },
  ],
});

/** @param {Json} entry */
const assign = (entry) => action({
  label: 'Assign', grant, style: 'small', about: 'Without an order or a seller, the money stays unallocated.',
  fields: [{ name: 'order', label: 'Order', optional: true }, { name: 'seller', label: 'Seller', optional: true },
    { name: 'reason', label: 'Reason' }],
  run: ({ order, seller, reason }) => send('POST', '/v1/psp/entries/assign', { entry_id: entry.entry_id, reason,
    order_id: order || undefined, seller_id: seller || undefined, accept: !order && !seller })
    .then(() => ({ message: order || seller ? 'The entry is assigned.' : 'The entry is accepted as unallocated.' })),
});

const openingBalance = () => action({
  label: 'Set opening balance', grant, style: 'small',
  about: 'Sets your balance at the provider before the oldest entry. Reconciliation adds the entries to it.',
  fields: [amountField(), { name: 'currency', label: 'Currency', value: 'USD' }],
  run: (values) => send('POST', '/v1/psp/opening-balance', values)
    .then(() => ({ message: 'The opening balance is set.' })),
});

export const entryList = () => list({
  title: 'Entries of the provider', actions: openingBalance(),
  path: '/v1/psp/entries', member: 'entries', filters: [statusFilter('OPEN', 'PENDING', 'MATCHED', 'ASSIGNED')],
  none: empty('The node has read no balance transactions of Stripe.'),
  columns: [{ label: 'Entry', cell: (row) => id(row.entry_id) }, amountColumn('Amount'),
    { label: 'Status', cell: (row) => badge(row.status, row.status === 'OPEN' ? 'bad' : undefined) },
    { label: 'Reference', cell: (row) => row.reference || undefined },
    { label: 'Reason', cell: (row) => row.reason || undefined },
    { label: 'Created', cell: (row) => time(row.created_at) },
    { label: '', cell: (row) => (row.status === 'OPEN' ? assign(row) : nothing) }],
});

/** @param {string} name @param {Json} mismatch */
const resolve = (name, mismatch) => action({
  label: isOpen(mismatch) ? 'Resolve' : 'Change', grant, style: 'small', about: `Suggestion: ${mismatch.suggestion}`,
  fields: [{ name: 'action', label: 'Resolution', options: [['accept', 'Accept: move no money'],
    ['correct', 'Correct: book the difference']] }, { name: 'reason', label: 'Reason' }],
  run: (values) => send('POST', `${path(name)}/mismatches/${mismatch.mismatch_id}/resolve`, values)
    .then(({ resolution }) => ({ message: `The mismatch has the resolution "${resolution}".` })),
});

/** A reference names a payment, a refund, an account, a payment's dispute or nothing of ours. @param {Json} mismatch */
const reference = ({ kind, reference: name }) => (
  id(name, ['missing-here', 'open'].includes(kind)
    ? undefined : url`/console/search?q=${name.replace(/^dispute /, '')}`));

/** @type {import('../../core/router.js').View} */
export async function reconciliationPage({ name }) {
  const after = new URLSearchParams(location.search).get('after') ?? '0';
  const [run, mismatches] = await Promise.all([get(path(name)), get(`${path(name)}/mismatches`, { after })]);
  const last = Number(after) + mismatches.length;
  return html`${heading(html`Reconciliation of ${run.date} ${stage(run)}`, { about: id(name), parents: [
    { text: 'Payments', href: '/console/payments' },
    { text: 'Reconciliations', href: '/console/payments/reconciliations' }] })}
  ${figures({ Lines: number(run.lines), Matched: number(run.matched), Mismatches: number(run.mismatches),
    Unresolved: number(mismatches.filter(isOpen).length) })}
  ${mismatches.length > 0 && run.mismatches > last
    ? html`<p><a href="${page.reconciliation(name)}?after=${last}">Further mismatches</a></p>` : nothing}
  ${card('Mismatches', table('Mismatches', [
    { label: 'Kind', cell: (row) => badge(row.kind, isOpen(row) ? 'bad' : '') },
    { label: 'Reference', cell: reference },
    { label: 'Ours', number: true, cell: (row) => row.ours },
    { label: 'Theirs', number: true, cell: (row) => row.theirs },
    { label: 'Resolution', cell: (row) => html`${row.resolution ?? nothing}
      ${row.resolution?.startsWith('correct') ? nothing : resolve(name, row)}` },
  ], mismatches, empty(run.stage === 'finished' ? 'Everything matches.' : 'None so far.')))}
  ${source(`${path(name)}/mismatches`, mismatches)}`;
}

/** The newest reconciliations that have failed or have unresolved mismatches. */
export async function unresolved() {
  const runs = (await find('/v1/reconciliations', { limit: WATCHED }))?.reconciliations ?? [];
  return (await Promise.all(runs.map(async (/** @type {Json} */ run, /** @type {number} */ index) => {
    const href = page.reconciliation(run.reconciliation_id);
    if (index === 0 && run.stage === 'failed') return [{ text: `The reconciliation of ${run.date} has failed`, href }];
    const all = run.mismatches > 0 ? await find(`${path(run.reconciliation_id)}/mismatches`) : [];
    const open = all?.filter(isOpen).length;
    const text = `The reconciliation of ${run.date} has ${
      counted(open, 'unresolved mismatch', 'unresolved mismatches')}`;
    return open ? [{ text, href }] : [];
  }))).flat();
}
