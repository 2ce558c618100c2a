import { expect, it } from 'vitest';
import { lab } from '../../../labs/load-balancing/lab';
import { sessionOf } from '../../../labs/testing/runs';
import { Sweeper } from '../../../run/sweep/sweep';
import { builtIn } from '../../../scenario/model/parts';
import { signalFiguresOf } from '../../../scenario/lab/signal-figures';
import { sweepPlanFor } from '../comparison/plan';
import { defaultFigure, pointsOf } from './sweeps';

it.each([
  ['servers.workers', 'servers.workers', [3, 3]],
  ['servers.workers', 's2.workers', [3, 3]],
  ['s1.workers', 'servers.workers', [3, 9]],
  ['s1.workers', 's2.workers', [3, 9]],
])('a sweep holds %s although the user has changed %s', (target, changed, expected) => {
  const { spec } = sessionOf(lab, {
    knobs: { [changed]: 7 },
    inputs: [`1s set ${changed} 9`, '1s slow s2 5'],
  });
  const swept = new Sweeper(builtIn, sweepPlanFor(spec, [{ target, values: [3] }], [1, 1], 2e6)).begin(0);
  swept.goOn();
  const { sim } = swept.run;
  expect(['s1', 's2'].map((id) => sim.node(id).params.workers)).toEqual(expected);
  expect(sim.node('s2').slow).toBe(5);
});

it('a sweep starts with p99, and sorts choices from the best but leaves numbers in order', () => {
  const figures = signalFiguresOf({ requests: true, cache: false });
  const results = [null, [0, 9, 9], [0, 2, 2], [0, 5, 5]];
  const orderOf = (values: string[] | number[], figure: number) => {
    const plan = sweepPlanFor(sessionOf(lab).spec, [{ target: 'a.b', values }], [1, 1], 1);
    return pointsOf({ plan, figures, results }, figure).map(({ number }) => number);
  };
  expect(figures[defaultFigure({ figures })].label).toBe('p99');
  expect(orderOf(['a', 'b', 'c', 'd'], 1)).toEqual([2, 3, 1, 0]);
  expect(orderOf(['a', 'b', 'c', 'd'], 2)).toEqual([1, 3, 2, 0]);
  expect(orderOf([1, 2, 3, 4], 1)).toEqual([0, 1, 2, 3]);
});
