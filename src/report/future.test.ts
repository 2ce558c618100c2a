/** Wherever narration or report says that it is over, the future of that run agrees: on random labs and drawings. */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { drawings, pick, sketch } from '../builder/testing/random';
import { isLong } from '../kernel/testing/effort';
import { US_PER_S } from '../kernel/shared/time';
import { labEntries, loadLab } from '../labs/index';
import { inputsOf } from '../labs/testing/runs';
import { createLog } from '../run/shared/log';
import { narrate } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import { Session } from '../run/session';
import { buildModel } from '../scenario/model/build';
import { builtIn, loadAllParts } from '../scenario/model/parts';
import type { Scenario } from '../scenario/system/types';
import { faultsToInject } from './shared/failures';
import { describeIncident, keepsGrowing } from './shared/incidents/words';
import { contradictions, type AllClear } from './testing/future';
import { reportRow } from './testing/incidents';

const TIMES = isLong ? 10 : 1;
const RARE_PER_SEC = [0.1, 0.1, 0.3, 1];
const LOOKS_SEC = [14, 17, 22, 24, 27, 31, 40];
const numbers = fc.array(fc.noBias(fc.nat(9999)), { minLength: 5, maxLength: 5 });

/** The clients send all their requests, or only their writes or reads, at this rate. */
function withRare(scenario: Scenario, what: string, perSec: number): Scenario {
  const model = buildModel(builtIn, scenario);
  const nodes = scenario.nodes.map((node, i) => {
    const { kind, params } = model.nodes[i];
    if (!kind.isSource || !('ratePerSec' in params) || params.mode === 'closed') return node;
    const share = Math.min(1, perSec / Number(params.ratePerSec));
    if (what === 'all' && share < 1) return { ...node, params: { ...node.params, ratePerSec: perSec } };
    const writeRatio = { writes: share, reads: 1 - share }[what];
    const isMixed = Number(params.writeRatio) > 0 && Number(params.writeRatio) < 1;
    return writeRatio !== undefined && isMixed ? { ...node, params: { ...node.params, writeRatio } } : node;
  });
  return { ...scenario, nodes };
}

/** Five times a run of 300 s must stay cheap. */
const lightDrawings = drawings
  .filter(({ nodes }) => nodes.length <= 14)
  .map((drawing) => withRare(drawing, 'all', 15));

const cases = [
  ...(await fc.sample(fc.tuple(lightDrawings, numbers), { numRuns: 6 * TIMES, seed: 1 })).map(
    ([drawing, picks]) => ({ name: sketch(drawing), open: () => Promise.resolve(drawing), picks }),
  ),
  ...(await fc.sample(numbers, { numRuns: 4 * TIMES, seed: 1 })).map((picks) => {
    const { id } = pick(labEntries, picks[4]);
    return { name: id, open: async () => ((await loadLab(id)) ?? expect.fail(id)).scenario, picks };
  }),
];

const seen = { narration: 0, report: 0, outages: 0 };

function checkNarration(scenario: Scenario, fault: string): string[] {
  const inputs = inputsOf([fault]);
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants: [], log: createLog(inputs) };
  const session = new Session(builtIn, spec, { clockMs: () => 0 });
  const claims = LOOKS_SEC.filter((sec) => sec * US_PER_S > (inputs[0].untilUs ?? 0)).flatMap(
    (sec): AllClear[] => {
      session.advance(sec * US_PER_S);
      const text = textOf(narrate(session)?.parts ?? []);
      const isOfSystem = /has recovered/.test(text);
      return isOfSystem || /new ones succeed|Requests succeed\./.test(text)
        ? [{ sec, isOfSystem, text }]
        : [];
    },
  );
  seen.narration += claims.length;
  return contradictions(session.model, scenario.seed, inputs, claims);
}

beforeAll(loadAllParts, 120_000);

describe.each(cases)('%#: $name', { timeout: 300_000 }, ({ open, picks: [what, rate, where, how] }) => {
  const perSec = pick(RARE_PER_SEC, rate);
  const rare = pick(['none', 'all', 'writes', 'writes', 'reads'], what);
  const about = `${rare} at ${perSec} req/s`;

  it('the future agrees with the narration', async () => {
    const scenario = withRare(await open(), rare, perSec);
    const servers = buildModel(builtIn, scenario).nodes.filter(
      ({ kind, present }) => present && !kind.isSource,
    );
    const action = pick(['crash', 'kill', 'isolate', 'pause'], how);
    const groups = servers.filter(({ group }, i) => servers.findIndex((one) => one.group === group) === i);
    // Only some components fail one class of requests and not the others, so several are tried.
    const lasting = new Set([0, 1, 2].map((i) => `10s ${action} ${pick(groups, where + i).id}`));
    const faults = [...lasting, `10s..20s ${action} ${pick(servers, where).id}`];
    expect(
      faults.flatMap((fault) => checkNarration(scenario, fault)),
      about,
    ).toEqual([]);
  });

  it('the future agrees with the report', async () => {
    const scenario = withRare(await open(), rare, perSec);
    const row = await reportRow(scenario, (parts) => pick(faultsToInject(pick(parts, where)), how));
    if (!row || row.incident.outcome === 'lasts' || keepsGrowing(row.incident)) return;
    const { run, title, incident } = row;
    const claim = {
      sec: Math.ceil(run.toUs / US_PER_S),
      isOfSystem: true,
      text: `${title}. ${describeIncident(incident)}`,
    };
    seen.report++;
    expect(
      contradictions(buildModel(builtIn, scenario), run.seed, inputsOf(run.inputs), [claim]),
      about,
    ).toEqual([]);
  });

  it('rarer requests do not end the lasting failure of a dead component', async () => {
    const scenario = await open();
    const usual = await reportRow(scenario, (parts) => ({ action: 'kill', part: pick(parts, where).name }));
    // A failure that rests on load, such as an overloaded survivor, does end.
    if (!usual || (usual.incident.failingClass?.share !== 1 && (usual.incident.backlog?.share ?? 0) < 0.95))
      return;
    seen.outages++;
    const row = await reportRow(withRare(scenario, rare === 'none' ? 'all' : rare, perSec), () => ({
      action: 'kill',
      part: usual.part,
    }));
    if (row)
      expect(
        row.incident.outcome === 'lasts' || keepsGrowing(row.incident),
        `${about}: ${row.title}. ${describeIncident(usual.incident)} ${describeIncident(row.incident)}`,
      ).toBe(true);
  });
});

it('the sample has statements of each sort', () => {
  for (const count of Object.values(seen)) expect(count).toBeGreaterThanOrEqual(TIMES);
});
