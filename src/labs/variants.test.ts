/** What holds for the data of all variants. `drawing/widgets/variants.test.ts` checks their diagrams. */
import { describe, expect, it } from 'vitest';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import { conditionsOf, faultOf } from '../scenario/lab/variants';
import { inputsOf } from './testing/runs';
import { linksOf, partsOf } from './testing/story';
import { labsWithVariants, playVariant } from './testing/variants';

const labs = await labsWithVariants();

describe.each(labs)('the variants of $id', ({ lab, lesson, variants, story }) => {
  it('have their own ids and titles, and one sentence each', () => {
    for (const field of ['id', 'title', 'summary'] as const)
      expect(new Set(variants.map((one) => one[field])).size).toBe(variants.length);
    for (const { id, title, summary } of variants) {
      expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
      expect(title).toMatch(/^[A-Z].{1,27}$/);
      expect(summary).toMatch(/^(?!.*\. ).{20,109}\.$/);
    }
  });

  it('can be reached through Settings', () => {
    const targets = variants.flatMap((one) => Object.keys({ ...one.knobs, ...conditionsOf(one) }));
    expect(targets.filter((target) => lab.knobs.every((knob) => knob.target !== target))).toEqual([]);
  });

  it('have faults that begin at once', () => {
    for (const variant of [undefined, ...variants])
      expect(new Set(inputsOf(faultOf(lesson, variant).inputs).map(({ atUs }) => atUs))).toEqual(
        new Set([0]),
      );
  });

  it('name functions that the Code panel has', () => {
    const shown = lab.code.flatMap(({ functions = [] }) => functions);
    expect(variants.flatMap(({ code = [] }) => code).filter((name) => !shown.includes(name))).toEqual([]);
    // The first variant may be the absence of the pattern.
    expect(variants.slice(1).flatMap(({ id, code }) => (code ? [] : id))).toEqual([]);
  });

  it('have a line each at the end of the story', () => {
    const last = partsOf(story, 2).at(-1);
    const lines = last?.text.split('\n').filter((line) => line.startsWith('- ')) ?? [];
    expect(last?.title).toBe('When to choose which');
    expect(lines.map((line) => linksOf(line)[0])).toEqual(
      variants.map(({ id, title }) => ({ text: title, target: `#variant:${id}` })),
    );
  });

  it.runIf(lesson.variants?.situations)('link each line to a cell of their own row in Compare', () => {
    const lines = (partsOf(story, 2).at(-1)?.text ?? '').split('\n').filter((line) => line.startsWith('- '));
    const unlinked = variants.filter(
      ({ id, isCombined }, i) => !isCombined && !new RegExp(`\\(#compare:[\\w-]+/${id}\\)`).test(lines[i]),
    );
    expect(unlinked.map(({ id }) => id)).toEqual([]);
  });
});

const FOREIGN_REASONS = [
  { labId: 'load-balancing', id: 'least-response-time', reason: 'its load' },
  { labId: 'retries', id: 'backoff-with-jitter', reason: 'retry storm' },
  {
    labId: 'replication',
    id: 'asynchronous',
    reason: 'another database',
    knobs: { 'apps.readsFrom': 'primary' },
  },
].flatMap((one) => labs.flatMap(({ id, lab, lesson }) => (id === one.labId ? { ...one, lab, lesson } : [])));

it.each(FOREIGN_REASONS)('the narration of $id never says $reason', ({ lab, lesson, id, reason, knobs }) => {
  const { session } = playVariant(lab, lesson, id, { knobs, figure: { toSec: 0.1 } });
  for (let step = 0; step < 20; step++) {
    session.advance(session.playheadUs + 200_000);
    expect(textOf(narrate(session)?.parts ?? expect.fail())).not.toContain(reason);
  }
});
