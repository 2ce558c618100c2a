/** The command line warns of what the builder would, but not in the labs and examples. */
import { beforeAll, expect, it } from 'vitest';
import { openSystem, systemIds } from '../labs/testing/recovery';
import { builtIn, loadAllParts } from '../scenario/model/parts';
import { draw } from './testing/draw';
import { drawingWarnings } from './warnings';

beforeAll(loadAllParts);

it('has no warning for a lab or an example that is run as a file', async () => {
  const found: string[] = [];
  for (const id of systemIds)
    found.push(...drawingWarnings(builtIn, (await openSystem(id)).scenario).map((says) => `${id}: ${says}`));
  expect(found).toEqual([]);
}, 60_000);

it('warns once where a drawn component has two causes of the same effect', () => {
  const drawn = draw('clients service*2 clients>api');
  const nodes = drawn.nodes.map((node) =>
    node.id === 'clients' ? { ...node, params: { to: 'api' } } : node,
  );
  const warnings = drawingWarnings(builtIn, { ...drawn, nodes }).filter((says) =>
    says.includes('keep calling'),
  );
  expect(warnings).toEqual([expect.stringMatching(/Fix: clients.triesOthers=true clients.skipsDead=true$/)]);
});
