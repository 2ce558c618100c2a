/** The names of saved files. Pure. */
import { OWN_LAB, type Scenario } from '../system/types';

/** A title as the start of a file name, in any script: `homework-3-größe`. Empty when it has no letter or digit. */
export function nameFor(title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return Array.from(words.join('-')).slice(0, 60).join('');
}

/** The start of the name of each file of a run: the id of its lab, or the title of an own system. */
export function fileStem(lab: string, scenario?: Scenario | null): string {
  return lab === OWN_LAB ? nameFor(scenario?.title ?? '') || 'system' : lab.replace('/', '-');
}
