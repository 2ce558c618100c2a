/** Finds the lab or the file that a command names. */
import { loadLab, loadReleased } from '../labs/index';
import { labIdOf } from '../labs/outages/index';
import { labSubject, noSuchLab, splitName, type Subject } from '../library/subject';
import { loadParts } from '../scenario/parts';
import { isFile, openFile, openLink } from './file';

/**
 * A lab by its name, in its current form or in a released revision (`raft@1a2b3c4d`), or the content of a file. This
 * also loads the node kinds and invariants that its runs need, and no others, because loading all of them is slow.
 */
export async function findScenario(subject: string): Promise<Subject> {
  const found = await readSubject(subject);
  await loadParts(found.scenario, found.invariants);
  return found;
}

async function readSubject(name: string): Promise<Subject> {
  const { id: shortId, revision } = splitName(name);
  const id = labIdOf(shortId);
  const lab = await loadLab(id);
  if (lab)
    return labSubject(name, lab, revision === undefined ? null : await loadReleased(id, lab, revision));
  if (isFile(name)) return (await openLink(name)) ?? openFile(name);
  throw noSuchLab(name);
}
