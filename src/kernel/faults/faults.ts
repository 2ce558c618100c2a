/**
 * Applies inputs (faults, knob changes and user actions) to the world. An input that lasts is a *clip*. The world
 * stores each open clip with the value that it has set, so that the clip's end undoes exactly that. Clips on one target
 * combine. Rules [K-F1] … in `SPEC.md`.
 */
import { unaffectedBy } from '../node/contract';
import {
  actionSpec,
  isLasting,
  isLinkFault,
  parseLinkTarget,
  parseParamTarget,
  parseSides,
  takesDown,
  type ActionName,
  type ActionOn,
  type Input,
  type LastingAction,
  type LinkFault,
} from '../shared/input';
import { inputProblem } from './input-check';
import {
  crashNode,
  killNode,
  pauseNode,
  restartNode,
  resumeNode,
  setClockRate,
  setSlow,
  skewClock,
  OUT_OF_MEMORY,
} from '../node/lifecycle';
import { findInFlight, applyMessageAction } from '../network/network';
import { combinationProblem, coerceValue, type ParamValue } from '../shared/params';
import { resolveSentRequest } from '../shared/sent-request';
import type { Simulation } from '../simulation';
import { findUnlinkedPair } from '../shared/required-links';
import { addNode, removeNode } from '../groups/scaling';
import type { OpenClip, SimLink, SimNode } from '../world';
import { recordAction } from '../node/action-record';

/** The beginning or the end of an input. */
export interface InputEdge {
  readonly $shared: true;
  atUs: number;
  input: Input;
  ends: boolean;
}

/**
 * The edges of all inputs that are not muted, in the order in which they are applied. At equal times, ends come
 * before beginnings.
 */
export function edgesOf(inputs: readonly Input[]): InputEdge[] {
  const edges: (InputEdge & { order: number })[] = [];
  for (const [order, input] of inputs.entries()) {
    if (input.muted) continue;
    edges.push({ $shared: true, atUs: input.atUs, input, ends: false, order });
    if (input.untilUs !== null) edges.push({ $shared: true, atUs: input.untilUs, input, ends: true, order });
  }
  return edges.sort((a, b) => a.atUs - b.atUs || Number(b.ends) - Number(a.ends) || a.order - b.order);
}

/** Applies one edge. @returns a sentence that says why it had no effect, or null */
export function applyEdge(sim: Simulation, edge: InputEdge): string | null {
  if (!edge.ends) return beginInput(sim, edge.input);
  const clip = sim.world.clips.find((open) => open.id === edge.input.id);
  if (clip) endClip(sim, clip);
  return null;
}

function beginInput(sim: Simulation, input: Input): string | null {
  const errorMessage = inputProblem(sim.model, input);
  if (errorMessage !== null) return errorMessage;
  const { action } = input;
  if (isLinkFault(action)) return beginOnLink(sim, { ...input, action });
  switch (action) {
    case 'restore':
      return restore(sim, input.target);
    case 'partition':
      return partition(sim, { ...input, action });
    case 'set':
      return setParam(sim, { ...input, action });
    case 'drop':
    case 'delay':
    case 'deliver':
    case 'copy':
      return beginOnMessage(sim, { ...input, action });
    case 'traffic':
      return switchTraffic(sim, input);
    case 'heal':
      return heal(sim, input.target);
    default:
      return beginOnNode(sim, { ...input, action });
  }
}

type InputOf<Action extends ActionName> = Input & { action: Action };
type LastingInput = InputOf<LastingAction>;
type InstantOnNode = InputOf<Exclude<ActionOn<'node'>, LastingAction>>;
type CombinedFault = 'slow' | 'drift' | 'memory' | 'spike';

function openClip(
  sim: Simulation,
  input: LastingInput,
  node: number,
  value: ParamValue = 0,
  param = '',
): void {
  sim.world.clips.push({
    id: input.id,
    action: input.action,
    target: input.target,
    node,
    value,
    param,
    sinceUs: sim.world.nowUs,
  });
}

