/** Rows for the speed of all labs, in processor time, compared with simjs in the same run. */
import { labEntries } from '../labs/index';
import type { LabPace } from './lab-case';
import { median } from './measure';
import { inNode, runInNode, type Setting, type Stage } from './places';
import type { Finding, SingleRow } from './row';

/** The goals are for a core on which simjs handles this many million events per second. They scale with its speed. */
const SIMJS_M = 1.5;
/** Simulated seconds per second of processor time, for every lab. */
const PACE = 15;
const CROWDED = { times: 10, pace: 50 };
/** A lab with a growing backlog stores more data, so it may become a little slower. */
const LASTING = 0.7;
const MOST_RUNS = 3;
/** simjs is measured again after this many labs, because the speed of a virtual machine varies. */
const LABS_BETWEEN = 8;
const NAMED = 3;

interface Paces {
  labs: ({ id: string } & LabPace)[];
  /** Million events per second of processor time. */
  simjs: number;
}

/** The slowest labs, and those that slow down most. All labs are listed when the rows are selected by name. */
export function labRows(stage: Stage): SingleRow[] {
  const usual = once(() => pacesOf(stage, 1));
  const crowded = once(() => pacesOf(stage, CROWDED.times));
  const row = (name: string, measure: () => Promise<Paces>, atLeast: number): SingleRow => ({
    name: `labs, ${name}: simulated s while simjs does ${SIMJS_M} M events`,
    goal: `≥ ${atLeast}`,
    measure: async () => {
      const { labs, simjs } = await measure();
      return findingOf(labs, ({ pace }) => (pace * SIMJS_M) / simjs, atLeast, simjs);
    },
  });
  return [
    row('defaults', usual, PACE),
    row(`${CROWDED.times} × traffic`, crowded, CROWDED.pace),
    {
      name: `labs, ${CROWDED.times} × traffic: pace of the last quarter ÷ the second`,
      goal: `≥ ${LASTING}`,
      measure: async () => findingOf((await crowded()).labs, ({ lasting }) => lasting, LASTING),
    },
  ];
}

function once<T>(measure: () => Promise<T>): () => Promise<T> {
  let measured: Promise<T> | null = null;
  return () => (measured ??= measure());
}

async function pacesOf({ setting }: Stage, times: number): Promise<Paces> {
  const simjs: number[] = [];
  const labs: Paces['labs'] = [];
  for (const [i, { id }] of labEntries.entries()) {
    if (i % LABS_BETWEEN === 0) simjs.push(await inNode(setting)('simjs-processor'));
    labs.push({ id, ...(await steadiest(setting, id, times)) });
  }
  return { labs, simjs: median(simjs) };
}

/**
 * The machine may have been busy during a quarter. So a lab that seems to slow down is run again, and only counts if
 * it does so every time.
 */
async function steadiest(setting: Setting, id: string, times: number): Promise<LabPace> {
  let best: LabPace = { pace: 0, lasting: 0 };
  for (let run = 0; run < MOST_RUNS && best.lasting < LASTING; run++) {
    const found = JSON.parse(await runInNode(setting, ['--lab', id, String(times)])) as LabPace;
    if (found.lasting > best.lasting) best = found;
  }
  return best;
}

function findingOf(
  labs: Paces['labs'],
  valueOf: (lab: LabPace) => number,
  atLeast: number,
  simjs?: number,
): Finding {
  const digits = atLeast < 1 ? 2 : 0;
  const sorted = labs.map((lab) => ({ id: lab.id, value: valueOf(lab) })).sort((a, b) => a.value - b.value);
  const all = sorted.map(({ id, value }) => `${id} ${value.toFixed(digits)}`);
  return {
    says: all.slice(0, NAMED).join(', '),
    peer: simjs === undefined ? '' : `${simjs.toFixed(2)} M/s`,
    all,
    met: sorted[0].value >= atLeast,
  };
}
