/** *Compare* names what differs between a lab with and without its fix, and between its variants. */
import { describe, expect, it } from 'vitest';
import { describeDivergence } from '../app/state/run/divergence';
import { entryAt, entryCount } from '../kernel/trace/trace';
import { describeEntry } from '../run/describe-trace';
import type { Session } from '../run/session';
import { compareRuns, type Divergence } from '../run/steering/divergence';
import type { KnobValues } from '../scenario/model/build';
import type { Lesson } from '../scenario/lab/lesson';
import type { Lab } from '../scenario/lab/types';
import { loadLesson } from './lessons';
import { freePlays } from './testing/free-play';
import { openLab, testedLabs } from './testing/open-lab';
import { sessionOf } from './testing/runs';
import { everyNth } from '../kernel/testing/effort';

const UNTIL_US = 5_000_000;

function divergenceOf(sessions: readonly Session[]): Divergence {
  const [here, there] = sessions.map(({ model, kept, branch }) => ({
    model,
    from: kept[0],
    inputs: branch.inputs,
  }));
  const comparison = compareRuns(here, there, UNTIL_US);
  for (;;) {
    const found = comparison.goOn(0, () => 0);
    if (found) return found;
  }
}

/** The settings to compare with those of the opening. */
function changesOf(lesson: Lesson): KnobValues[] {
  if ('rule' in lesson) return [lesson.rule.knobs];
  return [lesson.cure.knobs ?? {}, ...(lesson.variants?.list ?? []).map(({ knobs }) => knobs)];
}

/** The fault of the lesson, unless it names a node by its role. */
function faultOf(lesson: Lesson): string[] {
  return ('rule' in lesson ? lesson.rule : lesson.break).inputs.filter((input) => !input.includes('$'));
}

/** All that the trace of the session itself has at a time. */
function textsAt(session: Session, atUs: number): string[] {
  session.advance(atUs);
  const { recorder, model } = session;
  if (!recorder) throw new Error('The session keeps no trace.');
  const texts: string[] = [];
  for (let i = entryCount(recorder) - 1; i >= 0 && entryAt(recorder, i).atUs === atUs; i--)
    texts.push(describeEntry(model, entryAt(recorder, i))?.text ?? '');
  return texts.filter((text) => text !== '');
}

function sessionsOf(lab: Lab, opening: KnobValues, change: KnobValues, inputs: string[]): Session[] {
  return [{ ...opening, ...change }, opening].map((knobs) => sessionOf(lab, { knobs, inputs }));
}

describe('the first difference of two runs', { timeout: 120_000 }, () => {
  it.each(everyNth(testedLabs, 6, 2))(
    'reads differently for each, and is in their traces: $id',
    async ({ id }) => {
      const [{ lab }, lesson] = await Promise.all([openLab(id), loadLesson(id)]);
      if (!lesson) throw new Error('The lab has no lesson.');
      for (const change of changesOf(lesson))
        for (const inputs of [faultOf(lesson), ...(await freePlays(lab, [0, 1], 1))]) {
          const sessions = sessionsOf(lab, lesson.opening ?? {}, change, inputs);
          const divergence = divergenceOf(sessions);
          const where = `${JSON.stringify(change)} ${inputs.join('; ')}`;
          if (!divergence.effect) continue;
          const { atUs, both, here, there } = divergence.effect;
          expect(here, where).not.toBe(there);
          for (const [i, side] of [here, there].entries()) {
            const texts = textsAt(sessions[i], atUs);
            if (both !== undefined) expect(texts, where).toContain(both);
            if (side !== null)
              expect(
                texts.some((text) => side.includes(text)),
                `${where}: ${side}`,
              ).toBe(true);
          }
          expect(describeDivergence(divergence, 'A', 'B').join(' '), where).not.toMatch(
            /undefined|null|\[object/,
          );
        }
    },
  );

  it('is, with and without a breaker, that it opens', async () => {
    const { lab } = await openLab('circuit-breaker');
    const inputs = ['1s set dependency.failureRatio 1'];
    const sessions = sessionsOf(lab, { 'caller.breaker': false }, { 'caller.breaker': true }, inputs);
    expect(describeDivergence(divergenceOf(sessions), 'this run', 'the baseline')).toEqual([
      expect.stringMatching(
        /in both, caller gets a failed reply .*\. Then in this run caller: closed → open .*; in the baseline that does not follow\.$/,
      ),
    ]);
  });

  it('is a setting that the runs give different values', async () => {
    const { lab } = await openLab('circuit-breaker');
    const sessions = [0.5, 1].map((ratio) =>
      sessionOf(lab, { inputs: [`1s set dependency.failureRatio ${ratio}`] }),
    );
    const { first } = divergenceOf(sessions);
    expect(first?.atUs).toBe(1_000_000);
    expect([first?.here, first?.there]).toEqual([
      expect.stringContaining('50'),
      expect.stringContaining('100'),
    ]);
  });
});
