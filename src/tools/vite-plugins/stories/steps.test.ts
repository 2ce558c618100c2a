/** The steps of the story pages. `FAULTLINE_LONG` takes all labs and outages, and not only a few. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { loadLesson } from '../../../labs/lessons';
import { loadGuide } from '../../../labs/guides';
import { labEntries, loadLab } from '../../../labs/index';
import { outageCards } from '../../../labs/outages/cards';
import { layoutFigure } from '../../../drawing/charts/svg-layout';
import { text } from '../../../drawing/widgets/marks';
import { flawsOfMarks } from '../../../drawing/widgets/testing/flaws';
import { readLink } from '../../../app/features/share/read-link';
import { encodedMomentIn } from '../../../app/features/share/link';
import { Session } from '../../../run/session';
import type { FixLesson } from '../../../scenario/lab/lesson';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { builtIn, loadParts } from '../../../scenario/model/parts';
import { labRevision } from '../../../scenario/formats/revision';
import type { Lab } from '../../../scenario/lab/types';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { ROOMS } from '../../../figures/picture';
import { placeRow, rowOfStep } from '../../../figures/steps/charts';
import { bundleSteps, keysOf } from './steps-code';
import { illustrate } from './steps-draw';
import { runsOfLesson, runsOfSteps, runsOfStops, type StepRun } from '../../../figures/steps/runs';

const ALL = [...labEntries.map(({ id }) => id), ...outageCards.map(({ id }) => OUTAGE_LAB + id)];
/** A fix, a protocol with roles, and an outage. */
const IDS = isLong ? ALL : ['retries', 'raft', 'outages/slack-2021'];
const UNFILLED = /[{}]|\$\w|NaN|undefined|Infinity/;

async function labOf(id: string): Promise<Lab> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  await loadParts(lab.scenario, lab.invariants);
  return lab;
}

async function all(runs: AsyncIterable<StepRun>): Promise<StepRun[]> {
  const found: StepRun[] = [];
  for await (const run of runs) found.push(run);
  return found;
}

