/** Finds what keeps a system going under a fault that no request notices, and what has stopped meanwhile. */
import type { SimNode } from '../../../kernel/world';
import { displayOf, type KindNarration } from '../../../nodes/display/index';
import { laggingReplicas } from '../../recovery/replicas';
import { node, nodes, say, type NarrationPart } from '../../shared/narration-parts';
import { isRunning, type NarrationContext } from '../context';
import type { Fact, Requests } from '../facts';
import { affectedNodes } from '../group-faults';
import { isSpike } from '../spike';
import { hasRunningPeer, victimOf } from './kinds';

const MAX_NAMED = 3;

const wordsOf = (context: NarrationContext, one: SimNode): KindNarration =>
  displayOf(context.kindOf(one)).narration ?? {};

const leads = (context: NarrationContext, one: SimNode): boolean =>
  one.mode === wordsOf(context, one).leads?.mode;

/** The drawn nodes that a partition has cut off from the leader, or else from all clients. */
function cutOffNodes(context: NarrationContext): SimNode[] {
  const { action, sources, isSingleFault } = context;
  if (action.healedUs !== null || !isSingleFault) return [];
  const sides = (action.input.drawnSides ?? []).map((ids) =>
    context.nodes.filter((one) => isRunning(one) && ids.includes(one.id)),
  );
  const leaders = sides.flat().filter((one) => leads(context, one));
  const anchors = leaders.length > 0 ? leaders : sources;
  const apart = sides.filter((side) => !side.some((one) => anchors.includes(one)));
  return apart.length === 1 ? apart[0].filter((one) => !sources.includes(one)) : [];
}

/** What the other nodes do in place of those that are gone; null if that is not known. */
function whoTakesOver(context: NarrationContext, gone: readonly SimNode[]): NarrationPart[] | null {
  const [first] = gone;
  const { spare, neededOnly } = wordsOf(context, first);
  const ids = gone.map(({ id }) => id);
  // Beside another fault, "it" would be ambiguous.
  if (neededOnly !== undefined && gone.length === 1)
    return say`${context.isSingleFault && first === context.target ? 'it' : node(first.id)} is needed only ${neededOnly}`;
  const areSpare = gone.every((one) => one.kind === first.kind && !leads(context, one));
  if (spare !== undefined && areSpare && hasRunningPeer(context, first)) return say`${spare}`;
  const wereCalled = ids.some((id) => context.rate(`${id}.requests.arrived`, context.baseline) > 0);
  if (wereCalled || ids.length > MAX_NAMED || gone.some((one) => context.sources.includes(one))) return null;
  return say`none has needed ${nodes(ids)}`;
}

/** Why the newest fault has added nothing to the impact of an earlier one, where its target's kind can tell. */
export function measureUnneeded(context: NarrationContext, { errors }: Requests): Fact | null {
  const gone = !context.isSingleFault && !errors?.own && victimOf(context);
  const when = gone && wordsOf(context, gone).neededOnly;
  const says = when && context.ifDrawn(say`${node(gone.id)} is needed only ${when}`);
  return says ? { kind: 'risk', says, tone: 'calm' } : null;
}

/** Why a fault has no impact. The caller has measured that it has none. */
export function whyHarmless(context: NarrationContext): NarrationPart[] | null {
  const { input, healedUs } = context.action;
  const isUp = ({ id, up }: SimNode): boolean => up && affectedNodes(input).includes(id);
  if (isSpike(input) && healedUs === null && context.nodes.some(isUp))
    return say`the system keeps up with the load`;
  const victim = victimOf(context);
  const gone = victim ? [victim] : cutOffNodes(context);
  const reason = gone.length > 0 ? whoTakesOver(context, gone) : null;
  const lagging = laggingReplicas(context.session.sim).map(({ id }) => id);
  const behind = gone.map(({ id }) => id).filter((id) => lagging.includes(id));
  if (!reason || behind.length === 0) return context.ifDrawn(reason);
  return context.ifDrawn(
    say`${reason}, while ${nodes(behind)} ${behind.length > 1 ? 'fall' : 'falls'} behind`,
  );
}
