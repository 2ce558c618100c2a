/** What the charts tell a screen reader after a fault. */
import { describe, expect, it } from 'vitest';
import { loadLab } from '../../labs/index';
import { loadLesson } from '../../labs/lessons';
import { sessionOf } from '../../labs/testing/runs';
import type { Lesson } from '../../scenario/lab/lesson';
import type { Lab } from '../../scenario/lab/types';
import { describeTrends } from './readout';
import { rowOf, type Row } from './row';
import { subjectOf } from './subject';
import { labs, rowInputAt } from './testing/playback';

function rowAfter(lab: Lab, lesson: Lesson | null, inputs: string[], sec: number): Row {
  const session = sessionOf(lab, { inputs, knobs: lesson?.opening });
  session.advance(sec * 1e6);
  return rowOf(rowInputAt(session, lab, subjectOf(lab, lesson, null)));
}

async function described(labId: string, chartId: string, inputs: string[], sec: number): Promise<string> {
  const lab = (await loadLab(labId)) ?? expect.fail(labId);
  const { first, frame } = rowAfter(lab, await loadLesson(labId), inputs, sec);
  return describeTrends(first.find(({ id }) => id === chartId) ?? expect.fail(chartId), frame);
}

it.each(labs)(
  'each chart of $id gives the value before a crash, the extreme and the current value',
  ({ lab, lesson }) => {
    const { id: node } = lab.scenario.nodes.findLast(({ present }) => present !== false) ?? expect.fail();
    const { first, frame } = rowAfter(lab, lesson, [`4s crash ${node}`], 8.5);
    for (const chart of first)
      expect(describeTrends(chart, frame)).toMatch(
        // A total starts at the fault.
        /^([^:]+: [^:]+ (before the fault )?at 4 s, (lowest|highest|unchanged|no value since)[^:]*, now [^:]+\. ?)+$/,
      );
  },
);

describe('the error rate of an outage that is over', () => {
  const outage = ['4s kill lb', '9s restart lb'];
  const told = /^Error rate: 0 % before the fault at 4 s, highest 100 % at \d s, now 0 %\./;

  it.each([15, 40])('is told at %i s, whether it is in view or has scrolled out', async (sec) => {
    expect(await described('load-balancing', 'throughput', outage, sec)).toMatch(told);
  });

  it('is told from the first of the faults that overlap', async () => {
    const inputs = [...outage, '8s crash s1', '9s restart s1'];
    expect(await described('load-balancing', 'throughput', inputs, 25)).toMatch(told);
  });
});

it('an election is told as the loss and the return of a leader', async () => {
  const inputs = ['s1', 's2', 's3', 's4', 's5'].flatMap((id) => [`4s crash ${id}`, `5s restart ${id}`]);
  const lab = (await loadLab('raft')) ?? expect.fail();
  const session = sessionOf(lab, { inputs });
  session.advance(9e6);
  const input = rowInputAt(
    session,
    lab,
    subjectOf(lab, await loadLesson('raft'), null),
    undefined,
    () => undefined,
  );
  const { first, frame } = rowOf(input);
  expect(describeTrends(first[0], frame)).toBe(
    'Leaders with a quorum: 1 before the fault at 4 s, lowest 0 at 4 s, now 1.',
  );
});

it('no trend is told before a fault', async () => {
  expect(await described('load-balancing', 'throughput', [], 3)).toBe('');
});
