/** Fields, filters, and actions that confirm in a dialog. */
import { render } from '/console/lib/lit-html.js';
import { Problem, messageOf, newId } from './api.js';
import { go, here, query, refresh } from './router.js';
import { may } from './session.js';
import { html, nothing, notice, toast } from './ui.js';

/**
 * @typedef {import('./api.js').Json} Json
 * @typedef {object} Field
 * @property {string} name the member of the request: the node's errors about it are shown at this field
 * @property {string} label
 * @property {string} [type] that of an `input`, or `textarea`
 * @property {string | number | boolean} [value]
 * @property {(string | [string, string])[]} [options] makes it a choice of values, or of values with labels
 * @property {string[]} [suggestions] values that complete what is typed
 * @property {{markup: unknown, read: (form: HTMLFormElement) => unknown}} [group] makes it several controls
 * @property {string} [hint]
 * @property {RegExp} [codes] those of the refusals that are about this field although they name no member
 * @property {boolean} [optional]
 * @typedef {object} Result
 * @property {string} [message] says what has happened
 * @property {import('./ui.js').Tone} [tone]
 * @property {string} [href] the page to go to
 * @property {unknown} [show] content that stays in the dialog, such as a secret
 * @property {Action} [next] a further step, whose dialog takes the place of this one
 * @typedef {object} Action
 * @property {string} label of the button, the dialog, and the button that confirms
 * @property {string} grant such as `wallet:write:alice`; without it the button is disabled
 * @property {unknown} [about] the consequence, in a sentence
 * @property {Field[] | (() => Promise<Field[]>)} [fields]
 * @property {string} [style] `primary`, `danger` and `small`, separated by spaces
 * @property {(values: Record<string, Json>, id: string) => Promise<Result>} run gets the fields that are not empty,
 *   and an idempotency key that stays the same until the node has refused the request for good
 */

/** @param {Field} field @param {string} scope makes its ids unique @param {string} [error] */
export function input(field, scope, error) {
  const { name, label, type = 'text', value = '', options, suggestions, hint } = field;
  const [own, notes, list] = ['field', 'notes', 'list'].map((kind) => `${scope}-${name}-${kind}`);
  const [needed, invalid] = [!field.optional && type !== 'checkbox', error ? 'true' : nothing];
  const note = html`
    <div id=${notes} class=${error ? 'error' : 'quiet'} ?hidden=${!error && !hint}>${error ?? hint}</div>`;
  if (field.group) {
    return html`<fieldset class="field" aria-describedby=${notes}><legend>${label}</legend>
      ${field.group.markup}${note}</fieldset>`;
  }
  let control = html`<input id=${own} name=${name} type=${type} .value=${String(value)} .checked=${value === true}
    ?required=${needed} step=${type === 'number' ? 'any' : nothing} list=${suggestions ? list : nothing}
    autocomplete="off" aria-invalid=${invalid} aria-describedby=${notes}>`;
  if (options) {
    const pairs = options.map((option) => (Array.isArray(option) ? option : [option, option]));
    control = html`<select id=${own} name=${name} aria-invalid=${invalid} aria-describedby=${notes}>${pairs.map(
      ([key, text]) => html`<option value=${key} .selected=${key === value}>${text}</option>`)}</select>`;
  } else if (type === 'textarea') {
    control = html`<textarea id=${own} name=${name} .value=${String(value)} ?required=${needed} spellcheck="false"
      aria-invalid=${invalid} aria-describedby=${notes}></textarea>`;
  }
  return html`<div class="field"><label for=${own}>${label}</label>${control}
    ${suggestions && html`<datalist id=${list}>${suggestions.map((one) => html`<option value=${one}>`)}</datalist>`}
    ${note}</div>`;
}

/** A form whose values are parameters of the address. @param {Field[]} fields @param {string} [label] */
export function filters(fields, label = 'Filter') {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const cursors = [...new URLSearchParams(location.search).keys()].filter((name) => name.endsWith('cursor'));
    go(here(Object.fromEntries([...cursors.map((name) => [name, '']),
      ...fields.map(({ name }) => [name, String(data.get(name) ?? '').trim()])])));
  };
  return html`<form class="row filters" @submit=${submit}>
    ${fields.map((field) => input({ optional: true, ...field, value: query(field.name) || field.value }, 'filter'))}
    <button>${label}</button></form>`;
}

/** An error at one field, for checks that the node cannot make. @param {string} name @param {string} detail */
export const invalid = (name, detail) => new Problem(400, { detail, errors: [{ pointer: `/${name}`, detail }] });

/** @param {HTMLFormElement} form @param {Field[]} fields */
function valuesOf(form, fields) {
  return Object.fromEntries(fields.flatMap(({ name, type, group }) => {
    if (group) return [[name, group.read(form)]];
    const control = /** @type {HTMLInputElement} */ (form.querySelector(`[name="${name}"]`));
    const text = type === 'textarea' ? control.value : control.value.trim();
    /** @type {Record<string, () => unknown>} */
    const readers = {
      checkbox: () => control.checked,
      number() {
        if (Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER) return Number(text);
        throw invalid(name, 'A browser would round this number: send it through the API.');
      },
      file: () => control.files?.[0],
      'datetime-local': () => new Date(text).toISOString(),
    };
    return text === '' && type !== 'checkbox' ? [] : [[name, readers[type ?? '']?.() ?? text]];
  }));
}

