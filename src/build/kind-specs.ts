/** The specs of all kinds, without their code. `kinds.ts` runs this file while the page is built. */
import type { KindSpec } from '../drawing/kinds';
import { kindNames, loadKinds, nodeKinds } from '../nodes/index';

await loadKinds(kindNames);

export const specs = [...nodeKinds].map(
  ([name, { title, glyph, params, groups, takes, isSource, hasTables, hasRouting }]): [string, KindSpec] => [
    name,
    { title, glyph, params, groups, takes, isSource, hasTables, hasRouting },
  ],
);
