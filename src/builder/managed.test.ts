import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cardOf, cardsOf, isManaged } from '../scenario/cards/cards';
import { MANAGEABLE } from '../scenario/cards/palette';
import { builtIn as kinds } from '../scenario/model/parts';
import { labRevision } from '../scenario/formats/revision';
import type { Scenario } from '../scenario/system/types';
import { readScenario } from '../scenario/written/read';
import { NOWHERE } from '../scenario/formats/checking';
import { setCount, setManaged, setZones } from './members';
import { draw, made, SHOP } from './testing/draw';
import { drawings } from './testing/random';

const managedIn = (scenario: Scenario): string[] =>
  cardsOf(scenario)
    .filter(isManaged)
    .map(({ name }) => name);

describe('a managed service', () => {
  it('is how a CDN, a balancer, a gateway and an object store start, unless several are asked for', () => {
    expect(managedIn(draw('cdn balancer api-gateway object-store queue topic service'))).toEqual([
      'cdn',
      'lb',
      'gateway',
      'files',
    ]);
    expect(managedIn(draw('cdn*2 balancer*3'))).toEqual([]);
  });

  it('becomes self-hosted by a count or a zone, and says so', () => {
    for (const edit of [setCount(kinds, draw(SHOP), 'lb', 2), setZones(draw(SHOP), 'lb', ['east'])]) {
      expect(edit).toMatchObject({ says: 'lb is now self-hosted: a managed service has no count or zone.' });
      expect(made(edit).nodes.filter(({ managed }) => managed)).toEqual([]);
    }
  });

  it('is one node without a zone after the switch, in a file that opens again', async () => {
    await fc.assert(
      fc.property(drawings, (drawing) => {
        for (const { name, part } of cardsOf(drawing)) {
          const edit = setManaged(kinds, made(setZones(drawing, name, ['east'])), name, true);
          expect(edit.ok).toBe(MANAGEABLE.some((one) => one === part));
          if (!edit.ok) continue;
          expect(managedIn(edit.value)).toContain(name);
          expect(cardOf(edit.value, name)?.nodes).toHaveLength(1);
          expect(readScenario(kinds, JSON.parse(JSON.stringify(edit.value)), NOWHERE).ok).toBe(true);
          const hosted = made(setManaged(kinds, edit.value, name, false));
          expect(managedIn(hosted)).not.toContain(name);
          const [a, b] = [hosted, edit.value].map((scenario) => labRevision({ scenario, invariants: [] }));
          expect(a).toBe(b);
        }
      }),
      { numRuns: 8, seed: 1 },
    );
  });

  it.each([
    [{ kind: 'balancer', count: 2 }, 'x is a managed service, so it has no count'],
    [{ kind: 'balancer', zone: 'a' }, 'x is a managed service, so it has no zone'],
    [{ kind: 'service' }, 'x cannot be a managed service'],
  ])('is refused in a file as %o', (node, says) => {
    const read = readScenario(kinds, { nodes: [{ id: 'x', managed: true, ...node }] }, NOWHERE);
    expect(read.ok ? '' : read.problem).toContain(says);
  });
});
