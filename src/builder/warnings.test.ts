/** The command line warns of what the builder would, but not in the labs and examples. */
import { beforeAll, expect, it } from 'vitest';
import { openSystem, systemIds } from '../labs/testing/recovery';
import { builtIn, loadAllParts } from '../scenario/model/parts';
import { draw, tuned } from './testing/draw';
import { drawingWarnings } from './warnings';

beforeAll(loadAllParts);

it('has no warning for a lab or an example that is run as a file, but for a value that it chose', async () => {
  const found: string[] = [];
  for (const id of systemIds)
    found.push(...drawingWarnings(builtIn, (await openSystem(id)).scenario).map((says) => `${id}: ${says}`));
  // Its users do not fail over, because its two callers are alternatives.
  expect(found).toEqual([expect.stringMatching(/^service-discovery: .*Fix: users.triesOthers=true$/)]);
}, 60_000);

it('warns of clients that were told not to fail over, with the fix', () => {
  const stubborn = tuned(draw('clients service*2 clients>api'), { 'clients.triesOthers': false });
  expect(drawingWarnings(builtIn, stubborn)).toEqual([
    expect.stringMatching(/keep calling.*Fix: clients.triesOthers=true$/),
  ]);
});
