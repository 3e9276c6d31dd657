/** A user of a page: finds controls by the words that are shown, and waits until they are there. */

const PATIENCE_MILLIS = 50_000;

const plain = (/** @type {string | null} */ text) => (text ?? '').replace(/\s+/g, ' ').trim();

/** An open dialog hides the rest of the page from its user. */
const scope = () => document.querySelector('dialog[open]') ?? document.body;

/** @template T @param {string} wanted @param {() => T} look @returns {Promise<NonNullable<T>>} */
async function until(wanted, look) {
  for (const end = Date.now() + PATIENCE_MILLIS; Date.now() < end;) {
    const found = document.querySelector('main:not([aria-busy=true])') && look();
    if (found) return found;
    await new Promise((next) => { setTimeout(next, 100); });
  }
  throw new Error(`${location.href} has no ${wanted}; it shows: ${plain(document.body.innerText).slice(0, 2000)}`);
}

/** @param {string} selector @param {string} words */
const named = (selector, words) => /** @type {HTMLElement[]} */ ([...scope().querySelectorAll(selector)]).filter(
  (one) => one.checkVisibility() && plain(one.ariaLabel ?? one.textContent).replace(' (optional)', '') === words);

/** Whether a part of a table lies beyond the edge of its card. @param {Element} part */
const isCut = (part) => (
  part.getBoundingClientRect().right > (part.closest('.scroll')?.getBoundingClientRect().right ?? Infinity) + 1);

Reflect.set(window, 'user', {
  /** @param {string} words @param {string} row words of the table row or card that has the control
   * @param {string} within a selector of its surroundings */
  async click(words, row, within) {
    const control = await until(`enabled control "${words}"`, () => named('a, button:enabled, summary', words).findLast(
      (one) => one.closest(within) && plain(one.closest('tr, li, section')?.textContent ?? '').includes(row)));
    control.click();
  },

  /** @param {string} label @param {string} value */
  async fill(label, value) {
    const field = /** @type {HTMLInputElement} */ (await until(`field "${label}"`, () => {
      const [found] = named('label, input, textarea', label);
      return found instanceof HTMLLabelElement ? found.control : found;
    }));
    field.focus();
    if (field.type === 'checkbox') field.checked = value === 'true';
    else field.value = value;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  },

  /** @param {string} words @param {boolean} isShown */
  sees: (words, isShown) => until(`${isShown ? '' : 'end of the '}text "${words}"`,
    () => plain(document.body.innerText).includes(words) === isShown),

  /** @param {string} words */
  isDisabled: (words) => until(`disabled button "${words}"`, () => named('button:disabled', words).length > 0),

  /** The violations of axe, a page that is wider than its window, cut amounts and actions, and files of other hosts. */
  async faults() {
    await until('content', () => true);
    /** @type {import('axe-core').AxeResults} */
    const { violations } = await Reflect.get(window, 'axe').run({ resultTypes: ['violations'], preload: false });
    const { scrollWidth, clientWidth } = document.documentElement;
    return [
      ...violations.map(({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`),
      ...(scrollWidth > clientWidth ? [`the page is ${scrollWidth} px wide`] : []),
      ...[...document.querySelectorAll('td.number, td button')].filter(isCut)
        .map((one) => `cut: ${plain(one.textContent)}`),
      ...[...document.querySelectorAll('.records td')].filter((one) => one.scrollWidth > one.clientWidth + 1)
        .map((one) => `overlaps: ${plain(one.textContent)}`),
      ...performance.getEntriesByType('resource').map(({ name }) => name)
        .filter((name) => !name.startsWith(location.origin) && !name.startsWith('data:')),
      ...errors,
    ].join('\n');
  },
});

/** @type {string[]} */
const errors = [];
addEventListener('error', (event) => errors.push(event.message));
addEventListener('unhandledrejection', (event) => errors.push(String(event.reason)));
addEventListener('securitypolicyviolation', (event) => errors.push(`${event.violatedDirective} ${event.blockedURI}`));
