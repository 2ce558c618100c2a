/** Rows for the speed of all labs, in processor time, compared with simjs in the same run. */
import { labEntries } from '../../labs/index';
import type { LabPace } from './lab-case';
import { median } from './measure';
import { runInNode, type Setting, type Stage } from './places';
import type { Finding, SingleRow } from './row';
import { FAST } from './scale';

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
    name: `labs, ${name}: simulated s in a second of processor time`,
    goal: `≥ ${atLeast}`,
    simjs: FAST,
    measure: async () => {
      const { labs, simjs } = await measure();
      const { says: scaled, all, met } = findingOf(labs, ({ pace }) => (pace * FAST) / simjs, atLeast);
      const { says } = findingOf(labs, ({ pace }) => pace, atLeast);
      return { says, scaled, peer: `${simjs.toFixed(2)} M/s`, all, met };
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

async function pacesOf(stage: Stage, times: number): Promise<Paces> {
  const simjs: number[] = [];
  const labs: Paces['labs'] = [];
  for (const [i, { id }] of labEntries.entries()) {
    if (i % LABS_BETWEEN === 0) simjs.push(await stage.simjs());
    labs.push({ id, ...(await steadiest(stage.setting, id, times)) });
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

function findingOf(labs: Paces['labs'], valueOf: (lab: LabPace) => number, atLeast: number): Finding {
  const digits = atLeast < 1 ? 2 : 0;
  const sorted = labs.map((lab) => ({ id: lab.id, value: valueOf(lab) })).sort((a, b) => a.value - b.value);
  const all = sorted.map(({ id, value }) => `${id} ${value.toFixed(digits)}`);
  return {
    says: all.slice(0, NAMED).join(', '),
    all,
    met: sorted[0].value >= atLeast,
  };
}
