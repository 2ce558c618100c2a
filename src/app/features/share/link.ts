/** Links to a moment: `#/raft/m/1.<packed>.e`. */
import type { Moment } from '../../../scenario/moment';
import { addressOf, shortMoment } from '../../../scenario/moment-link';
import { pack } from '../../../scenario/pack';
import { pathOf } from '../../state/address';

/** Many programs cut longer links. */
export const LINK_CHARS = 2_000;

/** The link to a moment of a lab, for this address of the page. */
export async function linkOf(moment: Moment, page: string): Promise<string> {
  return addressOf(page, moment.lab, await pack(shortMoment(moment)));
}

/** The packed moment in the fragment of an address; null when there is none for this lab. */
export function codeOf(fragment: string, lab: string): string | null {
  const [path, start] = [pathOf(fragment), `/${lab}/m/`];
  return path.startsWith(start) ? path.slice(start.length) : null;
}
