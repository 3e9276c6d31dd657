/** The actions that end a debt or stop a payout. */
import { get, send, url } from '../../core/api.js';
import { action } from '../../core/forms.js';
import { money } from '../../core/ui.js';
import { isZero } from './common.js';

/** @typedef {import('../../core/api.js').Json} Json */

const grant = 'payments:operate';
const REASON = { name: 'reason', label: 'Reason' };

/** @param {Json} payment */
export const hasDebt = ({ owed, unassigned }) => !isZero(owed) || !isZero(unassigned);

/** @param {string} name of the payment @param {string} [style] */
export const endDebt = (name, style) => action({
  label: 'End debt', grant, style, about: 'Ends a debt of the payment without a refund. This cannot be undone.',
  async fields() {
    const { owed, unassigned, currency } = await get(url`/v1/payments/${name}`);
    const options = Object.entries({
      ...(!isZero(owed) && { settled: `I have paid the buyer ${money(owed, currency)} myself`,
        waived: `The sellers get ${money(owed, currency)} back` }),
      ...(!isZero(unassigned) && { accepted: `I bear the unassigned ${money(unassigned, currency)}` }),
    });
    if (options.length === 0) throw new Error('The payment has no debt any more.');
    return [{ name: 'resolution', label: 'Resolution', options }, REASON];
  },
  run: async (values) => (hasDebt(await send('POST', url`/v1/payments/${name}/end-debt`, values))
    ? { message: 'The payment still has a debt.', tone: 'warn' } : { message: 'The payment has no debt now.' }),
});

/** The node refuses any other amount than the debt. @param {Json} debt @param {string} [style] */
export function writeOff({ seller_id: seller, amount: signed, currency }, style) {
  const amount = signed.replace('-', '');
  return action({
    label: 'Write off', grant, style, fields: [REASON],
    about: `You bear the ${money(amount, currency)} that ${seller} owes. Waiting payouts to this seller are stopped.`,
    run: ({ reason }) => send('POST', url`/v1/sellers/${seller}/end-debt`, { amount, reason })
      .then(() => ({ message: 'The seller owes nothing now.' })),
  });
}

/** @param {Json} stay @param {string} [style] */
export const waive = ({ reservation_id: name, balance, currency }, style) => action({
  label: 'Waive debt', grant: `hotel:operate:${name}`, style, fields: [REASON],
  about: `The guest no longer has to pay the open ${money(balance, currency)}.`,
  run: (values) => send('POST', url`/v1/reservations/${name}/end-debt`, values)
    .then(() => ({ message: 'The guest owes nothing now.' })),
});

/** @param {Json} payout */
export const cancelPayout = ({ payout_id: name, amount, currency }) => action({
  label: 'Cancel payout', grant, style: 'small danger',
  about: `Returns ${money(amount, currency)} to the seller's balance, unless the provider may have the request.`,
  run: () => send('POST', url`/v1/payouts/${name}/cancel`, {}).then(() => ({ message: 'The payout is stopped.' })),
});
