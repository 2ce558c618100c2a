/** What might have saved a run, and the inputs of the run in which it is done. */
import { actionSpec, parseParamTarget, takesDown, type Input } from '../../kernel/input';
import type { Simulation } from '../../kernel/simulation';
import { clipsOf, type Clip } from '../history/log';
import type { Rescue } from './jobs';

/** A running node forgets its queue only in a crash. */
const RESTART_US = 90_000;
/** A node with fewer open requests has no backlog to lose. */
const BACKLOG = 10;

function titleOf({ action, target }: Input): string {
  if (takesDown(action)) return `restarting ${target}`;
  if (action === 'pause') return `resuming ${target}`;
  if (action === 'spike') return 'ending the spike';
  return actionSpec(action)?.target === 'node' && action !== 'isolate'
    ? `healing ${target}`
    : 'healing the links';
}

/** The ends of faults: of all together, and then of each, the newest first. */
function endings(clips: readonly Clip[]): Rescue[] {
  const byTitle = new Map<string, Rescue['ends']>();
  for (const { input, endsAtUs, lasts } of clips) {
    if (!lasts || input.action === 'set') continue;
    const end = { id: input.id, fromUs: input.atUs, toUs: endsAtUs ?? Infinity };
    byTitle.set(titleOf(input), [...(byTitle.get(titleOf(input)) ?? []), end]);
  }
  const each = [...byTitle].map(([title, ends]) => ({ title, ends })).reverse();
  return each.length > 1
    ? [{ title: 'healing everything', ends: each.flatMap(({ ends }) => ends), isAll: true }, ...each]
    : each;
}

/** Takes back a turned knob or the removal of a node. */
function reversal({ model }: Simulation, inputs: readonly Input[], input: Input): Rescue[] {
  const { action, target, atUs: afterUs } = input;
  if (action === 'leave')
    return [
      { title: `bringing ${target} back`, ends: [], adds: { action: 'join', target, args: [], afterUs } },
    ];
  const knob = action === 'set' ? parseParamTarget(target) : null;
  const index = model.groups.get(knob?.node ?? '')?.[0];
  if (!knob || index === undefined) return [];
  const earlier = inputs.findLast(
    (one) => one.target === target && one.atUs < afterUs && one.untilUs === null,
  );
  const args = earlier?.args ?? [model.nodes[index].params[knob.param]];
  return [
    {
      title: `setting ${target} back to ${String(args[0])}`,
      ends: [],
      adds: { action, target, args, afterUs },
    },
  ];
}

/** Restarts of the nodes that have died by themselves, and of the two with the longest backlogs. */
function restarts({ world }: Simulation): Rescue[] {
  const dead = world.nodes.filter(({ present, up, crashes }) => present && !up && crashes === 0);
  const full = world.nodes.filter(({ up, openRequests }) => up && openRequests >= BACKLOG);
  return [
    ...dead.map(({ id: target, sinceUs: afterUs }) => ({
      title: `starting ${target} again`,
      ends: [],
      adds: { action: 'restart', target, args: [], afterUs },
    })),
    ...full
      .sort((a, b) => b.openRequests - a.openRequests)
      .slice(0, 2)
      .map(({ id: target }) => ({
        title: `a quick restart of ${target}`,
        ends: [],
        adds: { action: 'crash', target, args: [], afterUs: 0, lastsUs: RESTART_US },
      })),
  ];
}

/** @param sim the run in its trouble */
export function rescuesOf(sim: Simulation, inputs: readonly Input[], fromUs: number, toUs: number): Rescue[] {
  const clips = clipsOf(inputs).filter(
    ({ input, endsAtUs }) => input.atUs < toUs && (endsAtUs ?? Infinity) >= fromUs,
  );
  const lasting = clips.filter(({ closedEarly }) => !closedEarly).reverse();
  return [
    ...endings(clips),
    ...restarts(sim),
    ...lasting.flatMap(({ input }) => reversal(sim, inputs, input)),
  ];
}

/** The inputs with a rescue at a time. Later inputs still happen. Null when there is nothing to do then. */
export function rescued(
  inputs: readonly Input[],
  { ends, adds }: Rescue,
  atUs: number,
  id = 'rescue',
): Input[] | null {
  if (adds) {
    const { afterUs, lastsUs, ...act } = adds;
    const untilUs = lastsUs === undefined ? null : atUs + lastsUs;
    return atUs > afterUs ? [...inputs, { ...act, id, atUs, untilUs, muted: false }] : null;
  }
  const open = ends.filter(({ fromUs, toUs }) => fromUs < atUs && atUs < toUs).map((end) => end.id);
  return open.length > 0
    ? inputs.map((input) => (open.includes(input.id) ? { ...input, untilUs: atUs } : input))
    : null;
}
