/** Random drawings for the laws of own systems: made by the edits of the builder, with the values of the palette. */
import * as fc from 'fast-check';
import { builtIn as kinds } from '../../scenario/model/parts';
import { emptyScenario, type Scenario } from '../../scenario/system/types';
import { add } from '../add';
import { cardOf, cardsOf, isManaged } from '../../scenario/cards/cards';
import { check } from '../check';
import { connect } from '../connect';
import { setParam } from '../edits';
import { valuesOf } from '../kinds';
import { drawnLinks } from '../links';
import { loadsOf } from '../load';
import { setCount, setZones } from '../members';
import type { Edit } from '../settle';
import { PALETTE } from '../../scenario/cards/palette';
import { made } from './draw';

export const OFFERED = PALETTE.filter(({ family }) => family);
const MOST_PRESSES = 80;

export const pick = <T>(all: readonly T[], n: number): T => all[n % all.length];

/** Presses *Do it for me* until the narration offers nothing more. */
export function finished(scenario: Scenario, presses = 0): Scenario {
  if (presses >= MOST_PRESSES) throw new Error('Do it for me comes to no end.');
  const fix = check(kinds, scenario).fixes.at(0)?.edit;
  return fix?.ok ? finished(made(fix), presses + 1) : scenario;
}

const number = fc.noBias(fc.nat(9999));
/** A part, its count, and the card that calls it. */
const card = fc.tuple(number, fc.noBias(fc.integer({ min: 1, max: 4 })), number);

function withCard(scenario: Scenario, [part, count, caller]: [number, number, number]): Scenario {
  const { id, family } = pick(OFFERED, part);
  const isSingle = ['clients', 'job', 'autoscaler'].includes(id) || family === 'Messages';
  const added = made(add(kinds, scenario, id, undefined, isSingle ? 1 : count));
  const names = cardsOf(added).map(({ name }) => name);
  const linked = connect(kinds, added, pick(names, caller), null, names[names.length - 1]);
  return linked.ok ? linked.value : added;
}

/** Finished drawings of 3 to 12 cards. A drawing that breaks a law shrinks to fewer cards. */
export const drawings: fc.Arbitrary<Scenario> = fc
  .array(card, { minLength: 2, maxLength: 9, size: 'max' })
  .map((cards) => finished(cards.reduce(withCard, made(add(kinds, emptyScenario(), 'clients')))))
  .filter((scenario) => cardsOf(scenario).length <= 12);

const RATES = [20, 40, 100, 200, 500];
const TIMES_MS = [0.2, 0.8, 3, 10];
const ZONES = ['zone-a', 'zone-b', 'zone-c'];
/** The components of which real systems have tens of instances. */
const MANY = ['service', 'worker', 'push', 'shard'];
const MOST = { instances: 40, nodes: 140, share: 0.6, steps: 30 };

const orSame = (scenario: Scenario, edit: Edit): Scenario => (edit.ok ? edit.value : scenario);

/** Sets a parameter of the members of a card, if they have it and the value is allowed. */
function withValue(scenario: Scenario, name: string, param: string, value: number): Scenario {
  const group = cardOf(scenario, name)?.members[0].group ?? name;
  return orSame(scenario, setParam(kinds, scenario, group, param, value));
}

/** Gives a card many instances, short times, cores and three zones, each by chance. */
function widenCard(
  scenario: Scenario,
  name: string,
  [count, time, cores]: number[],
  hasZones: boolean,
): Scenario {
  const card = cardOf(scenario, name);
  if (!card?.part || card.part.rank === 0 || isManaged(card)) return scenario;
  const set = (begun: Scenario, param: string, value: number): Scenario =>
    withValue(begun, name, param, value);
  const instances = Math.min(5 + (count % (MOST.instances - 4)), MOST.nodes - scenario.nodes.length);
  const isScaled = scenario.nodes.some(({ params }) => params?.group === name);
  let wide = scenario;
  if (MANY.includes(card.part.id) && !isScaled && count % 5 < 2 && instances > card.count)
    wide = orSame(wide, setCount(kinds, wide, name, instances));
  for (const param of time % 3 > 0 ? ['serviceTimeMs', 'writeTimeMs', 'applyTimeMs'] : [])
    if (param in valuesOf(kinds, card.members[0])) wide = set(wide, param, pick(TIMES_MS, time));
  if (card.part.id === 'service' && cores % 3 === 0) wide = set(wide, 'cores', pick([2, 4], cores));
  return hasZones && card.part.id !== 'partner' ? orSame(wide, setZones(wide, name, ZONES)) : wide;
}

function withRateLimit(scenario: Scenario, mostPerSec: number): Scenario {
  return scenario.nodes
    .filter((node) => Number(valuesOf(kinds, node).ratePerSec) > mostPerSec)
    .reduce((begun, { id }) => withValue(begun, id, 'ratePerSec', mostPerSec), scenario);
}

/** Doubles the workers or the limit of the fullest component, or else halves the rate, until all have headroom. */
function withHeadroom(scenario: Scenario, steps = 0): Scenario {
  const fullest = loadsOf(kinds, scenario).at(0);
  if (!fullest || fullest.share <= MOST.share || steps >= MOST.steps) return scenario;
  const scaled = (name: string, params: readonly string[], factor: number): Scenario =>
    params.reduce((begun, param) => {
      const value = Number(valuesOf(kinds, cardOf(begun, name)?.members[0] ?? begun.nodes[0])[param]);
      return value > 0 ? withValue(begun, name, param, factor * value) : begun;
    }, scenario);
  const grown = scaled(
    fullest.name,
    ['workers', 'cores', 'queueCapacity', 'limiterLimit', 'limiterBurst'],
    2,
  );
  return withHeadroom(grown === scenario ? scaled('clients', ['ratePerSec'], 1 / 2) : grown, steps + 1);
}

/**
 * Drawings with real values: up to 40 instances of a component, times under a millisecond, and three zones.
 * @param mostPerSec the limit on the rate of each of their clients, by the number of their components
 */
export function wideDrawings(mostPerSec: (cards: number) => number): fc.Arbitrary<Scenario> {
  const choices = fc.array(fc.tuple(number, number, number), { minLength: 12, maxLength: 12 });
  return fc.tuple(drawings, choices, number, number).map(([drawing, ofCards, rate, zones]) => {
    const wide = cardsOf(drawing).reduce(
      (scenario, { name }, i) => widenCard(scenario, name, ofCards[i], zones % 2 === 0),
      made(setParam(kinds, drawing, 'clients', 'ratePerSec', pick(RATES, rate))),
    );
    return withHeadroom(withRateLimit(wide, mostPerSec(cardsOf(drawing).length)));
  });
}

/** A drawing in one line, for the message of a failed test. */
export function sketch(scenario: Scenario): string {
  const cards = cardsOf(scenario).map(({ name, part, count }) => `${name}:${part?.id ?? ''}*${count}`);
  return [...cards, ...drawnLinks(kinds, scenario).map(({ from, to }) => `${from}>${to}`)].join(' ');
}
