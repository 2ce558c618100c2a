/**
 * The data that the build needs: the specs of all node kinds without their code, the labs, the outages and the
 * instructions for coding assistants (the *skill*).
 */
import type { KindSpec } from '../../builder/kinds';
import { writeSkill } from '../../builder/skill';
import { loadGuide } from '../../labs/guides';
import { labEntries, loadLab } from '../../labs/index';
import { loadLesson } from '../../labs/lessons';
import { labIdOf, outages } from '../../labs/outages/index';
import { kindNames, loadKinds, nodeKinds } from '../../nodes/index';

export async function catalogue() {
  await loadKinds(kindNames);
  const specs = [...nodeKinds].map(
    ([name, { title, glyph, params, groups, takes, isSource, hasTables, hasRouting }]): [
      string,
      KindSpec,
    ] => [name, { title, glyph, params, groups, takes, isSource, hasTables, hasRouting }],
  );
  const labs = labEntries.flatMap(
    (card) =>
      loadLab(card.id)?.then(async (lab) => {
        const lesson = await loadLesson(card.id);
        return { card, lab, variants: lesson?.variants, isProtocol: lesson !== null && !('cure' in lesson) };
      }) ?? [],
  );
  const told = outages.flatMap((outage) => {
    const labId = labIdOf(outage.id);
    return loadGuide(labId, 'tour')?.then((guide) => ({ labId, outage, guide })) ?? [];
  });
  const skill = writeSkill({ kind: (name) => nodeKinds.get(name) });
  return { specs, skill, labs: await Promise.all(labs), outages: await Promise.all(told) };
}