function beginOnNode(sim: Simulation, input: InputOf<ActionOn<'node' | 'source'>>): string | null {
  const node = sim.node(input.target);
  const { index } = node;
  sim.touched[index]++;
  if (!node.present && input.action !== 'join' && input.action !== 'add') return `${node.id} is not present.`;
  const { action } = input;
  if (!isLasting(action)) return applyInstantOnNode(sim, node, { ...input, action });
  const value = Number(input.args[0] ?? 0);
  openClip(sim, { ...input, action }, index, value);
  switch (action) {
    case 'crash':
      node.crashes++;
      if (node.up) crashNode(sim, node, '');
      break;
    case 'kill':
      node.crashes++;
      node.kills++;
      if (node.up) killNode(sim, node);
      break;
    case 'pause':
      pauseNode(sim, node);
      break;
    case 'isolate':
      for (const link of sim.world.links)
        if (link.from === index || link.to === index) addRule(link, input, 'cut', 0);
      break;
    case 'skew':
      skewClock(sim, node, value);
      break;
    default:
      applyCombinedClips(sim, node, action);
  }
  const why = unaffectedBy(sim.kindOf(node), node.params)[input.action] as string | undefined;
  return why === undefined ? null : `${node.id} ${why}, so nothing changes.`;
}

/** Applies an action that does not last. @returns as `applyEdge` does */
function applyInstantOnNode(sim: Simulation, node: SimNode, input: InstantOnNode): string | null {
  switch (input.action) {
    case 'restart': {
      const wasUp = node.up;
      endClips(sim, (clip) => takesDown(clip.action) && clip.node === node.index);
      restartNode(sim, node);
      return wasUp ? `${node.id} is running already.` : null;
    }
    case 'resume': {
      const wasPaused = node.pauses > 0;
      endClips(sim, (clip) => clip.action === 'pause' && clip.node === node.index);
      return wasPaused ? null : `${node.id} is not paused.`;
    }
    case 'do':
      return runNodeAction(sim, node, input);
    case 'join':
      if (node.present) return `${node.id} is present already.`;
      sim.join(node.id);
      return null;
    case 'add':
      return addNode(sim, node);
    case 'remove':
      return removeNode(sim, node);
    case 'leave':
      sim.leave(node.id);
      return null;
  }
}

function runNodeAction(sim: Simulation, node: SimNode, { id, args }: Input): string | null {
  const action = sim.kindOf(node).actions?.[String(args[0])];
  const choices = action?.choices?.(node.params, sim.model);
  if (!node.up) return `${node.id} is down${choices ? ', so restart it first' : ''}.`;
  if (node.pauses > 0) return `${node.id} is paused${choices ? ', so resume it first' : ''}.`;
  const argument = String(args[1] ?? '');
  const sent = choices && resolveSentRequest(node.id, argument, choices);
  if (typeof sent === 'string') return sent;
  const rejection = action?.refuse?.(node.state, node.params) ?? null;
  if (!action || rejection !== null) return rejection;
  const subjects = action.subjects?.(node.state, sim.world.nodes) ?? [];
  return recordAction(sim.world, node, { inputId: id, subjects }, () => {
    const ctx = sim.enter(node);
    ctx.isSendingRequest = sent !== undefined;
    const problem = action.run(ctx, node.state, argument, sent);
    ctx.isSendingRequest = false;
    return problem;
  });
}

/** Computes the combined effect of the open clips of one action on a node. */
function applyCombinedClips(sim: Simulation, node: SimNode, action: CombinedFault): void {
  const openClips = sim.world.clips.filter((clip) => clip.action === action && clip.node === node.index);
  const product = openClips.reduce((factor, clip) => factor * Number(clip.value), 1);
  if (action === 'slow') setSlow(sim, node, product);
  else if (action === 'drift') setClockRate(sim, node, product);
  else if (action === 'memory') {
    const scenarioLimit = sim.model.nodes[node.index].memoryLimitBytes;
    node.memoryLimitBytes = Math.min(scenarioLimit, ...openClips.map((clip) => Number(clip.value)));
    if (node.memoryBytes > node.memoryLimitBytes) sim.die(node, OUT_OF_MEMORY);
  } else {
    action satisfies 'spike';
    node.trafficFactor = product;
    if (node.up) sim.kindOf(node).onParams?.(sim.enter(node), node.state);
  }
}

