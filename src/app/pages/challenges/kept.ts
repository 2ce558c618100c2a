/**
 * Stores the progress of each challenge in the browser. Every write first reads the stored value, so that it does not
 * overwrite fields that another tab has changed.
 */
import { markOf } from '../../../challenges/result';
import type { Challenge } from '../../../challenges/types';
import { checkScenario } from '../../../scenario/schema';
import type { Scenario } from '../../../scenario/types';
import {
  watchStorage,
  parseVersioned,
  loadFields,
  saveFields,
  type StorageFormat,
} from '../../state/storage/storage';

const FORM: StorageFormat = { subject: 'design', version: 1, migrations: {} };
const nameOf = (challenge: Challenge): string => `faultline.challenge.${markOf(challenge)}`;

interface Kept {
  design: Scenario | null;
  /** The number of hints that are shown. */
  hints: number;
  /** The lowest cost that has passed. */
  best: number | null;
}

export function keptFor(challenge: Challenge): Kept {
  const { design, hints, best } = loadFields(nameOf(challenge), FORM);
  const checked = checkScenario(design);
  return {
    design: checked.ok ? checked.value : null,
    hints: typeof hints === 'number' ? hints : 0,
    best: typeof best === 'number' ? best : null,
  };
}

export function keepFor(challenge: Challenge, change: Partial<Kept>): void {
  const name = nameOf(challenge);
  saveFields(name, FORM, { ...loadFields(name, FORM), ...change });
}

/**
 * Calls `onChange` when another tab or a restored backup changes `field`, so that an open challenge does not overwrite
 * it.
 * @returns a function that unsubscribes
 */
export function followKept(challenge: Challenge, field: keyof Kept, take: (kept: Kept) => void): () => void {
  const name = nameOf(challenge);
  const fieldIn = (text: string | null): string | undefined => {
    const read = parseVersioned(text ?? '', FORM);
    return read.ok ? JSON.stringify(read.value[field]) : undefined;
  };
  return watchStorage(name, ({ key, oldValue, newValue }) => {
    if (key === name && fieldIn(oldValue) !== fieldIn(newValue)) take(keptFor(challenge));
  });
}
