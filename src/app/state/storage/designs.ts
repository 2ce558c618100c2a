/** Compares and merges two versions of the work on a challenge, from two tabs or from a backup. */
import { canonical } from '../../../challenges/shared/fairness';
import type { Fields } from './storage';
import { parseStoredScenario } from './systems';

export const canonicalScenario = (scenario: unknown): string => canonical(parseStoredScenario(scenario));

/** The most hints that were shown, and the lowest cost that has passed. */
export function bestProgress(ours: Fields, theirs: Fields): { hints?: number; best?: number } {
  const pick = (field: string, choose: (...values: number[]) => number): number | undefined => {
    const values = [ours[field], theirs[field]].filter((value) => typeof value === 'number');
    return values.length > 0 ? choose(...values) : undefined;
  };
  return { hints: pick('hints', Math.max), best: pick('best', Math.min) };
}
