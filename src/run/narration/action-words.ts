/** Describes the user's actions, such as injecting or healing a fault, for the narration. */
import {
  actionSpec,
  isFaultName,
  isLinkFault,
  parseLinkTarget,
  parseMessageTarget,
  parseParamTarget,
  takesDown,
  type Input,
} from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';
import { ratioText } from '../../scenario/text/wording';
import type { AnyNodeKind } from '../../kernel/node/contract';
import { displayOf } from '../../nodes/display/index';
import { MAX_LISTED, type DrawnInput } from './as-drawn';
import type { RejectedAction, UserAction } from './user-action';
import { fillTemplate, node, nodes as nodeList, say } from '../shared/narration-parts';
import { SENTENCES, templateText, type Template } from '../shared/action-sentences';
import { numberWord } from '../shared/quantities';
import type { NarrationPart } from './narration';

/** The first sentence of the narration, without its full stop: the action, or its end if it has been healed. */
export function describeLatestAction(
  model: Model,
  { input, healedUs, alsoHealed, alsoOpen }: UserAction,
): NarrationPart[] {
  if (healedUs === null) return describeInput(model, input);
  return alsoHealed.length > 0 && alsoOpen.length === 0 ? say`All faults are healed` : describeHealing(input);
}

/** Describes the action itself, even if it has been healed since. */
export function describeInput(model: Model, input: DrawnInput): NarrationPart[] {
  if (input.switchesTo !== undefined) return say`Switched to “${input.switchesTo}”`;
  if (input.sideNames) return describePartition(input.sideNames);
  if (input.action === 'set') return describeSetting(model, input);
  if (input.action === 'do') return describeCustomAction(model, input);
  return fill(SENTENCES[input.action].began, input);
}

function describePartition([smaller, larger]: readonly (readonly string[])[]): NarrationPart[] {
  return say`A partition cut ${describeSide(smaller)} off from ${larger.length > MAX_LISTED ? 'the rest' : nodeList(larger)}`;
}

function describeSide(ids: readonly string[]): NarrationPart[] {
  if (ids.length <= MAX_LISTED) return nodeList(ids);
  return say`${node(ids[0])}, ${node(ids[1])} and ${ids.length - 2} more`;
}

function fill(template: Template, input: Input): NarrationPart[] {
  const texts = templateText(template, input).split('@');
  return say(texts, ...texts.slice(1).map(() => describeTarget(input)));
}

export function describeTarget({ action, target, isHidden }: DrawnInput): NarrationPart[] {
  if (action === 'spike') return isHidden ? [] : say` from ${node(target)}`;
  const message = parseMessageTarget(target);
  if (message) return say`A message from ${node(message.from)} to ${node(message.to)}`;
  const link = parseLinkTarget(target);
  return link ? describeDirection(link) : say`${action === 'traffic' ? target : node(target)}`;
}

/** What a count begins with: `the crash`; or beside another crash, `the crash of s1` or `the latest crash`. */
export function actionNoun({ input, healedUs, alsoOpen }: UserAction, isShort: boolean): NarrationPart[] {
  const { action, target } = input;
  if (!isFaultName(action)) return action === 'do' ? say`your action` : say`your change`;
  const noun =
    healedUs !== null && takesDown(action) ? 'the outage' : templateText(SENTENCES[action].noun, input);
  if (!alsoOpen.some((other) => other.action === action)) return say`${noun}`;
  const hasName = actionSpec(action).target === 'node' && !isShort;
  return hasName ? say`${noun} of ${node(target)}` : say`${noun.replace('the', 'the latest')}`;
}

/** The title of a knob and its value, as its control shows them. */
function describeSetting(model: Model, { target, args }: Input): NarrationPart[] {
  const knob = parseParamTarget(target);
  const index = knob && model.groups.get(knob.node)?.[0];
  if (!knob || index === undefined || index === null) return say`${target} is ${String(args[0])} now`;
  const { kind } = model.nodes[index];
  const spec = Object.hasOwn(kind.params, knob.param) ? kind.params[knob.param] : undefined;
  const who = model.nodeIndex.has(knob.node) ? node(knob.node) : { text: knob.node };
  if (!spec) return say`${knob.param} of ${who} is ${String(args[0])} now`;
  const ratio = ratioText(knob.param, args[0]);
  if (ratio && knob.param === 'writeRatio') return say`Now ${ratio} of the requests from ${who} are writes`;
  if (ratio) return say`“${spec.title}” of ${who} is ${ratio} now`;
  const option = spec.type === 'choice' ? spec.options.find(({ value }) => value === args[0]) : undefined;
  if (option) return say`“${spec.title}” of ${who} is now “${option.title}”`;
  const value = typeof args[0] === 'boolean' ? (args[0] ? 'on' : 'off') : String(args[0]);
  // A plural unit such as *points* does not fit after 1.
  const hasUnit = spec.type === 'number' && spec.unit !== '' && (args[0] !== 1 || !/\w{3}s$/.test(spec.unit));
  const unit = hasUnit ? ` ${spec.unit}` : '';
  return say`“${spec.title}” of ${who} is ${value}${unit} now`;
}

