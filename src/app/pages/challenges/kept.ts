/**
 * Stores the progress of each challenge in the browser. Every write first reads the stored value, so that it does not
 * overwrite fields that another tab has changed.
 */
import { markOf } from '../../../challenges/shared/result';
import type { Challenge } from '../../../challenges/shared/types';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import type { Scenario } from '../../../scenario/system/types';
import {
  watchStorage,
  parseVersioned,
  loadFields,
  saveFields,
  type StorageFormat,
} from '../../state/storage/storage';
import { bestProgress, canonicalScenario } from '../../state/storage/designs';
import { randomId } from '../../state/storage/drafts';
import { saveSystem } from '../../state/storage/systems';

const STORAGE_FORMAT: StorageFormat = { subject: 'design', version: 1, migrations: {} };
const storageKeyOf = (challenge: Challenge): string => `faultline.challenge.${markOf(challenge)}`;

const loadStoredFields = (challenge: Challenge) => ({
  ...(challenge.formerMark && loadFields(`faultline.challenge.${challenge.formerMark}`, STORAGE_FORMAT)),
  ...loadFields(storageKeyOf(challenge), STORAGE_FORMAT),
});

export interface ChallengeProgress {
  design: Scenario | null;
  /** The number of hints that are shown. */
  hints: number;
  /** The lowest cost that has passed. */
  best: number | null;
}

export function loadChallengeProgress(challenge: Challenge): ChallengeProgress {
  const { design, hints, best } = loadStoredFields(challenge);
  const checked = checkScenario(design);
  return {
    design: checked.ok ? checked.value : null,
    hints: typeof hints === 'number' ? hints : 0,
    best: typeof best === 'number' ? best : null,
  };
}

/** The hints never become fewer, nor the best cost higher, whatever another tab has stored. */
export function saveChallengeProgress(challenge: Challenge, change: Partial<ChallengeProgress>): void {
  const stored = loadStoredFields(challenge);
  saveFields(storageKeyOf(challenge), STORAGE_FORMAT, {
    ...stored,
    ...change,
    ...bestProgress(stored, change),
  });
}

/**
 * Stores an edited design. If another tab has changed the design unnoticed, that version is saved as a system.
 * @param before the design that the user has edited
 * @returns the title of that system, or null
 */
export function saveDesign(challenge: Challenge, design: Scenario, before: Scenario): string | null {
  const stored = loadChallengeProgress(challenge).design;
  const isSuperseded = [before, design].map(canonicalScenario).includes(canonicalScenario(stored));
  const copy = stored && !isSuperseded ? saveSystem({ id: randomId(), scenario: stored }) : null;
  saveChallengeProgress(challenge, { design });
  return copy?.scenario.title ?? null;
}

/**
 * Calls `onChange` when another tab or a restored backup changes `field`, so that an open challenge does not overwrite
 * it.
 * @returns a function that unsubscribes
 */
export function watchChallengeProgress(
  challenge: Challenge,
  field: keyof ChallengeProgress,
  onChange: (progress: ChallengeProgress) => void,
): () => void {
  const storageKey = storageKeyOf(challenge);
  const fieldIn = (text: string | null): string | undefined => {
    const read = parseVersioned(text ?? '', STORAGE_FORMAT);
    return read.ok ? JSON.stringify(read.value[field]) : undefined;
  };
  return watchStorage(storageKey, ({ key, oldValue, newValue }) => {
    if (key === storageKey && fieldIn(oldValue) !== fieldIn(newValue))
      onChange(loadChallengeProgress(challenge));
  });
}
