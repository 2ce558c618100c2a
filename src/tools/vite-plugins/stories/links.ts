/** Links to stories, from a page with this way back to the root. */
import type { LabEntry } from '../../../labs/index';
import type { Outage } from '../../../labs/outages/index';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { storyPath } from './content';
import type { Link } from './parts';

export function labLink(root: string, { id, title, summary }: LabEntry): Link {
  return { href: root + storyPath(id), title, says: summary };
}

export function outageLink(root: string, { id, title, symptom }: Outage): Link {
  return { href: root + storyPath(OUTAGE_LAB + id), title, says: `${symptom}.` };
}