function kindOf({ nodes }: Model, { target }: Input): AnyNodeKind | undefined {
  return nodes.find(({ id }) => id === target)?.kind;
}

function customActionOf(model: Model, input: Input): NonNullable<AnyNodeKind['actions']>[string] | undefined {
  const { actions = {} } = kindOf(model, input) ?? {};
  const name = String(input.args[0]);
  return input.action === 'do' && Object.hasOwn(actions, name) ? actions[name] : undefined;
}

/** The title of an action with its object and its node: `“Remove s1 from the cluster” on s2`. */
export function nameAction(model: Model, input: Input): NarrationPart[] {
  const { action, target, args } = input;
  const custom = customActionOf(model, input);
  const arg = String(args[1] ?? '');
  const title =
    (arg === '' ? undefined : custom?.titleFor?.(arg)) ?? custom?.title ?? actionSpec(action).title;
  return say`“${title}”${kindOf(model, input) ? say` on ${node(target)}` : ''}`;
}

/** Describes a kind's custom action with the kind's own template, or else with the title of its button. */
function describeCustomAction(model: Model, input: Input): NarrationPart[] {
  const done = customActionOf(model, input)?.done;
  return done === undefined
    ? say`You ran ${nameAction(model, input)}`
    : fillTemplate(done, { me: input.target });
}

/** Says that an action had no effect, and why. */
export function describeRejection(model: Model, { input, reason }: RejectedAction): NarrationPart[] {
  const { target } = input;
  const [kind, custom] = [kindOf(model, input), customActionOf(model, input)];
  const clause = reason.replace(/\.$/, '').replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
  // The reason has the node's id, which may not be its name in the diagram.
  const why = kind && clause.startsWith(`${target} `) ? `it${clause.slice(target.length)}` : clause;
  const canDelegate =
    custom?.namesOthers && kind && displayOf(kind).narration?.leads && /is (down|paused)$/.test(why);
  const hint = canDelegate ? '. The leader can do this for it' : '';
  return say`${nameAction(model, input)} was rejected: ${why}${hint}`;
}

/** Says which other faults are still active, since they may contribute to the impact. */
export function describeOpenFaults(open: readonly Input[]): NarrationPart[] {
  const [first, ...rest] = mergeDirections(open).map(describeOpenFault);
  if (rest.length === 0) return first;
  return rest.length === 1
    ? say`${first}, and ${rest[0]}`
    : say`${first}, and ${numberWord(rest.length)} more faults are active`;
}

/** The same fault in both directions of a link is one fault to the reader. */
function mergeDirections(open: readonly Input[]): Input[] {
  const merged = new Map<string, Input>();
  for (const input of open) {
    const ends = parseLinkTarget(input.target);
    const key = [input.action, ...(ends ? [ends.from, ends.to].sort() : [input.target, input.id])].join();
    const other = merged.get(key);
    const isTwoWay = ends && other && other.target !== input.target;
    merged.set(key, isTwoWay ? { ...input, target: `${ends.from}<->${ends.to}` } : input);
  }
  return [...merged.values()];
}

function describeDirection({ from, to, both }: { from: string; to: string; both: boolean }): NarrationPart[] {
  return both ? say`between ${node(from)} and ${node(to)}` : say`from ${node(from)} to ${node(to)}`;
}

function describeOpenFault(input: DrawnInput): NarrationPart[] {
  const side = input.sideNames?.at(0);
  if (side) return say`${describeSide(side)} ${side.length > 1 ? 'are' : 'is'} still cut off`;
  return isFaultName(input.action) ? fill(SENTENCES[input.action].active, input) : [];
}

export function describeHealing(input: Input): NarrationPart[] {
  const { action, target } = input;
  if (action === 'set')
    return say`The temporary change to ${parseParamTarget(target)?.node ?? target} has ended`;
  if (isFaultName(action) && !isLinkFault(action)) return fill(SENTENCES[action].ended, input);
  const ends = parseLinkTarget(target);
  return ends ? say`${node(ends.from)} and ${node(ends.to)} reach each other as before` : say`It is over`;
}
