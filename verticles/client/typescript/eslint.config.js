import js from '@eslint/js';
import typescript from 'typescript-eslint';

export default [
  { ignores: ['dist', 'src/generated'] },
  js.configs.recommended,
  ...typescript.configs.recommended,
  {
    languageOptions: { globals: { structuredClone: 'readonly' } },
    rules: {
      eqeqeq: ['error', 'smart'],
      'max-len': ['error', 120],
      'max-lines': ['error', 400],
      'max-lines-per-function': ['error', 60],
    },
  },
];
