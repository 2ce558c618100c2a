/** Two laws of drawn systems, on random drawings: they start healthy, and a spare takes over. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { runSystem } from '../labs/testing/own-system';
import { builtIn as kinds } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { cardOf, cardsOf, type DrawnCard } from '../scenario/cards/cards';
import { check } from './check';
import { valuesOf } from './kinds';
import { loadsOf } from './load';
import { setCount } from './members';
import { made } from './testing/draw';
import { drawings, pick, sketch } from './testing/random';

const numRuns = isLong ? 1000 : 30;
type Run = ReturnType<typeof runSystem>;

function answered({ count }: Run, fromSec: number): number {
  const ends = ['completed', 'failed', 'rejected', 'timedOut', 'dropped'];
  const [good, ...bad] = ends.map((end) => count(`requests.${end}`, fromSec));
  return good / bad.reduce((sum, one) => sum + one, good);
}

function growing(scenario: Scenario, { mean }: Run): string[] {
  return scenario.nodes
    .filter(({ kind }) => kind === 'queue' || kind === 'broker')
    .filter(({ id }) => mean(`${id}.waiting`, 10, 12) > mean(`${id}.waiting`, 4, 6) + 20)
    .map(({ id }) => id);
}

/** The share of its workers that the busiest member of a card uses. */
function busy({ members }: DrawnCard, { mean }: Run, fromSec: number): number {
  const shares = members.map(
    (node) => mean(`${node.id}.busyWorkers`, fromSec) / Number(valuesOf(kinds, node).workers),
  );
  return Math.max(...shares.filter((share) => !Number.isNaN(share)));
}

it('a drawing starts healthy, or the line has named the part that is too small', async () => {
  let excused = 0;
  const holds = (scenario: Scenario): void => {
    const run = runSystem(scenario, 12);
    if (answered(run, 0) >= 0.99 && growing(scenario, run).length === 0) return;
    excused++;
    const { about, says } = check(kinds, scenario);
    const named = cardsOf(scenario).find(({ name }) => says.startsWith(`{${name}}`));
    expect(about, sketch(scenario)).toBe('overload');
    expect(named && busy(named, run, 6), sketch(scenario)).toBeGreaterThan(0.8);
  };
  await fc.assert(fc.property(drawings, holds), { numRuns, seed: 1 });
  expect(excused).toBeLessThan(numRuns / 5);
}, 3_600_000);

/** Shards and separate databases hold different data. */
const hasSpare = ({ count, members: [{ kind }] }: DrawnCard): boolean =>
  count > 1 && !['shard', 'database'].includes(kind);

/** The spare works, but a part that has fallen behind stays full, because its callers ask again. */
function isStorm(scenario: Scenario, run: Run): boolean {
  const baseline = runSystem(scenario, run.untilSec);
  const arrived = ({ members }: DrawnCard, { count }: Run): number =>
    members.reduce((sum, { id }) => sum + count(`${id}.requests.arrived`, 13), 0);
  return loadsOf(kinds, scenario)
    .flatMap(({ name }) => cardOf(scenario, name) ?? [])
    .some((card) => busy(card, run, 13) > 0.95 && arrived(card, run) > 1.3 * arrived(card, baseline));
}

it('a spare takes over', async () => {
  let [tried, excused] = [0, 0];
  const holds = (scenario: Scenario, which: number, member: number, fault: string): void => {
    const cards = cardsOf(scenario).filter(hasSpare);
    if (cards.length === 0 || check(kinds, scenario).about !== 'ready') return;
    const card = pick(cards, which);
    if (check(kinds, made(setCount(kinds, scenario, card.name, card.count - 1))).about === 'overload') return;
    tried++;
    const input = `3s ${fault} ${pick(card.members.slice(0, card.count), member).id}`;
    const run = runSystem(scenario, 18, [input]);
    if (answered(run, 13) >= 0.95) return;
    excused++;
    expect(isStorm(scenario, run), `${input}: ${sketch(scenario)}`).toBe(true);
  };
  const faults = fc.constantFrom('crash', 'kill', 'pause');
  await fc.assert(fc.property(drawings, fc.nat(99), fc.nat(99), faults, holds), { numRuns, seed: 1 });
  expect(tried).toBeGreaterThan(numRuns / 2);
  expect(excused).toBeLessThan(tried / 20);
}, 3_600_000);
