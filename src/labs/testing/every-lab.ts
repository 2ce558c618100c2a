/** The tests that every lab must pass: completeness, honest texts, activity, broken invariants, repeatable runs. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { invariants } from '../../nodes/invariants';
import type { MetricSpec } from '../../kernel/node/contract';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import { paramProblem } from '../../kernel/shared/params';
import { US_PER_S } from '../../kernel/shared/time';
import { Simulation } from '../../kernel/simulation';
import { copyWorld } from '../../kernel/world';
import { nodeKinds } from '../../nodes/index';
import { SIGNAL_CHART_IDS } from '../../scenario/lab/signals';
import { chartData } from '../../run/metrics/charts';
import { narrate } from '../../run/narration/index';
import { createLog } from '../../run/shared/log';
import { textOf } from '../../run/shared/narration-parts';
import { outcomeProblem } from '../../run/search/outcome';
import { Searcher } from '../../run/search/search';
import { runViewOf } from '../../run/metrics/view';
import type { Session } from '../../run/session';
import { applyKnobs, buildModel, ScenarioProblem, type KnobValues } from '../../scenario/model/build';
import { outcomesOf } from '../../scenario/lab/outcome';
import { builtIn } from '../../scenario/model/parts';
import { checkScenario } from '../../scenario/formats/scenarios/schema';
import { CHOICE_SECTION, type CodeFile } from '../../scenario/lab/story';
import { FAMILIES, type Lab } from '../../scenario/lab/types';
import type { ChartSeries } from '../../scenario/lab/chart-spec';
import { wordsOf } from '../keywords';
import { loadLesson } from '../lessons';
import {
  ACTION_SEC,
  userActionsOf,
  HEALED_SEC,
  messageActions,
  WELL_SECS,
  type UserAction,
} from './user-actions';
import { testCauses } from './causes';
import { sharedRun } from './experiments';
import { extremesOf, placesOfKnob } from './knobs';
import { openLab, type OpenedLab } from './open-lab';
import {
  experimentOf,
  footprintOf,
  inputsOf,
  messagesInFlight,
  problemsOf,
  runFor,
  sessionOf,
  stateOf,
  usesIn,
  worldOf,
} from './runs';
import { testRandomUse } from './random-use';
import { linksOf, partsOf, slowMessagesOf, STORY_PARTS, wordCount } from './story';
import { testWhy } from './why';
import { everyNth } from '../../kernel/testing/effort';
import { applyEditedLog } from '../../run/steering/apply-edited-log';

/** Runs take long on a busy machine. */
const PATIENT = { timeout: 120_000 };

const views = import.meta.glob('../../app/views/*/index.tsx');
/** The files that the code tab loads. */
const codes = import.meta.glob<readonly CodeFile[]>('../*/lab.ts', { query: '?code', import: 'default' });

/** The text of a file below `src/`. */
function sourceOf(file: string): string {
  return readFileSync(fileURLToPath(new URL(`../../${file}`, import.meta.url)), 'utf8');
}

/** The statistics with which a metric can be shown. */
const SHOWN: Readonly<Record<MetricSpec['type'], readonly ChartSeries['stat'][]>> = {
  counter: ['rate', 'count', 'share', 'ratio'],
  gauge: ['mean', 'last', 'highest', 'lowest'],
  histogram: ['mean', 'p50', 'p95', 'p99'],
};

function isSentence(text: string): boolean {
  return /^\p{Lu}.+[^.]\.$/su.test(text);
}

function expectUnique(names: readonly string[]): void {
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
}

