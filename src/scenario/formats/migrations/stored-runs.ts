/** Brings each format that holds a run to the engine revision of today. Its reader calls this, and nothing else does. */
import type { Input } from '../../../kernel/shared/input';
import type { ReleasedVariants } from '../../lab/released-variants';
import type { KnobValues } from '../../model/build';
import type { Scenario } from '../../system/types';
import { parseInput } from '../../text/read-input';
import { formatInput } from '../../text/words';
import { runStartOf, taskInput, type Stop } from '../guides/guide';
import type { OwnGuide } from '../guides/guide-file';
import type { Moment } from '../links/moment';
import { ENGINE_REVISION } from '../revision';
import type { RunSlide } from '../talks/talk';
import { dropRetiredSettings, RUN_STEPS, type StoredRun } from './run-steps';

type Origin = Pick<Moment, 'lab' | 'scenario' | 'engine'>;

function migrateRun({ lab, scenario, engine }: Origin, parts: Partial<StoredRun>): StoredRun {
  const run: StoredRun = { lab, scenario, knobs: {}, inputs: [], hash: null, ...parts };
  return Object.entries(RUN_STEPS).reduce(
    (now, [from, step]) => (Number(from) >= engine ? step(now) : now),
    run,
  );
}

export function migrateMoment(moment: Moment): Moment {
  if (moment.engine >= ENGINE_REVISION) return moment;
  const { scenario, knobs, hash } = migrateRun(moment, { knobs: moment.knobs, hash: moment.hash });
  const branches = moment.log.branches.map((branch) => ({
    ...branch,
    inputs: migrateRun(moment, { knobs: moment.knobs, inputs: branch.inputs }).inputs,
  }));
  return { ...moment, engine: ENGINE_REVISION, scenario, knobs, hash, log: { ...moment.log, branches } };
}

/** Inputs that may be text, as objects. The reader has checked them. */
function parseInputs(written: readonly (Input | string)[] = []): Input[] {
  return written.flatMap((one, index) => {
    const parsed =
      typeof one === 'string' ? parseInput(one, `e${index + 1}`) : { ok: true as const, value: one };
    return parsed.ok ? parsed.value : [];
  });
}

/** A slide that was written by hand names no engine revision, so it may be of any release. */
export function migrateSlide(slide: RunSlide): RunSlide {
  const { lab, engine, scenario = null, knobs = {}, hash = null } = slide;
  if (engine !== undefined && engine >= ENGINE_REVISION) return slide;
  const parsed = parseInputs(slide.inputs);
  const stored = { lab, scenario, knobs, inputs: parsed, hash };
  const run = engine === undefined ? dropRetiredSettings(stored) : migrateRun({ ...stored, engine }, stored);
  return {
    ...slide,
    ...(engine !== undefined && { engine: ENGINE_REVISION }),
    ...(run.scenario && { scenario: run.scenario }),
    ...((slide.knobs ?? Object.keys(run.knobs).length > 0) && { knobs: run.knobs }),
    ...(slide.inputs && {
      inputs: run.inputs.map((input) => slide.inputs?.[parsed.indexOf(input)] ?? input),
    }),
    ...(hash !== null && { hash: run.hash ?? undefined }),
  };
}

/** The run that a stop belongs to: its settings, its inputs, and the tasks up to that stop. */
function migrateRunOfStop(guide: OwnGuide, index: number): { run: StoredRun; parsed: Input[] } {
  const walk = { id: '', ...guide };
  const first = runStartOf(walk, index);
  const { knobs = {}, inputs } = guide.stops[first].run ?? {};
  const parsed = parseInputs(inputs);
  const tasks = guide.stops.slice(first, index + 1).flatMap((_, i) => taskInput(walk, first + i) ?? []);
  return { run: migrateRun(guide, { knobs, inputs: [...parsed, ...tasks] }), parsed };
}

function migrateStop(guide: OwnGuide, stop: Stop, index: number): Stop {
  const { run, parsed } = migrateRunOfStop(guide, index);
  const isOfRun = ({ id }: Input): boolean => id.startsWith('e');
  const inputs = run.inputs
    .filter(isOfRun)
    .map((input) => stop.run?.inputs?.[parsed.indexOf(input)] ?? formatInput(input));
  const task = run.inputs.find(({ id }) => id === `t${index + 1}`);
  const setsDelay = task?.action === 'set' && /aseMs$/.test(task.target);
  return {
    ...stop,
    ...(stop.run && { run: { ...stop.run, knobs: run.knobs, inputs } }),
    ...(stop.task && setsDelay && { task: { ...stop.task, does: `set ${task.target} ${task.args[0]}` } }),
  };
}

export function migrateGuide(guide: OwnGuide): OwnGuide {
  if (guide.engine >= ENGINE_REVISION) return guide;
  const stops = guide.stops.map((stop, index) => migrateStop(guide, stop, index));
  const { scenario } = migrateRun(guide, {});
  return { ...guide, engine: ENGINE_REVISION, scenario, stops, stored: guide };
}

/** The settings that a student has handed in for the goal of a stop, when the guide was as it is stored. */
export function migrateTry(stored: OwnGuide, index: number, tried: KnobValues): KnobValues {
  const given = stored.stops[runStartOf({ id: '', ...stored }, index)].run?.knobs ?? {};
  const before = migrateRun(stored, { knobs: given }).knobs;
  const after = Object.entries(migrateRun(stored, { knobs: { ...given, ...tried } }).knobs);
  return Object.fromEntries(after.filter(([target, value]) => target in tried || before[target] !== value));
}

/** The scenario and the variants of a lab's released revision. */
export function migrateRevision(
  origin: Origin & { scenario: Scenario },
  variants?: ReleasedVariants,
): { scenario: Scenario; variants?: ReleasedVariants } {
  const scenario = migrateRun(origin, {}).scenario ?? origin.scenario;
  if (!variants) return { scenario };
  const opening = variants.opening && migrateRun(origin, { knobs: variants.opening }).knobs;
  const list = variants.list.map((variant) => {
    const all = Object.entries(
      migrateRun(origin, { knobs: { ...variants.opening, ...variant.knobs } }).knobs,
    );
    const own = new Map(
      all.filter(([target, value]) => target in variant.knobs || opening?.[target] !== value),
    );
    // A running system gets the settings in their order.
    const order = Object.keys(variant.knobs);
    const knobs = [...own].toSorted(([a], [b]) => order.indexOf(a) - order.indexOf(b));
    return { ...variant, knobs: Object.fromEntries(knobs) };
  });
  return { scenario, variants: { ...variants, opening, list } };
}
