/** Finds the lab or the file that a command names. */
import { loadLab } from '../labs/index';
import { loadLesson } from '../labs/lessons';
import { labIdOf } from '../labs/outages/index';
import { labSubject, noSuchLab, splitName, type Subject } from '../library/subject';
import { UsageError } from '../library/usage-error';
import { VARIANT_NEEDS_LAB, withVariant } from '../library/variant';
import { loadReleased } from '../run/shared/released-lab';
import { loadParts } from '../scenario/model/parts';
import { isFile, openFile, openLink } from './file';

/**
 * A lab by its name, in its current form or in a released revision (`raft@1a2b3c4d`), or the content of a file. This
 * also loads the node kinds and invariants that its runs need, and no others, because loading all of them is slow.
 */
export async function findScenario(subject: string, variant?: string): Promise<Subject> {
  const found = await readSubject(subject, variant);
  await loadParts(found.scenario, found.invariants);
  return found;
}

async function readSubject(name: string, variant?: string): Promise<Subject> {
  const { id: shortId, revision } = splitName(name);
  const id = labIdOf(shortId);
  const lab = await loadLab(id);
  if (lab) {
    const subject = labSubject(
      name,
      lab,
      revision === undefined ? null : await loadReleased(id, lab, revision),
    );
    return withVariant(subject, lab, await loadLesson(id), variant);
  }
  if (!isFile(name)) throw noSuchLab(name);
  if (variant !== undefined) throw new UsageError(VARIANT_NEEDS_LAB);
  const address = /#\/([\w-]+)\/(?:[\w.-]+\/)*variant\/([\w-]*)/.exec(name);
  return address ? readSubject(address[1], address[2]) : ((await openLink(name)) ?? openFile(name));
}