it.each(IDS)('each step of %s has a whole sentence, and a link to the run that is drawn', async (id) => {
  const lab = await labOf(id);
  const runs = await all(runsOfSteps(id));
  expect(runs).toHaveLength(id.startsWith(OUTAGE_LAB) ? 5 : 4);
  for (const { title, setup, says, href, session: drawn, of } of runs) {
    if ('lesson' in of) expect(setup).toMatch(/^[^{}$#]+\.$/);
    if ('guide' in of && of.index > 0 && of.guide.stops[of.index - 1].question)
      expect(runs[of.index].answer).toBeDefined();
    expect(`${title} ${says}`).toMatch(/^\S.* .*[.?!”]$/);
    expect(`${title} ${says}`).not.toMatch(UNFILLED);
    const read = await readLink(id, encodedMomentIn(href, id) ?? '');
    if (!read.ok) throw new Error(read.problem);
    const { knobs, seed, log, events, us, hash, revision } = read.value;
    const opened = new Session(builtIn, { ...drawn.spec, knobs, seed, log }, { clockMs: () => 0 });
    opened.returnTo(events, us);
    expect([revision, us, hash]).toEqual([labRevision(lab), drawn.playheadUs, drawn.sim.hashHex()]);
    expect([opened.playheadUs, opened.sim.hashHex()]).toEqual([us, hash]);
  }
});

it.each(IDS)('in the charts of %s no text covers another or stands outside', async (id) => {
  for await (const run of runsOfSteps(id)) {
    const row = rowOfStep(run);
    expect(row.first.length, `charts of “${run.title}”`).toBeGreaterThan(0);
    for (const { width } of Object.values(ROOMS)) {
      for (const { chart, look } of placeRow(row, width).places) {
        // A mark stands at the middle of its letters, and a label on its baseline.
        const marks = layoutFigure(chart, row.frame, look).labels.map(({ x, y, size, isBold, ...label }) =>
          text(label.text, { x, y: y - 0.3 * size }, { size, isBold, align: label.anchor }),
        );
        expect(flawsOfMarks(marks, look), `${run.title}, ${chart.id}, ${width} px`).toEqual([]);
      }
    }
  }
});

it('a step shows the row of the page, and its lesson chart has the numbers of the sentence', async () => {
  const [, ...steps] = await all(runsOfSteps('retries'));
  for (const step of steps) {
    const { first } = rowOfStep(step);
    expect(first.map(({ id }) => id)).toEqual(['lesson', 'throughput', 'latency']);
    expect(step.says.match(/\d+(?:[,.]\d+)*/g)).toEqual(
      expect.arrayContaining(first[0].readings.map(({ number }) => number)),
    );
  }
});

it.each(IDS)('%s has pictures for both themes, and a preview of 1200 × 630', async (id) => {
  const { steps, preview } = await illustrate(id);
  for (const { alt, wide, phone } of steps) {
    expect(alt).not.toMatch(/NaN|undefined/);
    for (const { svg, width, height } of [wide, phone]) {
      expect(svg).toContain(`viewBox="0 0 ${width} ${height}"`);
      expect(svg).toMatch(/--ground:#0a0e15.*prefers-color-scheme:light.*--ground:#f6f4ee/);
      expect(svg).not.toMatch(/NaN|undefined|Infinity/);
      expect(svg.split('<g ').length).toBe(svg.split('</g>').length);
    }
  }
  const png = Buffer.from(preview);
  expect([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([
    'PNG',
    1200,
    630,
  ]);
});

describe('the build stops', () => {
  it('at a lesson step that its run does not bear out', async () => {
    const lesson = (await loadLesson('retries')) as FixLesson;
    const idle = { ...lesson, cure: { ...lesson.cure, knobs: {} } };
    await expect(all(runsOfLesson('retries', await labOf('retries'), idle))).rejects.toThrow(
      'The run does not bear out the step “Add a retry budget” of src/labs/retries/lesson.ts',
    );
  });

  it('at a stop whose facts are not true', async () => {
    const id = 'outages/slack-2021';
    const guide = (await loadGuide(id, 'tour')) as Guide;
    const stops = [{ ...guide.stops[0], shows: [{ node: 'web1', up: false }] }];
    await expect(all(runsOfStops(id, await labOf(id), { ...guide, stops }))).rejects.toThrow(
      `The run does not bear out slide 1 of src/labs/${id}/guide.ts.`,
    );
  });
});

describe('the key in the cache', async () => {
  const { graph } = await bundleSteps();
  const keys = keysOf(graph);
  const changedBy = (name: string): string[] => {
    const module = graph.get(name);
    if (!module) throw new Error(`No picture depends on ${name}.`);
    const edited = keysOf(new Map([...graph, [name, { ...module, code: `${module.code};` }]]));
    return [...keys.keys()].filter((id) => edited.get(id) !== keys.get(id));
  };

  it('is another for each lab and outage', () => {
    expect([...keys.keys()].sort()).toEqual(ALL.toSorted());
    expect(new Set(keys.values()).size).toBe(ALL.length);
  });

  it('changes only for the lab that has changed', () => {
    expect(changedBy('labs/raft/lesson.ts')).toEqual(['raft']);
    expect(changedBy('labs/raft/lab.ts')).toEqual(['raft']);
    expect(changedBy('labs/outages/slack-2021/guide.ts')).toEqual(['outages/slack-2021']);
  });

  it.each([
    'nodes/serving/service/index.ts',
    'kernel/simulation.ts',
    'drawing/widgets/paint.ts',
    'drawing/charts/svg.ts',
    'ui/theme/tokens.css?raw',
  ])('changes for all with %s', (name) => {
    expect(changedBy(name)).toHaveLength(ALL.length);
  });

  it('covers the colours themselves', () => {
    expect(graph.get('ui/theme/tokens.css?raw')?.code).toContain('--ground: #');
  });
});
