/** Seeded free play in every variant, for the laws of the incident log. */
import * as fc from 'fast-check';
import { US_PER_S } from '../../kernel/shared/time';
import { knobReaderOf } from '../../run/knob-reader';
import { scopeOf, type SignalScope } from '../../scenario/lab/signals';
import type { Lab } from '../../scenario/lab/types';
import { diagramOf, knobsOfVariant, omissionsOf, variantFigure } from '../../scenario/lab/variants';
import type { KnobValues } from '../../scenario/model/build';
import { isLinkKnob } from '../../scenario/model/link-settings';
import { extremesOf } from './knobs';
import { sessionOf } from './runs';
import { labsWithChoices } from './variants';

export interface FreePlay {
  name: string;
  lab: Lab;
  knobs: KnobValues;
  scope: SignalScope;
}

/** All variants, each with the clients and cards that its page shows. */
export async function variantsToPlay(): Promise<FreePlay[]> {
  return (await labsWithChoices()).flatMap(({ id, lab, lesson, variants }) =>
    variants.map((variant) => {
      const knobs = knobsOfVariant(lesson, variant);
      const valueOf = knobReaderOf(sessionOf(lab, { knobs }));
      const cards = diagramOf(lab, lesson, valueOf, variant.id)?.cards;
      const unused = omissionsOf(lesson, valueOf, variant.id).unused?.nodes;
      const scope = { ...scopeOf(lab, cards, variantFigure(lesson, variant)?.metric), unused };
      return { name: `${id}/${variant.id}`, lab, knobs, scope };
    }),
  );
}

/** One to three actions on what is drawn, a few seconds apart, and the time at which the log is read. */
export async function drawActions(
  { name, lab, knobs, scope }: FreePlay,
  seed: number,
): Promise<{ inputs: string[]; untilUs: number }> {
  const present = sessionOf(lab, { knobs }).model.nodes.filter((node) => node.present);
  const drawn = present.filter(
    ({ id, group }) => scope.shown?.some((one) => one === id || one === group) ?? true,
  );
  const ids = drawn.map(({ id }) => id);
  const clients = present
    .filter(({ id, kind }) => kind.isSource && !scope.unused?.includes(id))
    .map(({ id }) => id);
  const settings = extremesOf(lab)
    .flatMap((values) => Object.entries(values))
    .filter(([target]) => !isLinkKnob(target) && lab.mainKnobs?.includes(target))
    .map(([target, value]) => `set ${target} ${String(value)}`);
  const others = (side: readonly string[]): string[] =>
    present.map(({ id }) => id).filter((id) => !side.includes(id));
  const onNode = fc.tuple(
    fc.constantFrom('crash @', 'kill @', 'isolate @', 'pause @', 'slow @ 10'),
    fc.constantFrom(...ids),
  );
  const action = fc.oneof(
    { weight: 4, arbitrary: onNode.map(([words, id]) => words.replace('@', id)) },
    fc
      .subarray(ids, { minLength: 1, maxLength: Math.max(1, ids.length - 1) })
      .map((side) => `partition ${side.join(',')} | ${others(side).join(',')}`),
    fc.constantFrom(...clients).map((id) => `spike ${id} 5x 3s`),
    fc.constant('heal'),
    fc.constantFrom('heal', ...settings),
  );
  const gap = fc.integer({ min: 0.3 * US_PER_S, max: 5 * US_PER_S });
  const steps = fc.noBias(fc.array(fc.tuple(action, gap), { minLength: 1, maxLength: 3, size: 'max' }));
  const hash = [...name].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) | 0, seed);
  let us = 7_012_345;
  const inputs = (await fc.sample(steps, { seed: hash, numRuns: 1 }))[0].map(([words, gapUs]) => {
    const input = `${us / 1000}ms ${words}`;
    us += gapUs;
    return input;
  });
  return { inputs, untilUs: us + 2 * US_PER_S };
}
