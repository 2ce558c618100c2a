import { expect, it } from 'vitest';
import type { Guide } from '../../scenario/formats/guides/guide';
import { axisEndSec, markerLabelsOf } from './outage-marks';

const onCall = { symptoms: [], explains: '', untilSec: 50, over: [], acts: [] };
const guide: Guide = {
  id: 'tour',
  title: '',
  stops: [4, 8, 12, 20, 40].map((atSec) => ({ atSec, caption: '', ...(atSec === 20 && { onCall }) })),
};

it('names the first input of the trigger, its last one, and the first of an act', () => {
  const inputs = [1, 5, 4, 9, 10, 15, 20, 30].map((sec) => ({ id: `at${sec}`, atUs: sec * 1e6 }));
  expect(Object.fromEntries(markerLabelsOf(guide, inputs, true))).toEqual({
    at4: 'Trigger',
    at10: 'Trigger ends',
    at20: 'Your action',
  });
  expect(markerLabelsOf(guide, inputs, false).get('at20')).toBe('What they did');
});

it('names the end of a trigger that is over before the second stop, unless it is one moment', () => {
  const namesOf = (...secs: number[]) => [
    ...markerLabelsOf(
      guide,
      secs.map((sec, i) => ({ id: `i${i}`, atUs: sec * 1e6 })),
      false,
    ),
  ];
  expect(namesOf(4, 5, 6)).toEqual([
    ['i0', 'Trigger'],
    ['i2', 'Trigger ends'],
  ]);
  expect(namesOf(4, 4)).toEqual([['i0', 'Trigger']]);
});

it('names the steps of the fix, but not in an act of the visitor', () => {
  const call = {
    inputs: ['20.1s do db pause', '25s heal', '30s..32s do db grow'],
    cure: { pause: 'Pause', grow: 'Grow' },
  };
  const named = { ...guide, stops: guide.stops.map((stop) => (stop.onCall ? { ...stop, ...call } : stop)) };
  const inputs = [20_100_000, 25_000_000, 30_000_000].map((atUs, i) => ({ id: `i${i}`, atUs }));
  expect(Object.fromEntries(markerLabelsOf(named, inputs, false))).toEqual({ i0: 'Pause', i2: 'Grow' });
  expect(Object.fromEntries(markerLabelsOf(named, inputs, true))).toEqual({ i0: 'Your action' });
});

it('ends the axis behind the call, and then at the end of the longest run', () => {
  expect([axisEndSec(guide, false), axisEndSec(guide, true)]).toEqual([21, 50]);
});
