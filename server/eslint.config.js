import js from '@eslint/js';
import globals from 'globals';

const MARKUP = 'Text stays text: render it with the html tag of lit-html.';

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: {
      eqeqeq: ['error', 'smart'],
      'prefer-const': 'error',
      'no-var': 'error',
      'no-eval': 'error',
      'max-len': ['error', 120],
      'max-lines': ['error', 400],
      'max-lines-per-function': ['error', 60],
      'no-restricted-properties': ['error',
        ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map((property) => ({ property, message: MARKUP }))],
    },
  },
];
