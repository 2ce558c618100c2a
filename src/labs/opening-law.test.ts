/**
 * The law of openings: a lab opens as a system that somebody would run. In each variant, after a crash or an isolation
 * of any node, for 5 s or 2 min, no promised invariant is violated. A minute after healing no earlier request is
 * pending, and errors have ended. Where the opposite is the lesson, `expectedFailures` says so.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { everyNth, isLong } from '../kernel/testing/effort';
import { buildModel } from '../scenario/model/build';
import { builtIn, loadAllParts } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { openLab, testedLabs } from './testing/open-lab';
import {
  inputOf,
  isExpected,
  judgeOf,
  modelOf,
  trialsOf,
  variantsOf,
  type Trial,
} from './testing/opening-law';
import { part, systemOf } from './testing/own-system';

const SEED = Number(process.env.FAULTLINE_SEED ?? 1);
/** CI takes the first variant, and every fifth of its trials. That has each of a node's four faults in turn. */
const TRIAL_STEP = 5;

beforeAll(loadAllParts);

describe('after a crash or an isolation', { timeout: isLong ? 3_600_000 : 120_000 }, () => {
  it.each(everyNth(testedLabs, 8).map(({ id }) => id))('%s is safe, and recovers', async (id) => {
    const { lab } = await openLab(id);
    const lesson = (await loadLesson(id)) ?? expect.fail();
    const variants = variantsOf(lesson).slice(0, isLong ? undefined : 1);
    // Variants that share a declaration need it if any of them does.
    const unneeded = new Set(
      [lesson, ...variants]
        .flatMap(({ expectedFailures = [] }) => expectedFailures)
        .flatMap(({ of, why }) => of.map((one) => `${one}: ${why}`)),
    );
    const unexpected: string[] = [];
    for (const variant of variants) {
      const model = modelOf(lab, lesson, variant);
      const judge = judgeOf(model);
      const declared = [lesson, variant].flatMap(({ expectedFailures = [] }) => expectedFailures);
      const command = `run ${id}${variant.id && ` --variant ${variant.id}`}`;
      for (const trial of trialsOf(model, variant, SEED).filter((_, i) => isLong || i % TRIAL_STEP === 0))
        for (const failure of judge(trial)) {
          const expected = declared.find((one) => isExpected(one, trial, failure));
          if (expected) unneeded.delete(`${failure.of}: ${expected.why}`);
          else unexpected.push(`${command} --input '${inputOf(trial)}': ${failure.of}: ${failure.detail}`);
        }
    }
    expect.soft(unexpected).toEqual([]);
    // Only all trials together show that a declaration is no longer needed.
    if (isLong) expect([...unneeded]).toEqual([]);
  });

  it('the law notices requests that hang, also behind a client that has given up', () => {
    const trial: Trial = { action: 'isolate', node: 'db', group: 'db', fromMs: 5000, toMs: 10_000 };
    const failuresWith = (downstreamTimeout: boolean): string[] => {
      const scenario = systemOf(
        part('clients', 'traffic-source', { to: 'api', ratePerSec: 10, timeoutMs: 1000 }),
        part('api', 'service', { data: 'db', workers: 16, downstreamTimeout }),
        part('db', 'database'),
      );
      return judgeOf(buildModel(builtIn, scenario))(trial).map(({ of }) => of);
    };
    expect(failuresWith(false)).toEqual(['pending', 'errors']);
    expect(failuresWith(true)).toEqual([]);
  });
});
