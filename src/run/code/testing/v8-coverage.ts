/**
 * The program of `coverage.test.ts`. It is built without twins, and reports V8's block coverage of single events.
 * Coverage must be on before a function is compiled, so the engine is imported only then.
 */
import { readFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import type { RunParts } from '../../../labs/testing/runs';

export interface CoverageJob {
  lab: string;
  parts: RunParts;
  /** In ascending order. */
  events: number[];
  keys: string[];
}

/** For each job and event, the ranges of the functions that were called, by key. */
export type Coverage = Partial<Record<string, Profiler.CoverageRange[]>>[][];

const inspector = new Session();
inspector.connect();
await inspector.post('Profiler.enable');
await inspector.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });

const { Simulation } = await import('../../../kernel/simulation');
const { loadLab } = await import('../../../labs/index');
const { inputsOf } = await import('../../../labs/testing/runs');
const { buildModel } = await import('../../../scenario/model/build');
const { builtIn, loadParts } = await import('../../../scenario/model/parts');

async function takeCoverage(keys: readonly string[]): Promise<Coverage[number][number]> {
  const { result } = await inspector.post('Profiler.takePreciseCoverage');
  const found = keys.flatMap((key): [string, Profiler.CoverageRange[]][] => {
    const [file, name] = key.split('.ts#');
    const script = result.find(({ url }) => url.endsWith(`/${file}.js`));
    const ranges = script?.functions.find(({ functionName }) => functionName === name)?.ranges;
    return ranges && ranges[0].count > 0 ? [[key, ranges]] : [];
  });
  return Object.fromEntries(found);
}

async function cover({ lab: id, parts, events, keys }: CoverageJob): Promise<Coverage[number]> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  const { scenario } = lab;
  await loadParts(scenario, []);
  const inputs = inputsOf(parts.inputs ?? []);
  const model = buildModel(builtIn, scenario, parts.knobs, parts.seed ?? scenario.seed, [], inputs);
  const sim = new Simulation(model, { without: ['windows'] });
  sim.setInputs(inputs);
  const covered: Coverage[number] = [];
  for (const event of events) {
    sim.advance(Infinity, event - 1 - sim.world.events);
    // Taking the coverage sets its counters to 0.
    await takeCoverage([]);
    sim.step();
    covered.push(await takeCoverage(keys));
  }
  return covered;
}

const coverage: Coverage = [];
for (const job of JSON.parse(readFileSync(0, 'utf8')) as CoverageJob[]) coverage.push(await cover(job));
process.stdout.write(JSON.stringify(coverage));
