/** Summarises the contents of a backup for a notification. */
import { counted } from '../../../scenario/text/wording';
import type { WorkCategory } from './entries';

export const NOTICE_TOPIC = 'backup';

const CATEGORY_ORDER: readonly WorkCategory[] = [
  'system',
  'talk',
  'challenge',
  'exercise',
  'guide draft',
  'typed text',
  'recent run',
  'layout',
  'progress',
];

/** A category and a storage key. Several entries of one exercise count once. */
export type BackupItem = readonly [thing: WorkCategory, name: string];

/** `2 systems, 1 exercise and your progress`; empty when there are no items. */
export function describeItems(items: readonly BackupItem[]): string {
  const parts = CATEGORY_ORDER.flatMap((category) => {
    const names = items.filter(([one]) => one === category).map(([, name]) => name.split('.', 3).join());
    if (names.length === 0) return [];
    return category === 'progress' ? 'your progress' : counted(new Set(names).size, category);
  });
  return parts.join(', ').replace(/, (?=[^,]*$)/, ' and ');
}
