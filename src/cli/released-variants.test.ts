// @quick
/** A released revision keeps its variants. The release step of `labs/released.test.ts` records them. */
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../labs/lessons';
import { released } from '../labs/released';
import { openLab, testedLabs } from '../labs/testing/open-lab';
import { releasedVariants } from '../labs/testing/released';
import { sessionOf } from '../labs/testing/runs';
import { labCalled } from '../library/at-hand';
import { run, type RunResult } from '../library/main';
import { splitName } from '../library/subject';
import { lessonOfSubject, withVariant } from '../library/variant';
import { knobReaderOf } from '../run/knob-reader';
import { cardsNeededBy } from '../run/shared/saved-slide';
import type { Lesson } from '../scenario/lab/lesson';
import { diagramOf, knobsOfVariant, variantOf } from '../scenario/lab/variants';
import { sim } from './testing/sim';

const until = '3s';
const stored = await Promise.all(
  testedLabs.flatMap(({ id }) =>
    Object.entries(released)
      .filter(([path]) => path.startsWith(`./${id}/`))
      .map(async ([path, load]) => ({ name: `${id}@${basename(path, '.json')}`, ...(await load()) })),
  ),
);

/** A later lesson, in which all variants start with other settings. */
function withOtherOpening(lesson: Lesson): Lesson {
  return { ...lesson, opening: { ...lesson.opening, 'links.latencyMs': 77 } };
}

describe.each(stored.filter(({ variants }) => variants))('$name', ({ name, variants }) => {
  it('recognises each variant by its settings and can draw it, also after the lesson has changed', async () => {
    const { id } = splitName(name);
    const [{ lab }, today] = [await openLab(id), (await loadLesson(id)) ?? expect.fail(id)];
    const subject = labCalled(name);
    const former = { ...lab, scenario: subject.scenario, invariants: subject.invariants };
    const cards = subject.scenario.nodes.flatMap((node) => [node.id, node.group]);
    for (const later of [today, withOtherOpening(today)]) {
      const lesson = lessonOfSubject(subject, lab, later) ?? expect.fail('It has no variants.');
      const list = lesson.variants?.list ?? [];
      expect(list.map((one) => one.id).sort()).toEqual(variants?.list.map((one) => one.id).sort());
      for (const variant of list) {
        const knobs = knobsOfVariant(lesson, variant);
        expect(knobs).toEqual(labCalled(name, variant.id).variant?.knobs);
        const valueOf = knobReaderOf(sessionOf(former, { knobs }));
        const savedId = withVariant(subject, lab, later, variant.id).variant?.id;
        expect(variantOf(lesson, valueOf, savedId)).toBe(variant);
        const diagram = diagramOf({ ...former, opening: undefined }, lesson, valueOf, savedId) ?? {};
        expect(cards).toEqual(expect.arrayContaining(cardsNeededBy(diagram)));
        expect([undefined, ...lab.views]).toEqual(expect.arrayContaining([diagram.view?.id, diagram.beside]));
      }
    }
  });
});

describe('the command line', () => {
  const [name, variant] = ['saga@ab961bde', 'choreography'];
  const words = [name, '--variant', variant, `--until=${until}`];
  const hash = run(name, { variant, until }).traceHash;

  it('runs a variant of an earlier revision, and its link counts the same clients', async () => {
    const { out } = await sim('run', ...words, '--link', '--signals', '--json');
    const { traceHash, signals, link } = JSON.parse(out) as RunResult & { link: string };
    expect(traceHash).toBe(hash);
    const again = await sim('run', link, '--signals', '--json');
    expect(JSON.parse(again.out)).toMatchObject({ traceHash, signals });
  });

  it('sweeps that variant', async () => {
    const { out } = await sim(
      'sweep',
      ...words,
      '--vary=app.keys=10,20',
      '--seeds=7..7',
      '--workers=1',
      '--json',
    );
    expect(JSON.parse(out.split('\n')[0])).toMatchObject({ traceHash: hash });
  });

  it.each([
    ['orchestration', 1],
    ['choreography', null],
  ])('searches %s for a compensation by the orchestrator', async (id, seed) => {
    const options = ['--outcome=goes-back', '--set=shipping.refusalRatio=1', '--seeds=1..1', '--workers=1'];
    const { out } = await sim('search', name, `--variant=${id}`, `--until=${until}`, ...options, '--json');
    expect(JSON.parse(out)).toMatchObject({ seed });
  });

  it('lists the variants of that revision, and refuses one that came later', async () => {
    const { out } = await sim('run', 'web-attacks@259c4a47', '--help');
    expect(out).toContain('Variants (--variant <id>)');
    expect(out).not.toContain('defence-in-depth');
    const { code, err } = await sim('run', 'web-attacks@259c4a47', '--variant=defence-in-depth');
    expect([code, err]).toEqual([2, expect.stringContaining('web-attacks@259c4a47 has no variant called')]);
  });
});

it('a second release of a revision adds its new variants, and changes no other', async () => {
  const lesson = (await loadLesson('saga')) ?? expect.fail();
  const whole = releasedVariants(lesson) ?? expect.fail();
  const first = { ...whole, list: [{ ...whole.list[0], knobs: { 'web.ratePerSec': 1 } }] };
  expect(releasedVariants(withOtherOpening(lesson), first)).toEqual({
    ...first,
    list: [...first.list, ...whole.list.slice(1)],
  });
});
