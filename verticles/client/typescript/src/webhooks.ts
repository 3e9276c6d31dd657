import { decode } from './json.js';

export interface WebhookEvent {
  type: string;
  timestamp: string;
  data: Record<string, unknown>;
}

/** A request that no holder of the secret has signed in the last five minutes. */
export class BadSignature extends Error {
  override readonly name = 'BadSignature';
}

const TOLERANCE_SECONDS = 300;

function bytes(base64: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}

/** Returns the event of a webhook's request. `body` must be as it arrived, not parsed and written again. */
export async function verifyWebhook(
  secret: string, headers: Headers | Record<string, string | string[] | undefined>, body: string | Uint8Array,
): Promise<WebhookEvent> {
  const all = headers instanceof Headers ? headers : new Headers(Object.entries(headers)
    .filter(([name]) => /^webhook-/i.test(name)).map(([name, value]): [string, string] => [name, String(value)]));
  const text = typeof body === 'string' ? body : new TextDecoder().decode(body);
  const time = all.get('webhook-timestamp');
  if (!(Math.abs(Date.now() / 1000 - Number(time)) <= TOLERANCE_SECONDS)) {
    throw new BadSignature('webhook-timestamp is missing, or more than five minutes from now');
  }
  const algorithm = { name: 'HMAC', hash: 'SHA-256' };
  const key = await crypto.subtle.importKey('raw', bytes(secret.replace(/^whsec_/, '')), algorithm, false, ['verify']);
  const signed = new TextEncoder().encode(`${all.get('webhook-id')}.${time}.${text}`);
  for (const [, signature = ''] of (all.get('webhook-signature') ?? '').matchAll(/v1,([A-Za-z0-9+/]{43}=)/g)) {
    if (await crypto.subtle.verify('HMAC', key, bytes(signature), signed)) return decode(text) as WebhookEvent;
  }
  throw new BadSignature('webhook-signature does not match');
}
