/** Builds and recognizes links to a moment (a run and a position in it): `#/raft/m/1.<packed>.e`. */
import type { Moment } from '../../../scenario/formats/links/moment';
import { addressOf, shortMoment } from '../../../scenario/formats/links/moment-link';
import { pack } from '../../../scenario/formats/pack';
import { pathOf } from '../../state/address';

export { MAX_LINK_CHARS } from '../../../scenario/formats/links/moment-link';

/** The link to a moment, relative to the page's URL. */
export async function momentLink(moment: Moment, page: string): Promise<string> {
  return addressOf(page, moment.lab, await pack(shortMoment(moment)));
}

/** The encoded moment in a URL fragment; null when there is none for this lab. */
export function encodedMomentIn(fragment: string, lab: string): string | null {
  const [path, start] = [pathOf(fragment), `/${lab}/m/`];
  return path.startsWith(start) ? path.slice(start.length) : null;
}