/** Stops all sources, absent ones included, with a spike of 0 each; or ends those spikes. */
function switchTraffic(sim: Simulation, input: Input): string | null {
  const stop = { ...input, id: 'traffic off', action: 'spike' } as const;
  const isStop = ({ id }: OpenClip): boolean => id === stop.id;
  if (input.target === 'on') return endClips(sim, isStop) > 0 ? null : 'Traffic is on already.';
  if (sim.world.clips.some(isStop)) return 'Traffic is off already.';
  for (const node of sim.world.nodes.filter((one) => sim.kindOf(one).isSource)) {
    sim.touched[node.index]++;
    openClip(sim, { ...stop, target: node.id }, node.index);
    applyCombinedClips(sim, node, stop.action);
  }
  return null;
}

function addRule(link: SimLink, input: Input, kind: LinkFault, value: number): void {
  link.rules.push({ clip: input.id, kind, value, windowUs: kind === 'reorder' ? REORDER_WINDOW_US : 0 });
}

/** The longest extra delay of a message that a reordering link holds back. */
const REORDER_WINDOW_US = 100_000;

function restore(sim: Simulation, target: string): string | null {
  const rules = linksOf(sim, target).flatMap((link) => link.rules);
  const isOnLink = ({ id, action }: OpenClip): boolean =>
    isLinkFault(action) && rules.some(({ clip }) => clip === id);
  return endClips(sim, isOnLink) > 0 ? null : `${target} has no fault to remove.`;
}

function beginOnLink(sim: Simulation, input: InputOf<LinkFault>): null {
  const value = Number(input.args[0] ?? 0);
  openClip(sim, input, -1, value);
  for (const link of linksOf(sim, input.target)) addRule(link, input, input.action, value);
  return null;
}

/** The one or two directed links of a target; none for a target that is not a link. */
function linksOf({ model, world }: Simulation, target: string): SimLink[] {
  const parts = parseLinkTarget(target);
  if (!parts) return [];
  const directions = parts.both ? [parts, { from: parts.to, to: parts.from }] : [parts];
  const indexOf = (id: string): number => model.nodeIndex.get(id) ?? -1;
  return directions.map(
    ({ from, to }) => world.links[model.linkMatrix[indexOf(from) * model.nodes.length + indexOf(to)]],
  );
}

function partition(sim: Simulation, input: InputOf<'partition'>): string | null {
  const sides = parseSides(input.target) ?? [];
  const side = (index: number): number => sides.findIndex((ids) => ids.includes(sim.model.nodes[index].id));
  const crossing = sim.world.links.filter(
    (link) => side(link.from) + side(link.to) === 1 && side(link.from) >= 0,
  );
  const cut = crossing.filter((link) => side(link.to) >= 0);
  openClip(sim, input, -1);
  for (const link of cut) addRule(link, input, 'cut', 0);
  return cut.length > 0 ? null : `No link crosses ${input.target}, so nothing changes.`;
}

function beginOnMessage(sim: Simulation, input: InputOf<ActionOn<'message'>>): string | null {
  const [link, number] = input.target.split('#');
  const found = findInFlight(sim, linksOf(sim, link)[0], Number(number));
  if (!found) return `${input.target} is not in flight.`;
  applyMessageAction(sim, found, input.action, Number(input.args[0] ?? 0));
  return null;
}

