/** Plays one run of a lesson step without a page. The page shows the same run: it takes its inputs from here. */
import type { Input } from '../../kernel/input';
import { US_PER_MS, US_PER_S } from '../../kernel/time';
import { copyWorld, type SimNode } from '../../kernel/world';
import { WATCHED_SEC, type Play } from '../../scenario/lesson';
import type { Catalogue } from '../../scenario/catalogue';
import { experimentSetup } from '../../scenario/experiment';
import type { Lab } from '../../scenario/types';
import { checkpointAtTime } from '../history/checkpoints';
import { createLog, EditProblem } from '../history/log';
import { Session } from '../session';
import { beginFigure, gaugeOf } from './figure';

/** The seed of a run, and the time at which the button is pressed. */
export interface Press {
  seed: number;
  atSec: number;
}

export interface Played {
  value: number;
  /** The time at which the trouble began, and its inputs with the names of nodes in place of roles. */
  atUs: number;
  inputs: readonly string[];
  /** Ids of the invariants that have broken before the press, and up to the end. */
  brokenBefore: readonly string[];
  broken: readonly string[];
  /** Sentences of inputs without an effect. */
  refusals: readonly string[];
  /** The run at the end of the window. */
  session: Session;
}

/** What the page adds to a play. */
export interface Watched {
  /** The run whose inputs it gets, when the play names one. */
  like?: Played;
  /** A run with the same start. Its past is not computed again. */
  from?: Session;
  /** Called often while the run is computed, with the time from the press once that has come. */
  watch?: (session: Session, us: number | null) => void;
}

const WAITS_US = 3 * US_PER_S;
const WAITS_FOR_LEADER_US = 10 * US_PER_S;
export const LOOK_EVERY_US = 100 * US_PER_MS;

export function play(
  catalogue: Catalogue,
  lab: Pick<Lab, 'scenario' | 'invariants'>,
  { knobs, turned = {}, when, figure, ...own }: Play,
  press: Press,
  { like, from, watch }: Watched = {},
): Played {
  const { scenario, invariants } = lab;
  const spec = { scenario, knobs, seed: press.seed, invariants, log: createLog() };
  const session = new Session(catalogue, spec, { clockMs: () => 0, recorded: false });
  const pressUs = like?.atUs ?? Math.round(press.atSec * US_PER_S);
  if (from) takePast(session, from, pressUs);
  while (!session.advance(Math.min(pressUs, session.playheadUs + US_PER_S)) || session.playheadUs < pressUs)
    watch?.(session, null);
  if (!like && own.inputs.some((text) => text.includes('$'))) waitForLeader(session);
  for (const [target, value] of Object.entries(turned)) session.act({ action: 'set', target, args: [value] });
  if (when && !like) waitFor(session, when);
  const [atUs, brokenBefore] = [session.playheadUs, brokenIn(session)];
  const inputs = like?.inputs ?? own.inputs.map((text) => withRoles(session, text));
  const due = experimentSetup(lab, { inputs }, false).inputs;
  const [fromUs, toUs] = [figure.fromSec ?? 0, figure.toSec ?? WATCHED_SEC * scenario.pace].map((sec) =>
    Math.round(sec * US_PER_S),
  );
  let [read, value] = [(): number => NaN, NaN];
  for (let us = 0; us <= toUs; us += LOOK_EVERY_US) {
    session.advance(atUs + us);
    if (us === fromUs) read = beginFigure(session, figure);
    if (figure.stat === 'max' || us === toUs) value = read();
    watch?.(session, us);
    for (const input of due) if (input.atUs === us) give(session, input);
  }
  const refusals = session.refusals.take().map(({ sentence }) => sentence);
  return { value, atUs, inputs, brokenBefore, broken: brokenIn(session), refusals, session };
}

/** Begins at the last checkpoint of another run before a time and before its first input. */
function takePast(session: Session, { model, kept, branch }: Session, us: number): void {
  // Inputs can add links to a model.
  if (model.links.length !== session.model.links.length) return;
  const { world, nowUs } = checkpointAtTime(kept, Math.min(us, ...branch.inputs.map(({ atUs }) => atUs - 1)));
  session.sim.restore(copyWorld(world));
  session.advance(nowUs);
  // The chart replays up to the press, from the last checkpoint.
  session.remember();
}

function waitForLeader(session: Session): void {
  const lastUs = session.playheadUs + WAITS_FOR_LEADER_US;
  while (!leaderOf(session) && session.playheadUs < lastUs)
    session.advance(session.playheadUs + LOOK_EVERY_US);
}

function leaderOf({ sim }: Session): SimNode | undefined {
  return sim.world.nodes.find((node) => node.up && node.mode === sim.kindOf(node).narration?.leads?.mode);
}

function waitFor(session: Session, { gauge, above }: NonNullable<Play['when']>): void {
  const lastUs = session.playheadUs + WAITS_US;
  while (gaugeOf(session, gauge) <= above && session.playheadUs < lastUs)
    session.advance(session.playheadUs + US_PER_MS);
}

function give(session: Session, { action, target, args, atUs, untilUs }: Input): void {
  session.act({ action, target, args, lastsUs: untilUs === null ? undefined : untilUs - atUs });
}

function brokenIn({ model, sim }: Session): string[] {
  return model.invariants.flatMap(({ id }, index) =>
    sim.world.invariants[index].brokenAtUs < 0 ? [] : [id],
  );
}

/** @throws EditProblem when the input names a role, and nobody leads */
function withRoles(session: Session, text: string): string {
  const { model, sim } = session;
  if (!text.includes('$')) return text;
  const running = sim.world.nodes.filter(({ up }) => up);
  const leader = leaderOf(session);
  if (!leader) throw new EditProblem('Nobody leads at the press.');
  const { group } = model.nodes[leader.index];
  const others = running.filter((node) => node !== leader && model.nodes[node.index].group === group);
  return text.replaceAll('$leader', leader.id).replace(/\$(\d)/g, (_, n: string) => others[Number(n) - 1].id);
}
