import { expect, it } from 'vitest';
import { runViewOf } from '../../run/metrics/view';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { openLab } from '../testing/open-lab';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { TALLIES } from './scenario';

const { lab } = await openLab('live-voting');
const IDS = ['one-partition', 'by-voter', 'by-option'];

it('a spike lags most with one partition, and least where the voters spread it evenly', () => {
  const [one, byVoter, byOption] = IDS.map((id) => playVariant(lab, lesson, id, { figure: { toSec: 4 } }));
  expect(one.value).toBeGreaterThan(1.3 * byOption.value);
  expect(byOption.value).toBeGreaterThan(2 * byVoter.value);
  expect(textOf(narrate(byVoter.session)?.parts ?? expect.fail())).not.toMatch(/not counted|lags/);
  const counts = TALLIES.map((id) => runViewOf(byVoter.session).count(`${id}.counted`));
  expect(Math.max(...counts)).toBeLessThan(1.3 * Math.min(...counts));
});

it('only a partition by option counts a voter twice', () => {
  const options = {
    knobs: { 'voters.clients': 10 },
    fault: { inputs: [] },
    figure: { metric: 'display.shown', toSec: 1 },
  };
  const [one, byVoter, byOption] = IDS.map((id) => playVariant(lab, lesson, id, options).value);
  expect([one, byVoter]).toEqual([10, 10]);
  expect(byOption).toBeGreaterThan(10);
});
