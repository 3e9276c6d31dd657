/** The field for a query, which completes the names of metrics. */
import { render } from '/console/lib/lit-html.js';
import { html, nothing } from '../../core/ui.js';

/** @typedef {{expr: string, names: string[], error?: string}} Editing */

const OFFERS_MAX = 8;

/** A metric's name as a selector. @param {string} name */
export const selector = (name) => (/^[a-zA-Z_:][\w:]*$/.test(name) ? name : `{${JSON.stringify(name)}}`);

/** The word that ends a text, unless it is in a string, a range or the labels of a selector. @param {string} text */
function lastWord(text) {
  const bare = text.replace(/"(\\.|[^"\\])*"|'(\\.|[^'\\])*'|`[^`]*`/g, ' ');
  return /["'`]|\{[^}]*$|\[[^\]]*$/.test(bare) ? '' : /(?<![\w:.])[a-zA-Z_:][\w:.]*$/.exec(bare)?.[0] ?? '';
}

customElements.define('w-promql', class extends HTMLElement {
  /** @type {Editing} */
  #editing = { expr: '', names: [] };

  /** @type {string[]} */
  #offers = [];

  #chosen = -1;

  /** @param {Editing} editing */
  set editing(editing) {
    this.#editing = editing;
    this.#draw();
  }

  get #field() {
    return /** @type {HTMLTextAreaElement} */ (this.querySelector('textarea'));
  }

  get #word() {
    return lastWord(this.#field.value.slice(0, this.#field.selectionStart));
  }

  /** @param {string} word empty closes the list */
  #offer(word) {
    const wanted = word.toLowerCase();
    const place = (/** @type {string} */ name) => name.toLowerCase().indexOf(wanted);
    const found = word ? this.#editing.names.filter((name) => place(name) >= 0 && name !== word) : [];
    this.#offers = found.sort((one, other) => place(one) - place(other)).slice(0, OFFERS_MAX);
    this.#chosen = -1;
    this.#draw();
  }

  /** @param {string} name */
  #accept(name) {
    const { selectionStart: caret, value } = this.#field;
    const rest = value.slice(caret).search(/[^\w:]|$/);
    this.#field.setRangeText(selector(name), caret - this.#word.length, caret + rest, 'end');
    this.#offer('');
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const count = this.#offers.length;
    if (count > 0 && ['ArrowDown', 'ArrowUp'].includes(event.key)) {
      this.#chosen = (event.key === 'ArrowDown' ? this.#chosen + 1 : Math.max(this.#chosen, 0) + count - 1) % count;
      this.#draw();
    } else if (this.#chosen >= 0 && ['Enter', 'Tab'].includes(event.key)) {
      this.#accept(this.#offers[this.#chosen]);
    } else if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
      this.#offer('');
      this.#field.form?.requestSubmit();
    } else {
      if (/^(Escape|ArrowLeft|ArrowRight|Home|End)$/.test(event.key)) this.#offer('');
      return;
    }
    event.preventDefault();
  }

  #draw() {
    const { expr, error } = this.#editing;
    const close = () => this.#offer('');
    // A press on an offer must leave the focus in the field.
    const keepFocus = (/** @type {Event} */ event) => event.preventDefault();
    render(html`<div class="field"><label for="expr">PromQL query</label>
      <textarea id="expr" name="expr" rows="2" .value=${expr} spellcheck="false" autocapitalize="off" autocomplete="off"
        aria-autocomplete="list" aria-controls="offers" aria-describedby="expr-notes"
        aria-activedescendant=${this.#chosen < 0 ? nothing : `offer-${this.#chosen}`}
        aria-invalid=${error ? 'true' : nothing} @input=${() => this.#offer(this.#word)} @blur=${close} @click=${close}
        @keydown=${(/** @type {KeyboardEvent} */ event) => this.#press(event)}></textarea>
      <div><div id="offers" role="listbox" aria-label="Metric names" ?hidden=${this.#offers.length === 0}
        @mousedown=${keepFocus}>${this.#offers.map((name, i) => html`<button type="button" role="option" tabindex="-1"
          id="offer-${i}" aria-selected=${i === this.#chosen} @click=${() => this.#accept(name)}>${name}</button>`)}
      </div></div>
      <div id="expr-notes" class=${error ? 'error' : 'quiet'} aria-live="polite">
        ${error ?? 'Type a part of a name to complete it. Enter runs the query.'}</div></div>`, this);
  }
});

/** @param {Editing} editing */
export const editor = (editing) => html`<w-promql .editing=${editing}></w-promql>`;
