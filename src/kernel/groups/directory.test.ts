// @quick
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isMember } from './scaling';
import { Simulation } from '../simulation';
import { canonicalWorld } from '../testing/canonical';
import { chatter, chatterInputs } from '../testing/chatter';
import { at, MS, tinyKind, tinyModel } from '../testing/tiny';
import { copyWorld, findCallById, type World } from '../world';

const IDS = ['a', 'b', 'c', 'd'];
const LEADING_MS = 700;

/** Each member begins to lead some time after its start, and stops again. */
const member = tinyKind({
  scaling: { noun: 'server' },
  boot: (ctx) => {
    ctx.setTimer('lead', ctx.below('delay', 2_000) * MS, true);
    return {};
  },
  onTimer: (ctx, _state, { data }) => {
    ctx.lead(data === true);
    if (data === true) ctx.setTimer('lead', LEADING_MS * MS, false);
  },
});

const changes = fc.array(
  fc.tuple(
    fc.nat(3_000),
    fc.constantFrom('join', 'leave', 'add', 'remove', 'crash'),
    fc.constantFrom(...IDS),
  ),
  { minLength: 4, maxLength: 16 },
);

function scanMembers({ nodes }: World): { ids: string[]; hasLeader: boolean } {
  const members = nodes.filter(isMember);
  return { ids: members.map(({ id }) => id), hasLeader: members.some((one) => one.leadsSinceUs >= 0) };
}

it('[K-G1] [K-C17] a roster agrees with the world after each event, and after a rewind', async () => {
  await fc.assert(
    fc.property(fc.nat(), changes, (seed, drawn) => {
      const nodes = Object.fromEntries(IDS.map((id) => [id, { kind: member, group: 'g' }]));
      const sim = new Simulation(tinyModel({ seed, nodes }));
      sim.setInputs(drawn.map(([ms, action, id], i) => ({ ...at(ms, action, id), id: String(i) })));
      const start = copyWorld(sim.world);
      const compare = (): void => {
        expect(sim.directory.rosterOf('g')).toMatchObject(scanMembers(sim.world));
      };
      do compare();
      while (sim.advance(5_000 * MS, 1) === 1);
      sim.restore(start);
      compare();
    }),
  );
});

it('[K-P2] a simulation that is given a world goes on as the original does, and finds its calls', async () => {
  let calls = 0;
  await fc.assert(
    fc.property(fc.nat(), chatterInputs, fc.nat(300), (seed, inputs, takenMs) => {
      const model = tinyModel(chatter(seed));
      const original = new Simulation(model);
      original.setInputs(inputs);
      original.advance(takenMs * MS);
      const continued = new Simulation(model, { world: copyWorld(original.world) });
      continued.setInputs(inputs);
      for (const node of continued.world.nodes)
        for (const call of node.calls) {
          expect(findCallById(node, call.id)).toBe(call.id > 0 ? call : null);
          if (call.id > 0) calls++;
        }
      for (const sim of [original, continued]) sim.advance((takenMs + 100) * MS);
      expect(canonicalWorld(continued.world)).toStrictEqual(canonicalWorld(original.world));
    }),
    { numRuns: 25 },
  );
  expect(calls).toBeGreaterThan(0);
});