function testCard({ id, card }: OpenedLab): void {
  it('has a whole card', () => {
    expect(id).toMatch(/^[a-z0-9]+(-[a-z0-9]+)*$/);
    expect(card.title).not.toBe('');
    expect(FAMILIES.map((family) => family.id)).toContain(card.family);
    expect(card.summary).toSatisfy(isSentence);
    expect(card.summary.slice(0, -1)).not.toContain('. ');
    expect(card.question).toMatch(/^[A-Z].{9,42}\?$/);
    const { keywords, products, symptoms } = wordsOf(id);
    for (const list of [keywords, products, symptoms]) {
      expect(list.length).toBeGreaterThan(2);
      expectUnique(list);
    }
  });
}

function testData({ id, lab }: OpenedLab): void {
  it('has a scenario that can be run', () => {
    expect(checkScenario(structuredClone(lab.scenario))).toMatchObject({ ok: true });
    expect(() => buildModel(builtIn, lab.scenario, {}, lab.scenario.seed, lab.invariants)).not.toThrow();
    for (const node of lab.scenario.nodes) {
      for (const [name, spec] of Object.entries(nodeKinds.get(node.kind)?.params ?? {})) {
        const value = node.params?.[name] ?? spec.default;
        expect(paramProblem(`${node.id}.${name}`, spec, value)).toBeNull();
      }
    }
  });

  it.each(lab.knobs)('turns $target within the range of its parameter', ({ target, range }) => {
    const places = placesOfKnob(lab, target);
    expect(places).not.toEqual([]);
    for (const { spec, value } of places) {
      if (range === undefined) continue;
      const [min, max] = range;
      expect(min).toBeLessThan(max);
      expect(value).toBeGreaterThanOrEqual(min);
      expect(value).toBeLessThanOrEqual(max);
      if (spec === null) continue;
      for (const end of range) expect(paramProblem(target, spec, end)).toBeNull();
    }
  });

  it('has no knob and no preset twice, and presets that fit', () => {
    expectUnique(lab.knobs.map(({ target }) => target));
    expectUnique((lab.presets ?? []).map((preset) => preset.id));
    for (const preset of lab.presets ?? []) {
      expect(preset.help).toSatisfy(isSentence);
      expect(() => buildModel(builtIn, lab.scenario, preset.knobs)).not.toThrow();
    }
  });

  it('names views and invariants that exist', () => {
    for (const view of lab.views) expect(Object.keys(views)).toContain(`../../app/views/${view}/index.tsx`);
    expect([undefined, ...lab.views]).toContain(lab.opening?.view?.id);
    expect(lab.tableTitle !== undefined).toBe(lab.views.includes('matrix'));
    const { nodes } = lab.scenario;
    expect(nodes.flatMap(({ id, group = id }) => [id, group])).toEqual(
      expect.arrayContaining([...(lab.opening?.cards ?? [])]),
    );
    for (const invariant of lab.invariants) expect([...invariants.keys()]).toContain(invariant);
  });

  it('names source files, and the page has them all', async () => {
    expect(lab.code).not.toEqual([]);
    expectUnique(lab.code.map(({ file }) => file));
    const shown = (await codes[`../${id}/lab.ts`]()).map(({ title, file, lines }) => {
      const text = lines.map((line) =>
        line.map((piece) => (typeof piece === 'string' ? piece : piece[0])).join(''),
      );
      return { title, file, text: text.join('\n') };
    });
    expect(shown).toEqual(
      lab.code.map(({ title, file }) => ({ title, file, text: sourceOf(file).trimEnd() })),
    );
    for (const { file } of lab.code) expect(file).not.toMatch(/\.test\.ts|\/testing\//);
  });
}

/** Charts of what only an action brings about, with the experiment that does it. */
const DRAWN_AFTER: Readonly<Partial<Record<string, string>>> = { 'scaling speed-up': 'one-job' };

function testCharts({ id, lab }: OpenedLab): void {
  it('show metrics that exist, each in a way that fits it, and have something to draw', () => {
    const start = runFor(lab, 5);
    const { model } = start;
    expectUnique([...SIGNAL_CHART_IDS, ...lab.charts.map((chart) => chart.id)]);
    for (const { title } of lab.charts)
      expect(title).not.toMatch(/^(Throughput|Latency|Response time|Hit ratio|In flight)$/);
    expect(lab.charts).not.toEqual([]);
    for (const chart of lab.charts) {
      const after = DRAWN_AFTER[`${id} ${chart.id}`];
      const run = after === undefined ? start : sharedRun(lab, experimentOf(lab, after));
      const { lines } = chartData(run.model, run.sim.world.metrics, chart, 0, run.playheadUs, US_PER_S / 10);
      const values = lines.flatMap(({ points }) => Array.from(points.filter((_, index) => index % 2 === 1)));
      expect(values.some((value) => Number.isFinite(value))).toBe(true);
      expect(chart.help).toSatisfy(isSentence);
      for (const series of chart.series) {
        const [name] = [series.metric].flat();
        const member = model.nodes[model.groups.get(series.of ?? '')?.[0] ?? 0].id;
        const place = model.catalog.places.get(series.of === undefined ? name : `${member}.${name}`);
        expect(SHOWN[place?.type ?? 'counter'], `${chart.title}: ${series.label}`).toContain(series.stat);
      }
    }
  });
}

function testOutcomes({ lab }: OpenedLab): void {
  const declared = lab.outcomes ?? [];

  it('have ids of their own, a title and a sentence', () => {
    expectUnique(declared.map(({ id }) => id));
    for (const { id, title, help } of declared) {
      expect(id).toMatch(/^[a-z]+(-[a-z]+)*$/);
      expect(title).toMatch(/^\p{Lu}.+[^.]$/u);
      expect(help).toSatisfy(isSentence);
    }
  });

  it('can be looked for, each invariant included; without a fault no invariant breaks and no other is always there', () => {
    const { scenario, invariants: invariantIds } = lab;
    const rules = { untilUs: 10 * US_PER_S, maxFaults: 0, healed: true };
    const seeds = [1, 2, 3];
    const model = buildModel(builtIn, scenario, {}, scenario.seed, invariantIds);
    // One run per seed checks all invariants.
    for (const seed of seeds) {
      const sim = new Simulation(model, { seed });
      sim.advance(rules.untilUs);
      expect(invariantStatuses(sim).filter(({ brokenAtUs }) => brokenAtUs >= 0)).toEqual([]);
    }
    for (const outcome of outcomesOf(declared, model.invariants)) {
      expect(outcomeProblem(outcome, model, invariantIds)).toBeNull();
      const searcher = new Searcher(builtIn, { scenario, knobs: {}, outcome, ...rules });
      if ('invariant' in outcome.when) continue;
      expect(
        seeds.some((seed) => searcher.runSeed(seed) === null),
        outcome.id,
      ).toBe(true);
    }
  });
}

function testExperiments({ lab, claims }: OpenedLab): void {
  it('are three at least, one of them a comparison, each with a claim', () => {
    const ids = lab.experiments.map((experiment) => experiment.id);
    expectUnique(ids);
    expect(ids.length).toBeGreaterThanOrEqual(3);
    expect(lab.experiments.some(({ beside }) => beside !== undefined)).toBe(true);
    expect(Object.keys(claims).sort()).toEqual([...ids].sort());
  });

  it.each(lab.experiments)('$title: what it expects happens', (experiment) => {
    expect(experiment.expect).toSatisfy(isSentence);
    if (experiment.needsSeed !== undefined) expect(experiment.needsSeed).toSatisfy(isSentence);
    const known = lab.scenario.nodes.map((node) => node.id);
    for (const node of experiment.nodes ?? []) expect(known).toContain(node);
    const sessions = (experiment.beside ? [false, true] : [false]).map((beside) =>
      sharedRun(lab, experiment, beside),
    );
    for (const session of sessions) expect(session.refusals.take()).toEqual([]);
    const [run, other = run] = sessions.map(runViewOf);
    const { held, says } = claims[experiment.id](run, other);
    expect(held, says).toBe(true);
    expect(says).toMatch(/[^.]\.$/);
    // This is plain text, so marks of emphasis would be visible.
    expect(says).not.toMatch(/NaN|undefined|Infinity|\*/);
    // A claim that also holds when the two runs are exchanged compares nothing.
    if (experiment.beside) expect(claims[experiment.id](other, run).held).toBe(false);
  });
}

function testStory({ id, lab, story }: OpenedLab): void {
  const [main] = story.split(`\n## ${CHOICE_SECTION}\n`);

  it('tells all parts in their order, and is short', () => {
    const titles = main === story ? STORY_PARTS : [...STORY_PARTS, CHOICE_SECTION];
    expect(partsOf(story, 2).map(({ title }) => title)).toEqual(titles);
    for (const { title, text } of partsOf(story, 2)) expect(wordCount(text), title).toBeGreaterThan(8);
    expect(wordCount(main)).toBeGreaterThan(300);
    // Each question after the fourth has its own limit.
    const pieces = main.split('\n### ');
    expect(wordCount(pieces.slice(0, 5).join(' '))).toBeLessThan(900);
    for (const further of pieces.slice(5)) expect(wordCount(further)).toBeLessThan(70);
  });

  it('says when messages take longer than in real systems', async () => {
    const opened = applyKnobs(builtIn, lab.scenario, (await loadLesson(id))?.opening ?? {});
    expect(story).toContain(slowMessagesOf(opened, lab.scenario));
  });

  it('asks three to six questions, whose answers point at an experiment', () => {
    const questions = partsOf(partsOf(main, 2).at(-1)?.text ?? '', 3);
    expect([3, 4, 5, 6]).toContain(questions.length);
    for (const { title, text } of questions) {
      expect(title).toMatch(/\?$/);
      expect(text).toMatch(/\(#experiment:/);
    }
  });

  it('points only at things that exist, and lists the experiments', async () => {
    const { list: variants = [], situations = [] } = (await loadLesson(id))?.variants ?? {};
    const known = [
      '#experiments',
      ...lab.scenario.nodes.map((node) => `#node:${node.id}`),
      ...[...SIGNAL_CHART_IDS, ...lab.charts.map((chart) => chart.id)].map((chart) => `#chart:${chart}`),
      ...lab.knobs.map(({ target }) => `#knob:${target}`),
      ...lab.experiments.map((experiment) => `#experiment:${experiment.id}`),
      ...variants.map((variant) => `#variant:${variant.id}`),
      ...variants.flatMap((variant) => situations.map((one) => `#compare:${one.id}/${variant.id}`)),
    ];
    const links = linksOf(story);
    const inner = links.map(({ target }) => target).filter((target) => !target.startsWith('https://'));
    expect(inner.filter((target) => !known.includes(target))).toEqual([]);
    expect(links.map(({ target }) => target)).toContain('#experiments');
    for (const { text } of links) expect(text).not.toBe('');
  });
}

function testRest({ lab }: OpenedLab): void {
  it('is alive within one second', () => {
    expect(runViewOf(runFor(lab, 1)).count('requests.completed')).toBeGreaterThan(0);
  });

  it('is healthy: no errors and every invariant kept', () => {
    const session = runFor(lab, 10);
    const view = runViewOf(session);
    expect(view.count('errorsPerSec')).toBe(0);
    for (const invariant of lab.invariants) expect(view.held(invariant), invariant).toBe(true);
    expect(session.refusals.take()).toEqual([]);
    expect(problemsOf(session)).toEqual([]);
  });
}

function testExtremes({ lab }: OpenedLab): void {
  it('runs with every knob turned as far as it goes, or says why not', () => {
    for (const knobs of everyNth(extremesOf(lab), 3)) {
      try {
        runFor(lab, 1, { knobs });
      } catch (error) {
        expect(error, JSON.stringify(knobs)).toBeInstanceOf(ScenarioProblem);
      }
    }
  });
}

/** For each node that gets no traffic by default, the settings with which it does. */
type KnobsByNode = Readonly<Record<string, KnobValues>>;

function testActions(lab: Lab, userActions: readonly UserAction[], knobs: KnobValues = {}): void {
  const untouched = sessionOf(lab, { knobs });
  untouched.advance(ACTION_SEC * US_PER_S - 1);
  // One run does all actions, repeatedly. So everything that comes before them happens only once.
  const session = sessionOf(lab, { knobs, lookMs: 15 });
  session.advance(ACTION_SEC * US_PER_S - 1);
  const actions = [...userActions, ...messageActions(messagesInFlight(untouched, 3))];
  untouched.advance(HEALED_SEC * US_PER_S - 1);
  const usual = footprintOf(untouched, ACTION_SEC * US_PER_S);

  // A node has twelve faults and a link nine, so every seventh action meets each sort of fault.
  it.each(everyNth(actions, 7))(
    '$name: shows or is explained, and heals',
    ({ inputs, heals, showsOn, marks }) => {
      applyEditedLog(session, createLog());
      applyEditedLog(session, createLog(inputsOf([...inputs, `${HEALED_SEC}s heal`])));
      session.refusals.take();
      session.advance(HEALED_SEC * US_PER_S - 1);
      const refusals = session.refusals.take().map(({ sentence }) => sentence);
      for (const sentence of refusals) expect(sentence).toMatch(/^\S.*\.$/);
      const footprint = footprintOf(session, ACTION_SEC * US_PER_S);
      if (refusals.length === inputs.length) {
        expect(footprint).toBe(usual);
        return;
      }
      const marked = marks !== undefined && stateOf(session, marks) !== stateOf(untouched, marks);
      const due = !showsOn || usesIn(untouched, showsOn, ACTION_SEC * US_PER_S);
      if (refusals.length === 0 && due && !marked && footprint === usual)
        expect(textOf(narrate(session)?.parts ?? []), 'It has no effect.').toContain('is pending: ');
      const wellSec = WELL_SECS.find((sec) => {
        session.advance(sec * US_PER_S);
        const view = runViewOf(session);
        const answered = view.count('requests.completed', sec - 5, sec);
        return !heals || (view.count('errorsPerSec', sec - 5, sec) === 0 && answered > 0);
      });
      expect(problemsOf(session)).toEqual([]);
      expect(wellSec).toBeDefined();
      if (!heals) return;
      expect(session.sim.world.nodes.filter(({ present, up }) => present && !up)).toEqual([]);
    },
  );
}

function testUserActions({ lab }: OpenedLab, knobsByNode: KnobsByNode): void {
  // A partition is about its first side.
  const idleNodeOf = ({ name }: UserAction): string | undefined =>
    name
      .split(' | ')[0]
      .split(/[ ,]|<?->/)
      .find((word) => Object.hasOwn(knobsByNode, word));
  const actionsOn = (id?: string): UserAction[] => userActionsOf(lab).filter((one) => idleNodeOf(one) === id);
  testActions(lab, actionsOn());
  for (const [id, knobs] of Object.entries(knobsByNode)) testActions(lab, actionsOn(id), knobs);

  it('goes on when nodes crash and are back before the answers to them have come', () => {
    const nodes = runFor(lab, HEALED_SEC).sim.world.nodes.filter(({ present }) => present);
    const inputs = nodes.flatMap(({ id }, i) =>
      [3, 8].flatMap((sec) => {
        const atMs = sec * 1000 + i * 150;
        return [`${atMs}ms crash ${id}`, `${atMs + 20}ms restart ${id}`];
      }),
    );
    // In the chat 20,000 clients connect anew, and the writers wait in line with them.
    const untilSec = lab.scenario.nodes.some(({ kind }) => kind === 'chat-crowd') ? 16 : 14;
    const session = runFor(lab, untilSec, { inputs });
    expect(problemsOf(session)).toEqual([]);
    expect(runViewOf(session).count('requests.completed', untilSec - 2, untilSec)).toBeGreaterThan(0);
  });

  it('goes on when a whole group has left, and joins again', () => {
    const nodes = lab.scenario.nodes.filter(({ present }) => present !== false);
    for (const name of new Set(nodes.flatMap(({ group }) => group ?? []))) {
      const ids = nodes.filter(({ group }) => group === name).map(({ id }) => id);
      const inputs = [...ids.map((id) => `3s leave ${id}`), ...ids.map((id) => `5s join ${id}`)];
      expect(problemsOf(runFor(lab, 7, { inputs })), name).toEqual([]);
    }
  });
}

function testRepeats({ lab }: OpenedLab): void {
  const [, node = ''] = lab.scenario.nodes.map((one) => one.id);
  const [{ between }] = lab.scenario.links;
  const disturbed = { inputs: [`4s..9s slow ${node} 3`, `6s cut ${between.join('->')}`, '8s heal'] };

  let made: Session | undefined;
  /** Tests only read this run. */
  const wholeRun = (): Session => (made ??= runFor(lab, 12, disturbed));
  afterAll(() => {
    made = undefined;
  });

  it('gives the same hash for the same seed, and another for another', () => {
    const hash = wholeRun().sim.hashHex();
    expect(runFor(lab, 12, disturbed).sim.hashHex()).toBe(hash);
    expect(runFor(lab, 12, { ...disturbed, seed: lab.scenario.seed + 1 }).sim.hashHex()).not.toBe(hash);
  });

  it('gives the same world from a checkpoint', () => {
    const whole = wholeRun();
    const part = runFor(lab, 7, disturbed);
    const sim = new Simulation(part.model);
    sim.restore(copyWorld(part.sim.world));
    sim.setInputs(part.branch.inputs);
    sim.advance(12 * US_PER_S);
    expect(sim.hashHex()).toBe(whole.sim.hashHex());
    part.advance(12 * US_PER_S);
    expect(worldOf(part)).toEqual(worldOf(whole));
  });

  it('gives the same world after going back and forth', () => {
    const session = runFor(lab, 12, { ...disturbed, lookMs: 7 });
    const [world, hash] = [worldOf(session), session.sim.hashHex()];
    session.seek(5 * US_PER_S);
    expect(session.sim.hashHex()).toBe(runFor(lab, 5, disturbed).sim.hashHex());
    for (let i = 0; i < 12; i++) session.stepEvent();
    const there = worldOf(session);
    for (let i = 0; i < 5; i++) session.stepEvent();
    for (let i = 0; i < 5; i++) session.stepEventBack();
    expect(worldOf(session)).toEqual(there);
    session.seek(12 * US_PER_S);
    expect(session.sim.hashHex()).toBe(hash);
    expect(worldOf(session)).toEqual(world);
  });
}

const PARTS: readonly (readonly [string, (lab: OpenedLab, knobsByNode: KnobsByNode) => void])[] = [
  ['its card', testCard],
  ['its data', testData],
  ['its charts', testCharts],
  ['its outcomes', testOutcomes],
  ['its experiments', testExperiments],
  ['the causes of its experiments', testCauses],
  ['its story', testStory],
  ['at rest', testRest],
  ['at its extremes', testExtremes],
  ['whatever is done to it', testUserActions],
  ['used at random', testRandomUse],
  ['again and again', testRepeats],
  ['why', testWhy],
];

/** Declares the tests that every lab must pass, for one lab. Its own test file calls it. */
export async function testLab(id: string, knobsByNode: KnobsByNode = {}): Promise<void> {
  const lab = await openLab(id);
  describe.each(PARTS)(`'${id}': %s`, PATIENT, (_title, test) => {
    test(lab, knobsByNode);
  });
}
