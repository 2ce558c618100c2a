/**
 * Every number of a story or essay is computed in the lab's `testing/facts.ts`, or listed there among the other
 * numbers. That list is for examples, theory and status codes, and for results that a lab's own tests, claims or
 * figures check. It makes a new or changed number fail, but does not prove a listed one right.
 *
 * The guard does not see: *one*, *a second* and other numbers without a numeral, headings, the analogy, the sources,
 * and paragraphs about real systems that do not mention the lab.
 */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { Simulation } from '../kernel/simulation';
import { knobReaderOf } from '../run/knob-reader';
import { runViewOf } from '../run/metrics/view';
import { knobsOfVariant } from '../scenario/lab/variants';
import { applyKnobs, buildModel, type KnobValues } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { loadFigures } from './figures';
import { loadLesson } from './lessons';
import { sharedRun } from './testing/experiments';
import { factsOf } from './testing/lab-facts';
import { openLab, releasedLabIds, testedLabs, type OpenedLab } from './testing/open-lab';
import { experimentOf } from './testing/runs';
import { partsOf } from './testing/story';
import type { Settings, Sources } from './testing/story-numbers';

const essays = import.meta.glob<string>('./*/essay.md', { query: '?raw', import: 'default', eager: true });

const DIGITS = new Map([
  ...'two three four five six seven eight nine ten eleven twelve'
    .split(' ')
    .map((word, i) => [word, `${i + 2}`] as const),
  ...'twenty thirty forty fifty sixty seventy eighty ninety'
    .split(' ')
    .map((word, i) => [word, `${i + 2}0`] as const),
  ...Object.entries({ 'a hundred': '100', twice: '2 times', half: '0.5' }),
]);
/** A number with the word after it. Names such as `s1` and `half-open` are none. */
const NUMBER =
  /(?<![\w.-])(\d+(\.\d+)?|\w+teen|dozen|hundred|thousand|million|third|quarter|fourth|fifth|sixth|tenth)(?![\d-]|\.\d)(?: ?[a-z%]+)?/g;

/** Lower case without Markdown, and with numbers in digits. */
function normalise(text: string): string {
  return text
    .toLowerCase()
    .replace(/^#.*|^\d\. |\]\([^)]*\)|[[*`]|(?<=\d),(?=\d{3})/gm, '')
    .replace(/\b(a hundred|[a-z]+)\b/g, (word) => DIGITS.get(word) ?? word)
    .replace(/(?<=\d)-(?!open|phase)/g, ' ');
}

/** The text that can be about the lab. `every-lab.ts` checks the sentence on the latency of messages. */
function textAboutLab(story: string): string {
  return partsOf(story.replace(/Messages take .*? under 1 ms\./, 'Here:'), 2)
    .filter(({ title }) => title !== 'An analogy' && title !== 'Where it comes from')
    .flatMap(({ title, text }) =>
      text
        .split('\n')
        .filter(
          (line) => title !== 'What real systems do' || /\b(here|lab|lesson|experiments?)\b/i.test(line),
        ),
    )
    .join('\n');
}

/** Matches a phrase, but not within a longer number. */
function patternOf(phrase: string): RegExp {
  const escaped = normalise(phrase)
    .replace(/[.|()+?]/g, '\\$&')
    .replaceAll(' 1 ', ' (1|one) ');
  return new RegExp(`(?<![\\d.])${escaped}(?!\\.?\\d)`);
}

function settingsOf(scenario: Scenario, knobs: KnobValues = {}): Settings {
  const model = buildModel(builtIn, scenario, knobs, scenario.seed, []);
  const read = knobReaderOf({ model, sim: new Simulation(model), spec: { knobs } });
  const value = (target: string): number => Number(read(target));
  const { links } = applyKnobs(builtIn, scenario, knobs);
  return Object.assign(value, {
    sec: (target: string) => value(target) / 1000,
    capacity: (node: string) => (1000 * value(`${node}.workers`)) / value(`${node}.serviceTimeMs`),
    roundTripMs: (...ends: string[]) =>
      2 * (links.find(({ between }) => between.every((id) => ends.includes(id)))?.latencyMs ?? NaN),
  });
}

async function sourcesOf({ id: labId, lab, claims }: OpenedLab): Promise<Sources> {
  const { scenario } = lab;
  const lesson = await loadLesson(labId);
  const figures = await loadFigures(labId);
  const run: Sources['run'] = (id, beside) => runViewOf(sharedRun(lab, experimentOf(lab, id), beside));
  return {
    open: settingsOf(scenario, lesson?.opening),
    base: settingsOf(scenario),
    experiment: (id) => settingsOf(scenario, experimentOf(lab, id).knobs),
    variant: (id) => {
      const variant = lesson?.variants?.list.find((one) => one.id === id);
      if (!lesson || !variant) throw new Error(`There is no variant called ${id}.`);
      return settingsOf(scenario, knobsOfVariant(lesson, variant));
    },
    figure: (id) => {
      const figure = figures.find((one) => one.id === id);
      if (!figure) throw new Error(`There is no figure called ${id}.`);
      return settingsOf({ ...scenario, ...figure.system }, figure.knobs);
    },
    run,
    result: (id) => claims[id](run(id), run(id)).says.match(/\b\d+(\.\d+)?/g) ?? [],
    violatedSec: (id) => {
      const { invariants } = sharedRun(lab, experimentOf(lab, id)).sim.world;
      return Math.min(...invariants.map(({ brokenAtUs }) => brokenAtUs).filter((us) => us >= 0)) / US_PER_S;
    },
    slowdown: 1 / scenario.pace,
  };
}

function expectListed(file: string, text: string, listed?: string): void {
  const hint = `${file}: in testing/facts.ts, compute a number about the lab, and list any other`;
  expect([...(text.match(NUMBER) ?? [])], hint).toEqual(listed?.split(/,\s+/) ?? []);
}

describe('the numbers of a story are computed from its lab, or listed', { timeout: 60_000 }, () => {
  it.each(testedLabs)('$id', async ({ id }) => {
    const opened = await openLab(id);
    const sources = await sourcesOf(opened);
    const facts = factsOf(id);
    for (const [file, text, phrases, listed] of [
      ['story.md', textAboutLab(opened.story), facts.storyNumbers, facts.otherStoryNumbers],
      ['essay.md', essays[`./${id}/essay.md`] ?? '', facts.essayNumbers, facts.otherEssayNumbers],
    ] as const) {
      let rest = normalise(text);
      for (const phrase of phrases?.(sources) ?? []) {
        const pattern = patternOf(phrase);
        expect.soft(pattern.test(rest), `${file} should say “${phrase}”`).toBe(true);
        rest = rest.replace(pattern, '…');
      }
      if (releasedLabIds.includes(id)) expectListed(`${id}/${file}`, rest, listed);
    }
  });
});
