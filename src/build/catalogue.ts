/** What the build needs to know: the specs of all kinds, without their code, the labs, and the skill. */
import type { KindSpec } from '../builder/kinds';
import { SKILL } from '../builder/skill';
import { labEntries, loadLab } from '../labs/index';
import { kindNames, loadKinds, nodeKinds } from '../nodes/index';

export async function catalogue() {
  await loadKinds(kindNames);
  const specs = [...nodeKinds].map(
    ([name, { title, glyph, params, groups, takes, isSource, hasTables, hasRouting }]): [
      string,
      KindSpec,
    ] => [name, { title, glyph, params, groups, takes, isSource, hasTables, hasRouting }],
  );
  const labs = labEntries.flatMap((card) => loadLab(card.id)?.then((lab) => ({ card, lab })) ?? []);
  return { specs, skill: SKILL, labs: await Promise.all(labs) };
}
