/** Loads and removes the sample of `windlass demo`. The Java class SampleSteps describes its steps. */
import { Problem, get, newId, send } from './api.js';

/** @typedef {import('./api.js').Json} Json */

const PLACEHOLDER = /\$\{([\w/]+)(?:\+(\d+))?}/g;
const TRIES = 120;
const PAUSE_MILLIS = 250;
const DAY_MILLIS = 86_400_000;

/** The systems that pay with the wallet's sample. */
const PAYING = ['payments', 'hotel'];

/** @param {Json} root @param {string} pointer */
const at = (root, pointer) => pointer.split('/').filter(Boolean).reduce((value, name) => value?.[name], root);

/** @param {Json} answer @param {Json} [wanted] */
const has = (answer, wanted = {}) => Object.entries(wanted).every(
  ([pointer, value]) => (at(answer, pointer) ?? null) === value);

/** @param {Json} template @param {Json} values @returns {Json} */
function fill(template, values) {
  if (Array.isArray(template)) return template.map((item) => fill(item, values));
  if (template instanceof Object) {
    return Object.fromEntries(Object.entries(template).map(([name, item]) => [name, fill(item, values)]));
  }
  if (typeof template !== 'string') return template;
  const value = (/** @type {string[]} */ [, pointer, days]) => (days
    ? new Date(Date.parse(at(values, pointer).slice(0, 10)) + Number(days) * DAY_MILLIS).toISOString().slice(0, 10)
    : at(values, pointer));
  const [first] = template.matchAll(PLACEHOLDER);
  return first?.[0] === template ? value(first) : template.replace(PLACEHOLDER, (...match) => value(match));
}

/** Sends a step until it has its answer. @param {Json} step without placeholders @returns {Promise<Json>} */
async function answerOf(step) {
  const [method, path] = step.request.split(' ');
  for (let tries = 1; tries <= TRIES; tries++) {
    try {
      const answer = await send(method, path, step.body, step.key ? { 'Idempotency-Key': step.key } : {});
      if (has(answer, step.until)) return answer;
    } catch (error) {
      if (error instanceof Problem && step.may?.includes(error.code)) return { code: error.code };
      if (!(error instanceof Problem) || ![429, 503, 504].includes(error.status) || tries === TRIES) throw error;
    }
    await new Promise((resume) => { setTimeout(resume, PAUSE_MILLIS); });
  }
  throw new Error(`${step.request} did not finish.`);
}

/** @param {Json[]} steps @param {Json} values @returns {Promise<boolean>} false if a step ended the list */
async function run(steps, values) {
  for (const template of steps) {
    for (const item of template.each ? values[template.each] : [null]) {
      const step = fill(template, { ...values, item });
      if (Number(step.positive ?? 1) <= 0) continue;
      const answer = await answerOf(step);
      if (!has(answer, step.only)) return step.optional ?? false;
      for (const [name, pointer] of Object.entries(step.keep ?? {})) values[name] = at(answer, pointer);
    }
  }
  return true;
}

/**
 * @param {'load' | 'remove'} verb @param {string[]} names of systems
 * @returns {Promise<string[]>} a sentence for each system that was skipped
 */
export async function sample(verb, names) {
  const { values, systems } = await get('/console/sample.json');
  const wanted = verb === 'load' && names.some((name) => PAYING.includes(name)) ? ['wallet', ...names] : names;
  const skipped = [];
  values.run = newId().slice(0, 8);
  // Refunds go to the wallet's accounts, so it is the first to come and the last to go.
  for (const system of verb === 'load' ? systems : systems.reverse()) {
    if (wanted.includes(system.name) && !await run(system[verb] ?? [], values) && system[`${verb}_skipped`]) {
      skipped.push(`The sample of ${system.name} was skipped: ${system[`${verb}_skipped`]}.`);
    }
  }
  return skipped;
}
