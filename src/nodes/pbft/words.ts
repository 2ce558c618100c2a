import type { Request } from '../../patterns/pbft/index';

/** `c1 adds 7`. */
export function requestText({ client, amount }: Request): string {
  return client === '' ? 'no-op' : `${client} adds ${amount}`;
}

/** A request in a sentence. */
export function quoted(request: Request): string {
  return `“${requestText(request)}”`;
}

/** The case to which the steps about a request belong. */
export function caseOf({ id }: Request): string {
  return `request ${id}`;
}
