import { expect, it } from 'vitest';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { playVariant } from '../testing/variants';
import { lab } from './lab';
import { lesson } from './lesson';
import { variants } from './variants';

/** A figure of each variant, in the order of the menu. */
function figures(options: Parameters<typeof playVariant>[3]): number[] {
  return variants.list.map(({ id }) => playVariant(lab, lesson, id, options).value);
}

it('blocks locks only with two phases, and sends more messages with three', () => {
  expect(figures({}).map(Boolean)).toEqual([true, false]);
  const [two, three] = figures({ fault: { inputs: [] }, figure: lesson.price.figure });
  expect(three).toBeGreaterThan(1.3 * two);
});

it('says only of two phases that participants must wait for the coordinator', () => {
  const fault = { inputs: ['0s crash coordinator'], when: { gauge: 'flight.inDoubt', above: 0 } };
  const texts = variants.list.map(({ id }) => {
    const { session } = playVariant(lab, lesson, id, { fault, figure: { toSec: 1.5 } });
    return textOf(narrate(session)?.parts ?? []);
  });
  expect(texts).toEqual([expect.stringContaining('must wait'), expect.stringContaining('can decide')]);
});
