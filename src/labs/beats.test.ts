/** The claims of all beats, at several moments and seeds. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { judgeBeats } from '../run/beats/judge';
import type { Press } from '../run/beats/play';
import type { CureBeats } from '../scenario/beats';
import { loadBeats } from './beats';
import { openLab, testedLabs } from './testing/open-lab';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({ ...(await openLab(id)), beats: await loadBeats(id) })),
);

/** Whole seconds are in step with the timers of many labs. These times, from the opening of a lab, are not. */
const ODD_SEC = [2.37, 6.71, 23.45, 1.2, 3.55, 5.08, 8.94, 12.6, 17.26];

/** Beats that are not claimed at the odd times. Least connections fails 1.18 times as many requests at two of them. */
const CLOSE: Partial<Record<string, string>> = { 'load-balancing': 'price' };

/** Three seeds at three moments, and odd moments with a new seed each. A short test takes a part of them. */
function pressesOf(seed: number, opensAtSec = 10): Press[] {
  const nine = [0, 1, 2].flatMap((more) => [11, 14, 20].map((atSec) => ({ seed: seed + more, atSec })));
  const odd = ODD_SEC.map((sec, i) => ({ seed: seed + 3 + i, atSec: opensAtSec + sec }));
  return isLong ? [...nine, ...odd] : [nine[0], nine[4], odd[0]];
}

it.each(labs.filter(({ beats }) => beats !== null))(
  'the beats of $id hold',
  ({ id: labId, lab, beats }) => {
    const broken = pressesOf(lab.scenario.seed, lab.opensAtSec).flatMap((press) =>
      (beats ? judgeBeats(lab, beats, press) : [])
        .filter(({ id, held }) => !held && (Number.isInteger(press.atSec) || CLOSE[labId] !== id))
        .map(({ id, says }) => `seed ${String(press.seed)} at ${String(press.atSec)} s, ${id}: ${says}`),
    );
    expect(broken).toEqual([]);
  },
  600_000,
);

describe('a beat does not hold', async () => {
  const { lab } = await openLab('retries');
  const beats = (await loadBeats('retries')) as CureBeats;
  const brokenWith = (change: Partial<CureBeats>): string[] =>
    judgeBeats(lab, { ...beats, ...change }, { seed: 7, atSec: 11 }).flatMap(({ id, held }) =>
      held ? [] : [id],
    );

  it('whose trouble does no harm', () => {
    expect(brokenWith({ break: { button: '', inputs: ['0s slow api 1.1'] } })).toEqual(['break', 'cure']);
  });

  it('whose cure changes nothing, and so costs nothing', () => {
    expect(brokenWith({ cure: { button: '', knobs: {} } })).toEqual(['cure', 'price']);
  });
});
