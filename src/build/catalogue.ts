/** What the build needs to know: the specs of all kinds, without their code, and the labs. */
import type { KindSpec } from '../builder/kinds';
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
  return { specs, labs: await Promise.all(labs) };
}
