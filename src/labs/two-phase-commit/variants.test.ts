import { expect, it } from 'vitest';
import { comparisonOf } from '../../compare/testing/compared';
import { runViewOf } from '../../run/metrics/view';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { playVariant } from '../testing/variants';
import { lab } from './lab';
import { lesson } from './lesson';
import { variants } from './variants';

it.each([1, 2, 3])('a partition during the pre-commit splits a trip, which counts once: seed %i', (seed) => {
  const fault = comparisonOf(lab, lesson).situations.find(({ id }) => id === 'partition');
  const figure = { metric: '*.splitDecisions', stat: 'count', toSec: 10 } as const;
  const { session, value } = playVariant(lab, lesson, 'three-phase', { fault, figure, seed });
  const run = runViewOf(session);
  expect(value).toBeGreaterThan(0);
  expect(['hotel', 'car'].map((id) => run.count('flight.committed') - run.count(`${id}.committed`))).toEqual([
    value,
    value,
  ]);
});

it('two phases stay atomic in a partition that outlasts what a participant keeps in memory', () => {
  const { situations } = comparisonOf(lab, lesson, { numbers: { partition: 200_000 } });
  const fault = situations.find(({ id }) => id === 'partition');
  const figure = { metric: '*.splitDecisions', stat: 'count', toSec: 210 } as const;
  expect(playVariant(lab, lesson, 'two-phase', { fault, figure }).value).toBe(0);
});

it('says only of two phases that participants must wait for the coordinator', () => {
  const fault = { inputs: ['0s crash coordinator'], when: { gauge: 'flight.inDoubt', above: 0 } };
  const texts = variants.list.map(({ id }) => {
    const { session } = playVariant(lab, lesson, id, { fault, figure: { toSec: 1.5 } });
    return textOf(narrate(session)?.parts ?? []);
  });
  expect(texts).toEqual([expect.stringContaining('must wait'), expect.stringContaining('can decide')]);
});
