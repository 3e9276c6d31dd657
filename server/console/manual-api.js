// The endpoints of /openapi.json in Swagger UI, whose script the page has loaded.

/**
 * Keeps the operations whose system, method, path and summary have every word. Swagger UI's own
 * filter looks at the system alone.
 * @param {any} systems an immutable map of Swagger UI
 * @param {string} phrase
 */
function opsFilter(systems, phrase) {
  const words = phrase.toLowerCase().split(/\s+/);
  /** @type {(system: string) => (operation: any) => boolean} */
  const matches = (system) => (operation) => {
    const summary = operation.getIn(['operation', 'summary']);
    const text = [system, operation.get('method'), operation.get('path'), summary].join(' ');
    return words.every((word) => text.toLowerCase().includes(word));
  };
  return systems
    .map((/** @type {any} */ one, /** @type {string} */ system) =>
      one.set('operations', one.get('operations').filter(matches(system))),
    )
    .filter((/** @type {any} */ one) => one.get('operations').size > 0);
}

/** The parts of Swagger UI that the page shows; the manual has the frame around them. */
const PARTS = ['SvgAssets', 'errors', 'InfoContainer', 'AuthorizeBtnContainer', 'FilterContainer', 'operations'];

/** @param {any} system the parts and state of Swagger UI */
function plugin({ React }) {
  /** @param {any} props */
  const ManualLayout = ({ getComponent, specSelectors }) => {
    const parts = specSelectors.loadingStatus() === 'success' ? PARTS : ['errors'];
    const children = parts.map((name) => React.createElement(getComponent(name, true), { key: name }));
    return React.createElement('div', { className: 'swagger-ui' }, children);
  };
  return { fn: { opsFilter }, components: { ManualLayout } };
}

/**
 * Attributes that Swagger UI's markup needs for keyboards and screen readers; null removes one.
 * @type {Record<string, Record<string, string | null>>}
 */
const REPAIRS = {
  '.operation-filter-input': { placeholder: 'Filter by path or summary', 'aria-label': 'Filter' },
  '.opblock-tag': { 'aria-level': '2' },
  '.opblock h4': { 'aria-level': '3' },
  '.opblock-summary-control a': { href: null },
  '.parameters select': { 'aria-label': 'Value' },
  '.body-param__text': { 'aria-label': 'Request body' },
  'pre.microlight': { tabindex: '0' },
};

/** @param {Element} viewer */
function repair(viewer) {
  for (const [selector, attributes] of Object.entries(REPAIRS)) {
    for (const found of viewer.querySelectorAll(selector)) {
      for (const [name, value] of Object.entries(attributes)) {
        if (value === null) found.removeAttribute(name);
        else found.setAttribute(name, value);
      }
    }
  }
}

/** @param {Element} place */
export function show(place) {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const follow = () => document.documentElement.classList.toggle('dark-mode', dark.matches);
  dark.addEventListener('change', follow);
  follow();

  new MutationObserver(() => repair(place)).observe(place, { childList: true, subtree: true });
  const viewer = Reflect.get(window, 'SwaggerUIBundle')({
    url: '/openapi.json',
    domNode: place,
    deepLinking: true,
    docExpansion: 'none',
    filter: true,
    tryItOutEnabled: true,
    // The validator would send the description to a server on the Internet.
    validatorUrl: null,
    layout: 'ManualLayout',
    plugins: [plugin],
  });

  // A filter opens the systems, so that its matches are in sight.
  place.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement && target.matches('.operation-filter-input')) {
      const isFiltered = target.value.trim().length > 2;
      // Swagger UI reads the field in its own listener, which must come first.
      setTimeout(() => {
        for (const tag of viewer.specSelectors.tags()) {
          viewer.layoutActions.show(['operations-tag', tag.get('name')], isFiltered);
        }
      });
    }
  });
}
