/** The title of any lab, also of an outage that is not open. It is apart from `title.ts`, which every lab loads. */
import { outageOf } from '../../../labs/outages/index';
import type { Scenario } from '../../../scenario/system/types';
import { labTitle } from './title';

export function fullLabTitle(labId: string, scenario?: Scenario | null): string {
  return outageOf(labId)?.title ?? labTitle(labId, scenario);
}
