/** A member that joins later is in the scenario from the start, as an absent node. No other node may notice it. */
import { expect, it } from 'vitest';
import { outages } from '../labs/outages/index';
import { part, runSystem, systemOf, team } from '../labs/testing/own-system';
import { openSystem, systemIds } from '../labs/testing/recovery';
import { cardsOf } from '../scenario/cards/cards';
import { builtIn as kinds } from '../scenario/model/parts';
import { emptyScenario, type Scenario } from '../scenario/system/types';
import { add } from './add';
import { joined } from './joining';
import { withParams } from './kinds';
import { setCount } from './members';
import { made } from './testing/draw';
import { finished, OFFERED } from './testing/random';

const hashOf = (scenario: Scenario) => runSystem(scenario, 3).session.sim.hashHex();

/** The cards whose further member joins the run, and changes its past. */
function changingThePast(before: Scenario): string[] {
  let hash: string | undefined;
  return cardsOf(before).flatMap(({ name, count }) => {
    const after = setCount(kinds, before, name, count + 1);
    const result = after.ok ? joined(kinds, { running: before, before, after: after.value }) : after;
    return result.ok && hashOf(result.value.scenario) !== (hash ??= hashOf(before)) ? name : [];
  });
}

const withTwoOf = (id: string) => finished(made(add(kinds, emptyScenario(), id, undefined, 2)));

it.each(OFFERED.filter(({ hosting }) => hosting !== 'managed'))(
  'a third $id leaves the past as it was',
  ({ id }) => {
    expect(changingThePast(withTwoOf(id))).toEqual([]);
  },
);

const outageIds = outages.map(({ id }) => `outages/${id}`);

it.each([...systemIds, ...outageIds])(
  'a further member of any card of %s leaves the past as it was',
  async (id) => {
    expect(changingThePast((await openSystem(id)).scenario)).toEqual([]);
  },
);

it.each(['downstream', 'calls', 'loadsFrom'])('so does a third member at either end of %s', (param) => {
  const system = systemOf(
    part('clients', 'traffic-source', { to: 'api' }),
    team('api', 2, 'service', { [param]: 'backend', reloadMs: 500 }),
    team('backend', 2, 'service'),
  );
  expect(changingThePast(system)).toEqual([]);
});

it('a third broker restarts the run if a worker has ever subscribed to the topic', () => {
  const grow = (before: Scenario, inputs?: Parameters<typeof joined>[1]['inputs']) =>
    joined(kinds, { running: before, before, after: made(setCount(kinds, before, 'news', 3)), inputs });
  const subscribed = withTwoOf('topic');
  const nodes = subscribed.nodes.map((node) =>
    node.id === 'worker' ? withParams(node, { takesFrom: '' }) : node,
  );
  const restart = { ok: false, problem: 'the servers of news are set at the start' };
  expect(grow(subscribed)).toEqual(restart);
  expect(grow({ ...subscribed, nodes }).ok).toBe(true);
  expect(
    grow({ ...subscribed, nodes }, [{ action: 'set', target: 'worker.takesFrom', args: ['news'] }]),
  ).toEqual(restart);
});
