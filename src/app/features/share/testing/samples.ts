/** Test helpers that create samples of stored user data, and open them as the page does, but without a browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ActionName } from '../../../../kernel/shared/input';
import { loadLab } from '../../../../labs/index';
import { createLog } from '../../../../run/shared/log';
import { Session } from '../../../../run/session';
import { seekStored } from '../../../../run/stored-position';
import { nodeKinds } from '../../../../nodes/index';
import type { Moment } from '../../../../scenario/formats/links/moment';
import { builtIn } from '../../../../scenario/model/parts';
import { ENGINE_REVISION, labRevision } from '../../../../scenario/formats/revision';
import type { Lab } from '../../../../scenario/lab/types';
import type { Scenario } from '../../../../scenario/system/types';
import { momentLink } from '../link';
import { startOfMoment, type OriginalLab } from '../../../state/run/start';

const US_PER_MS = 1_000;

/** The position of a run, with the same fields as `window.faultline.run()` in the page. */
export interface RunPosition {
  us: number;
  events: number;
  hash: string;
  modes: Readonly<Record<string, string>>;
}

export function sampleText(name: string): string {
  return readFileSync(join(import.meta.dirname, '..', 'released', name), 'utf8');
}

async function loadOriginalLab(id: string): Promise<OriginalLab> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab called ${id}.`);
  return { id, lab, revision: labRevision(lab) };
}

/**
 * Opens a moment.
 * @returns the position of its run, and whether its scenario is known
 */
export async function openMoment(moment: Moment): Promise<{ stand: RunPosition; known: boolean }> {
  const { spec, at, known } = await startOfMoment(moment, await loadOriginalLab(moment.lab));
  const session = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  seekStored(session, at.us, at.events);
  return { stand: positionOf(session), known };
}

/** Runs a scenario from its beginning. */
export function runScenario(scenario: Scenario, seconds: number): RunPosition {
  const { seed } = scenario;
  const spec = { scenario, knobs: {}, seed, invariants: [], log: createLog() };
  const session = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  session.advance(seconds * 1000 * US_PER_MS);
  return positionOf(session);
}

function positionOf({ sim, playheadUs }: Session): RunPosition {
  const { nodes, events } = sim.world;
  const modes = nodes.filter(({ present, mode }) => present && mode !== '').map(({ id, mode }) => [id, mode]);
  return {
    us: playheadUs,
    events,
    hash: sim.hashHex(),
    modes: Object.fromEntries(modes) as RunPosition['modes'],
  };
}

/** A moment of a lab with several kinds of content: a spike, a crash, and a second branch. */
export async function makeSample(id: string, lab: Lab): Promise<{ lab: string; link: string } & RunPosition> {
  const { scenario, invariants } = lab;
  const present = scenario.nodes.filter((node) => node.present !== false);
  const source = present.find(({ kind }) => kind === 'traffic-source');
  const victim = present.find(({ kind }) => nodeKinds.get(kind)?.isSource !== true) ?? present[0];
  const spec = { scenario, knobs: {}, seed: 4711, invariants };
  const session = new Session(builtIn, { ...spec, log: createLog() }, { clockMs: () => 0, recorded: false });
  const actAt = (
    ms: number,
    action: ActionName,
    target: string,
    args: number[] = [],
    lastsMs?: number,
  ): void => {
    session.seek(ms * US_PER_MS);
    session.act({ action, target, args, ...(lastsMs ? { lastsUs: lastsMs * US_PER_MS } : {}) });
  };
  if (source) actAt(1_200, 'spike', source.id, [3], 900);
  actAt(2_000, 'crash', victim.id);
  actAt(3_500, 'restart', victim.id);
  session.seek(5_000 * US_PER_MS);
  actAt(2_700, 'slow', victim.id, [2], 1_000);
  session.seek(4_321 * US_PER_MS);
  const stand = positionOf(session);
  const place = { us: stand.us, events: stand.events, selection: null, views: [], speed: 1 };
  const made = { engine: ENGINE_REVISION, revision: labRevision(lab), knobs: {}, seed: spec.seed };
  const moment: Moment = { lab: id, scenario: null, ...made, log: session.log, ...place, hash: stand.hash };
  const link = await momentLink(moment, '');
  return { lab: id, link, ...stand };
}