function setParam(sim: Simulation, input: InputOf<'set'>): string | null {
  const { node = '', param = '' } = parseParamTarget(input.target) ?? {};
  const members = sim.model.groups.get(node) ?? [];
  let value = input.args[0];
  for (const index of members) {
    const specs = sim.model.nodes[index].kind.params;
    value = coerceValue(specs[param], value);
    const newParams = { ...sim.world.nodes[index].params, [param]: value };
    const conflict = combinationProblem(specs, newParams);
    if (conflict !== null) return conflict;
    const unlinkedPair = findUnlinkedPair(sim.model, index, newParams);
    if (unlinkedPair !== null) {
      const why = `${unlinkedPair.join(' and ')} would have to exchange messages, but have no link`;
      return `${input.target} can be ${String(value)} only from the start of a run: ${why}.`;
    }
  }
  const { world } = sim;
  if (input.untilUs === null) {
    world.clips = world.clips.filter((clip) => clip.action !== 'set' || clip.target !== input.target);
  }
  openClip(sim, input, -1, value, param);
  for (const index of members) refreshParam(sim, world.nodes[index], param);
  return null;
}

/** Recomputes a parameter: the last open `set`, on the node or on its group, overrides the scenario's value. */
function refreshParam(sim: Simulation, node: SimNode, param: string): void {
  const modelNode = sim.model.nodes[node.index];
  const names = [`${modelNode.id}.${param}`, `${modelNode.group}.${param}`];
  const last = sim.world.clips.findLast((clip) => clip.action === 'set' && names.includes(clip.target));
  const value = last ? last.value : modelNode.params[param];
  if (node.params[param] === value) return;
  node.params = { ...node.params, [param]: value };
  sim.touched[node.index]++;
  if (node.up) sim.kindOf(node).onParams?.(sim.enter(node), node.state);
}

/**
 * Restarts a node's process on behalf of another node, such as a supervisor. The crashes and pauses of the old process
 * do not affect the new one.
 */
export function restartProcess(sim: Simulation, node: SimNode, by: string): void {
  if (!node.present) return;
  if (node.up) crashNode(sim, node, `restarted by ${by}`);
  node.died = '';
  endClips(sim, (clip) => clip.action === 'pause' && clip.node === node.index);
  endClips(sim, (clip) => takesDown(clip.action) && clip.node === node.index);
  restartNode(sim, node);
}

/** Ends every open fault, or those of one target. Nodes that died without a crash fault restart. */
function heal(sim: Simulation, target: string): string | null {
  const healsAll = target === '' || target === '*';
  const node = healsAll ? undefined : sim.model.nodeIndex.get(target);
  const isFault = (clip: OpenClip): boolean => actionSpec(clip.action).closedBy?.includes('heal') === true;
  let healedCount = endClips(
    sim,
    (clip) => isFault(clip) && (healsAll || clip.node === node || clip.target === target),
  );
  for (const one of sim.world.nodes) {
    if (!healsAll && one.index !== node) continue;
    if (one.present && !one.up && one.crashes === 0) {
      restartNode(sim, one);
      healedCount++;
    }
  }
  return healedCount > 0 ? null : 'There is nothing to heal.';
}

function endClips(sim: Simulation, matches: (clip: OpenClip) => boolean): number {
  const ending = sim.world.clips.filter(matches);
  for (const clip of ending) endClip(sim, clip);
  return ending.length;
}

/** Undoes exactly the change that a clip has made. */
function endClip(sim: Simulation, clip: OpenClip): void {
  const { world } = sim;
  world.clips = world.clips.filter((open) => open !== clip);
  for (const link of world.links) {
    if (link.rules.some((rule) => rule.clip === clip.id)) {
      link.rules = link.rules.filter((rule) => rule.clip !== clip.id);
    }
  }
  if (clip.action === 'set') {
    const members = sim.model.groups.get(parseParamTarget(clip.target)?.node ?? '') ?? [];
    for (const index of members) refreshParam(sim, world.nodes[index], clip.param);
  }
  if (clip.action === 'set' || clip.action === 'partition' || isLinkFault(clip.action)) return;
  const node = world.nodes[clip.node];
  sim.touched[clip.node]++;
  if (takesDown(clip.action)) {
    node.crashes--;
    if (clip.action === 'kill') node.kills--;
    if (node.died === '') restartNode(sim, node);
  } else if (clip.action === 'pause') resumeNode(sim, node);
  else if (clip.action === 'skew') skewClock(sim, node, -Number(clip.value));
  else if (clip.action !== 'isolate') applyCombinedClips(sim, node, clip.action);
}
