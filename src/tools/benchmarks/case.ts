/** Runs one case by its name, after all its code has been loaded. */
import { loadAllParts } from '../../scenario/model/parts';
import { cases } from './cases';

type Cases = typeof cases;

/** Runs a case. @param all all existing cases */
export async function runCase(name: string, all: Cases = cases): Promise<number> {
  await loadAllParts();
  return all[name]();
}
