/** JSON as a part of a link that shows damage. */
import type { Checked } from '../../patterns/reading/checked';
import { pack } from './pack';
import { unpack } from './unpack';
import type { Packed } from './results/result-links';
import { digitsOf } from './revision';

/** Digits before the JSON show whether a character has changed on the way. */
export async function seal(version: number, content: object): Promise<string> {
  const json = JSON.stringify(content);
  return `${version}.${await pack(digitsOf(json) + json)}.e`;
}

export const DAMAGED = { ok: false, problem: 'it is cut off or damaged. Ask for it again.' } as const;

export async function unseal({ version, packed }: Packed, newest: number): Promise<Checked<unknown>> {
  if (version > newest) return { ok: false, problem: 'a newer version of Faultline has made it.' };
  const text = await unpack(packed);
  const json = text.ok ? text.value.slice(8) : '';
  try {
    return text.ok && text.value.startsWith(digitsOf(json)) ? { ok: true, value: JSON.parse(json) } : DAMAGED;
  } catch {
    return DAMAGED;
  }
}
