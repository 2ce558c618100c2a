/** In free play no part of a diagram keeps an exchange that is over. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { sessionOf } from '../../labs/testing/runs';
import { variantRuns, type VariantRun } from '../../labs/testing/variant-trials';
import type { DetailsView } from '../../protocol/messages';
import { loadAllParts } from '../../scenario/model/parts';
import { drawer } from './lease/draw';
import { detailsAt, detailsRequestOf } from './testing/look';

await loadAllParts();
const runs = await variantRuns();
const runsOf = (...labs: string[]): VariantRun[] =>
  runs.filter(({ name }) => labs.includes(name.split('/')[0]));

/** The cards at each of these seconds. */
async function play(run: VariantRun, inputs: string[], seconds: number[]): Promise<DetailsView[]> {
  const session = sessionOf(run.lab, { knobs: run.knobs, inputs });
  const views: DetailsView[] = [];
  for (const sec of seconds) {
    session.advance(sec * US_PER_S);
    views.push(
      await detailsAt(session, detailsRequestOf(run.lab, session, run.opened), { isFreePlay: true }),
    );
  }
  return views;
}

it.each(runsOf('cache-stampede').slice(0, 2))(
  '$name: no lookup is drawn while no reader arrives',
  async (run) => {
    const views = await play(run, ['5s isolate clients'], [4.9, 9, 10.5, 11.5, 12.5]);
    const hasLookup = views.map(({ arrows }) => arrows.some(({ to }) => to === 'cache'));
    expect(hasLookup).toEqual([true, false, false, false, false]);
  },
);

it.each(runsOf('saga').filter(({ opened }) => opened.length > 0))(
  '$name: no step of an earlier order stands beside a request that has failed',
  async (run) => {
    const { nodes } = sessionOf(run.lab, { knobs: run.knobs }).model;
    const inputs = nodes.filter(({ kind }) => kind.isSource).map(({ id }) => `5s isolate ${id}`);
    const views = await play(run, inputs, [4.9, 12.5]);
    const hasSteps = views.map(({ cards }) => /"state":"(fresh|settled)"/.test(JSON.stringify(cards)));
    expect(hasSteps).toEqual([true, false]);
  },
);

it.each(runsOf('distributed-lock', 'leader-lease'))(
  '$name: the lanes reach now after an expiry',
  async (run) => {
    const { nodes } = sessionOf(run.lab, { knobs: run.knobs }).model;
    const inputs = nodes.filter(({ id }) => /^(l\d|store)$/.test(id)).map(({ id }) => `5s kill ${id}`);
    for (const { cards, nowUs } of await play(run, inputs, [9, 12.5, 15])) {
      const alike = Object.values(cards).flatMap(
        (card) => card?.widgets.filter((one) => one.is === 'lease') ?? [],
      );
      const truth = alike.find(({ side }) => side === 'truth') ?? expect.fail();
      const context = { alike, nowUs, width: 400, height: 300 } as Parameters<typeof drawer.draw>[1];
      expect(JSON.stringify(drawer.draw(truth, context))).toContain('"now"');
    }
  },
);
