/** While a system recovers, the parts of a card agree with each other and with the charts. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { sessionOf } from '../../labs/testing/runs';
import { variantRuns } from '../../labs/testing/variant-trials';
import type { Widget } from '../../nodes/display/details/widgets';
import { viewOfSummary, type ClientSignals } from '../../run/cards/summaries';
import { loadAllParts } from '../../scenario/model/parts';
import { detailsAt, detailsRequestOf } from './testing/look';

interface Moment {
  widgets: Widget[];
  /** All that the cards hold, as JSON. */
  text: string;
  /** Those of the client that the test names. */
  signals: ClientSignals;
}

await loadAllParts();
const runs = await variantRuns();

/** The open cards of a variant in free play, four times a second from 12 to 30 s. */
async function momentsOf(name: string, client: string, input: string): Promise<Moment[]> {
  const { lab, knobs, opened } = runs.find((run) => run.name.startsWith(name)) ?? expect.fail(name);
  const session = sessionOf(lab, { knobs, inputs: [input] });
  const moments: Moment[] = [];
  for (let us = 12 * US_PER_S; us <= 30 * US_PER_S; us += US_PER_S / 4) {
    session.advance(us);
    const { cards } = await detailsAt(session, detailsRequestOf(lab, session, opened), { isFreePlay: true });
    const node = session.sim.world.nodes.find(({ id }) => id === client) ?? expect.fail(client);
    moments.push({
      widgets: Object.values(cards).flatMap((card) => card?.widgets ?? []),
      text: JSON.stringify(cards),
      signals: viewOfSummary(session.sim, node, us).signals ?? expect.fail(client),
    });
  }
  return moments;
}

const lacks = (lab: string): boolean => !runs.some(({ name }) => name.startsWith(`${lab}/`));

it.skipIf(lacks('api-gateway'))('a lane of failures is gone once the charts show no errors', async () => {
  const moments = await momentsOf('api-gateway/authenticate-first', 'users', '12s..17s spike users 10x');
  const hasFailedLane = ({ widgets }: Moment): boolean =>
    widgets.some((one) => one.is === 'gates' && one.lanes.some(({ hasFailed }) => hasFailed));
  const recovered = moments.slice(moments.findLastIndex(({ signals }) => signals.errors > 0) + 1);
  expect(moments.some(hasFailedLane)).toBe(true);
  expect(recovered.length).toBeGreaterThan(0);
  expect(recovered.filter(hasFailedLane)).toEqual([]);
});

it.skipIf(lacks('graphql-n-plus-one'))(
  'a phone with good news drops metrics that have only errors',
  async () => {
    // The metrics lag most when the recovery comes early in their window.
    const moments: Moment[] = [];
    for (const endMs of [15_000, 15_250, 15_500, 15_750])
      moments.push(...(await momentsOf('graphql-n-plus-one/', 'feed', `12s..${endMs}ms spike feed 10x`)));
    const phones = moments
      .filter(({ signals }) => signals.throughput === 0 && signals.errors > 0)
      .flatMap(({ widgets }) => widgets.filter((one) => one.is === 'screen'))
      .filter(({ verdict }) => verdict?.stress === 'calm');
    expect(new Set(phones.map(({ isServed }) => isServed))).toEqual(new Set([true]));
  },
);

it.skipIf(lacks('scaling'))('the servers draw at most one session of a user as in use', async () => {
  const moments = await momentsOf('scaling/horizontal-stateful', 'clients', '12s..20s isolate s4');
  const sessions = moments.map(({ widgets }) =>
    widgets.flatMap((one) => (one.is === 'vessel' ? (one.items ?? []) : [])),
  );
  expect(sessions.at(-1)?.some(({ look }) => look === 'repeat')).toBe(true);
  for (const items of sessions) {
    const users = items.flatMap(({ id, look }) => (look === 'asks' ? id : []));
    expect(users).toEqual([...new Set(users)]);
  }
});

it.for([
  ['circuit-breaker', 'circuit-breaker/', '12.5s..17.5s spike clients 10x'],
  ['multi-level-cache', 'multi-level-cache/', '12s..16.9s isolate cdn'],
])('the phone of %s shows no failure once the charts show no errors', async ([lab, name, input], test) => {
  test.skip(lacks(lab));
  const moments = await momentsOf(name, 'clients', input);
  const showsFailure = ({ widgets }: Moment): boolean =>
    widgets.some((one) => one.is === 'screen' && one.items.some(({ form }) => form === 'hole'));
  const recovered = moments.slice(moments.findLastIndex(({ signals }) => signals.errors > 0) + 1);
  expect(moments.some(showsFailure)).toBe(true);
  expect(recovered.length).toBeGreaterThan(0);
  expect(recovered.filter(showsFailure)).toEqual([]);
});

it.skipIf(lacks('tail-latency'))(
  'a root that reaches no leaf shows its requests, and all leaves alike',
  async () => {
    const moments = await momentsOf(
      'tail-latency/',
      'clients',
      '12s partition clients,root | a1,a2,b1,b2,c1,c2,d1,d2',
    );
    for (const { widgets, text } of moments.slice(12)) {
      const leaves = widgets.flatMap((one) => (one.is === 'slots' ? one.slots : []));
      expect(new Set(leaves.map(({ note }) => note?.[0]))).toEqual(new Set(['unreachable']));
      expect(text).not.toContain('Nothing new');
    }
  },
);

it.skipIf(lacks('multi-region'))(
  'an isolated region is a stale primary once another has taken over',
  async () => {
    const moments = await momentsOf('multi-region/warm', 'east-users', '12s isolate east');
    const { text } = moments[moments.length - 1];
    expect(text.match(/\w+ primary:/g)?.sort()).toEqual(['stale primary:', 'the primary:']);
  },
);