/** The node's sentence about a member, with the label and no pattern. @param {string} detail @param {Field} field */
function reworded(detail, { name, label }) {
  const [, member, rest] = /^(\S+) (must .*)/.exec(detail) ?? [];
  if (!member?.split('/').includes(name)) return detail;
  return `${label} ${rest.replace(/, for example [[{].*/, '')
    .replace(/^must match \^\[([^^\]]+)]\{(\d+),(\d+)}\$/, 'must have $2 to $3 of the characters [$1]')
    .replace(/^must match \^.*\$, for example/, 'must be written like')
    .replace(/^must match \^.*\$$/, 'does not have the right form')}.`;
}

/** @param {unknown} error @param {Field} field */
function errorAt(error, field) {
  if (!(error instanceof Problem)) return undefined;
  const own = error.errors.find((one) => (one.pointer ?? one.parameter ?? '').split('/').includes(field.name));
  if (own) return reworded(own.detail, field);
  return field.codes?.test(error.code) ? error.message : undefined;
}

/**
 * The request of a dialog. While it may have been executed, it can only be repeated, with the same values and the
 * same id: a later refusal such as a rate limit says nothing about the first try.
 * @param {Action['run']} run
 */
function attempts(run) {
  let id = newId();
  /** @type {Record<string, Json> | undefined} */
  let doubted;
  return {
    isInDoubt: () => doubted !== undefined,
    /** @param {Record<string, Json>} entered */
    async send(entered) {
      const values = doubted ?? entered;
      try {
        return await run({ ...values }, id);
      } catch (error) {
        if (!(error instanceof Problem)) throw error;
        if (error.outcome === 'unknown') doubted = values;
        else if (!doubted || error.outcome === 'rejected' || error.status === 400) [doubted, id] = [undefined, newId()];
        throw error;
      }
    },
  };
}

/** @param {Action} offer */
async function open({ label, about, run, style = '', fields: given = [] }) {
  const fields = Array.isArray(given) ? given : await given();
  // A double click has read the fields twice.
  if (document.querySelector('dialog[open]')) return;
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.setAttribute('aria-labelledby', 'dialog-title');
  dialog.addEventListener('close', () => dialog.remove());
  const title = html`<h2 id="dialog-title">${label}</h2>`;
  const close = (/** @type {string} */ text) => html`
    <button type="button" @click=${() => dialog.close()}>${text}</button>`;
  const request = attempts(run);

  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    draw(true);
    try {
      const result = await request.send(valuesOf(/** @type {HTMLFormElement} */ (event.target), fields));
      if (result.next && dialog.open) {
        dialog.close();
        await open(result.next);
      } else if (result.show) {
        render(html`<div class="stack">${title}${result.show}<div class="row end">${close('Done')}</div></div>`,
          dialog);
        dialog.querySelector('button')?.focus();
      } else {
        dialog.close();
      }
      if (result.message) toast(result.message, result.tone);
      if (result.href) go(result.href);
      else refresh();
    } catch (error) {
      if (!dialog.open) toast(messageOf(error), 'bad');
      draw(false, error);
      /** @type {HTMLElement | null} */ (
        dialog.querySelector('[aria-invalid]:enabled') ?? dialog.querySelector('.primary'))?.focus();
    }
  };

  /** @param {boolean} isBusy @param {unknown} [error] */
  function draw(isBusy, error) {
    const isGeneral = error && !fields.some((field) => errorAt(error, field));
    render(html`<form class="stack" @submit=${submit}>${title}${about && html`<p>${about}</p>`}
      <fieldset class="stack" ?disabled=${isBusy || request.isInDoubt()} ?hidden=${fields.length === 0}>
      ${fields.map((field) => input({ ...field, label: field.label + (field.optional ? ' (optional)' : '') },
    'dialog', errorAt(error, field)))}</fieldset>
      <div role="alert" class="stack">${isGeneral ? notice(messageOf(error), 'bad') : nothing}
        ${request.isInDoubt() ? notice('Confirm again to repeat this request. A new dialog sends a new one.', 'warn')
    : nothing}</div>
      <div class="row end">${close('Back')}<button class="primary ${style.includes('danger') ? 'danger' : ''}"
        ?disabled=${isBusy}>${label}</button></div></form>`, dialog);
  }

  draw(false);
  dialog.showModal();
}

/** A button that asks for its fields and a confirmation, and then acts. @param {Action} offer */
export function action(offer) {
  const isAllowed = may(offer.grant);
  const lack = `The key lacks the grant ${offer.grant.split(':', 2).join(':')}`;
  return html`<button type="button" class=${offer.style ?? ''} ?disabled=${!isAllowed}
    title=${isAllowed ? nothing : lack}
    @click=${() => open(offer).catch((error) => toast(messageOf(error), 'bad'))}>${offer.label}</button>`;
}

/** A success, with the node's warnings. @param {Json} answer @param {string} message @returns {Result} */
export const warned = (answer, message) => (answer.warnings?.length > 0
  ? { message: `${message} Warning: ${answer.warnings.join('; ')}`, tone: 'warn' } : { message });

/** The items of a field that lists them. @param {string} text */
export const words = (text) => text.split(/[\s,]+/).filter(Boolean);
