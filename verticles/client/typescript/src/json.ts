/** A score is a `bigint` beyond 2^53, and a text if it has a fraction and more than 15 digits. */
export type Score = number | bigint | `${number}`;

const TOKEN = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
const LONG_NUMBER = /[:,[]\s*-?[\d.]{16}/;
const SCORES = new Set(['score', 'delta', 'lost_score']);
const TEXT_SCORE = /(?:score|delta)":"/;
/** Marks a number that travels as a text. No text of a user begins with it. */
const MARK = `number-${Math.random().toString(36).slice(2)}:`;
const MARKED = new RegExp(`"${MARK}([^"]+)"`, 'g');

/** Parses JSON, and keeps the numbers that a `number` would round. */
export function decode(text: string): unknown {
  if (!LONG_NUMBER.test(text)) return JSON.parse(text);
  const marked = text.replace(TOKEN, (token) => (token[0] === '"' || token.length < 16 ? token : `"${MARK}${token}"`));
  return JSON.parse(marked, (name, value: unknown) => {
    if (typeof value !== 'string' || !value.startsWith(MARK)) return value;
    const digits = value.slice(MARK.length);
    if (/^-?\d+$/.test(digits)) return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits);
    return SCORES.has(name) ? digits : Number(digits);
  });
}

/** Writes JSON. A `bigint` becomes a number, and so does a score that is given as a text. */
export function encode(value: unknown): string {
  try {
    const plain = JSON.stringify(value);
    if (!TEXT_SCORE.test(plain)) return plain;
  } catch {
    // It has a bigint. The slower way below throws again for any other cause.
  }
  let hasMarks = false;
  // Metadata may have a text that is named like a score.
  const reports = new Set([value, (value as { scores?: unknown } | null)?.scores].flat());
  const text = JSON.stringify(value, function mark(this: unknown, name, member: unknown) {
    const isScore = (SCORES.has(name) || name === 'subscore') && reports.has(this)
      && typeof member === 'string' && /^-?\d+(\.\d+)?$/.test(member);
    if (typeof member !== 'bigint' && !isScore) return member;
    hasMarks = true;
    return MARK + String(member);
  });
  return hasMarks ? text.replace(MARKED, '$1') : text;
}

/** A version 7 UUID, which costs the node less memory than a random one. */
export function newId(): string {
  const time = Date.now().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${crypto.randomUUID().slice(15)}`;
}
