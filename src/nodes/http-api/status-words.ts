import { reasonOf } from '../../patterns/edge/index';

/** A status with its reason, where that is short: `200 OK`, `503`. */
export function statusWords(status: number): string {
  const reason = reasonOf(status);
  return reason.includes(' ') ? String(status) : `${status} ${reason}`;
}
