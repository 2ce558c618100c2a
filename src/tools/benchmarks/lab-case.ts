/** The speed of a lab on the command line, in processor time, so that other programs do not affect it. */
import { isRelevant, type ParamValue } from '../../kernel/shared/params';
import type { Input } from '../../kernel/shared/input';
import type { ModelNode } from '../../kernel/model';
import { US_PER_S } from '../../kernel/shared/time';
import { loadLab } from '../../labs/index';
import { Sweeper } from '../../run/sweep/sweep';
import { buildModel } from '../../scenario/model/build';
import { builtIn, loadAllParts } from '../../scenario/model/parts';
import { processorMs } from './processor';
import { sized } from './measure';

const UNTIL_US = 600 * US_PER_S;
const QUARTERS = 4;

export interface LabPace {
  /** Simulated seconds per second of processor time. */
  pace: number;
  /** Speed of the last quarter ÷ speed of the second one. The first quarter is the warm-up. */
  lasting: number;
}

/** Runs ten simulated minutes of a lab, with its traffic multiplied by `times`. */
export async function labPace(id: string, times: number): Promise<LabPace> {
  await loadAllParts();
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  const { scenario, invariants } = lab;
  const { seed } = scenario;
  const plan = { lab: id, scenario, invariants, axes: [], seeds: [seed, seed], inputWords: [] } as const;
  const traffic = times === 1 ? { knobs: {}, inputs: [] } : crowd(buildModel(builtIn, scenario).nodes, times);
  const { sim } = new Sweeper(builtIn, { ...plan, ...traffic, untilUs: UNTIL_US }).begin(0, ['past']).run;
  const tookMs = Array.from({ length: QUARTERS }, (_, quarter) => {
    const startedMs = processorMs();
    sim.advance((sized(UNTIL_US) * (quarter + 1)) / QUARTERS);
    return processorMs() - startedMs;
  });
  const totalMs = tookMs.reduce((sum, ms) => sum + ms, 0);
  return { pace: sized(UNTIL_US) / 1000 / totalMs, lasting: tookMs[1] / tookMs[QUARTERS - 1] };
}

/** Parameters for the number of clients that wait for an answer before the next request. */
const CROWDS = ['users', 'sessions', 'updaters'];

/**
 * Multiplies the traffic of every source. Clients that wait for answers cannot send much faster, so their number is
 * increased. The rate of all others is increased as by the *Spike* of the page.
 */
function crowd(
  nodes: readonly ModelNode[],
  times: number,
): { knobs: Record<string, ParamValue>; inputs: Input[] } {
  const knobs: Record<string, ParamValue> = {};
  const inputs: Input[] = [];
  for (const { id, kind, params } of nodes) {
    if (!kind.isSource) continue;
    const count = CROWDS.find((name) => name in kind.params && isRelevant(kind.params[name], params));
    if (count !== undefined) knobs[`${id}.${count}`] = Number(params[count]) * times;
    else {
      const spike = { action: 'spike' as const, target: id, args: [times], muted: false };
      inputs.push({ id: `more from ${id}`, atUs: 0, untilUs: null, ...spike });
    }
  }
  return { knobs, inputs };
}
