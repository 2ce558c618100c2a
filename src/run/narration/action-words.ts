/** Describes the user's actions, such as injecting or healing a fault, for the narration. */
import {
  actionSpec,
  parseLinkTarget,
  parseMessageTarget,
  parseParamTarget,
  type Input,
} from '../../kernel/shared/input';
import { formatDuration } from '../../kernel/shared/time';
import type { Model } from '../../kernel/model';
import { capitalize, ratioText } from '../../scenario/text/wording';
import type { AnyNodeKind } from '../../kernel/contract';
import type { RejectedAction, UserAction } from './user-action';
import { fillTemplate, node, say } from '../shared/narration-parts';
import { numberWord } from './quantities';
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
export function describeInput(model: Model, input: Input): NarrationPart[] {
  const { action, target, args } = input;
  const value = Number(args[0]);
  switch (action) {
    case 'crash':
      return say`${node(target)} crashed`;
    case 'kill':
      return say`${node(target)} was killed`;
    case 'pause':
      return say`${node(target)} paused`;
    case 'slow':
      return say`${node(target)} became ${value < 1 ? 'faster' : `${numberWord(value)} times slower`}`;
    case 'skew':
      return say`The clock of ${node(target)} is ${formatDuration(Math.abs(value))} ${value < 0 ? 'behind' : 'ahead'}`;
    case 'drift':
      return say`The clock of ${node(target)} runs at ${value} times its speed`;
    case 'memory':
      return say`The memory of ${node(target)} was limited`;
    case 'isolate':
      return say`${node(target)} was isolated`;
    case 'partition':
      return say`The network was partitioned`;
    case 'spike':
      if (value === 0) return say`${node(target)}: no more requests`;
      return say`${value < 1 ? 'Less' : `${capitalize(numberWord(value))} times the`} traffic from ${node(target)}`;
    case 'traffic':
      return say`Traffic was turned ${target}`;
    case 'set':
      return describeSetting(model, input);
    case 'do':
      return describeCustomAction(model, input);
    case 'join':
      return say`${node(target)} joined`;
    case 'add':
      return say`${node(target)} was added`;
    case 'remove':
      return say`${node(target)} was marked for removal`;
    case 'leave':
      return say`${node(target)} left`;
    default:
      return actionSpec(action)?.target === 'message'
        ? describeMessageFault(input)
        : describeLinkFault(input);
  }
}

/** The noun for the action, as in "this fault". */
export function actionNoun({ input }: UserAction): string {
  return (
    ({ set: 'setting', traffic: 'setting', do: 'action' } as Record<string, string | undefined>)[
      input.action
    ] ?? 'fault'
  );
}

function describeLinkFault({ action, target, args }: Input): NarrationPart[] {
  const ends = parseLinkTarget(target);
  if (!ends) return say`The link ${target} was changed`;
  const way = describeDirection(ends);
  const value = Number(args[0]);
  switch (action) {
    case 'cut':
      return say`The link ${way} was cut`;
    case 'latency':
      return say`Messages ${way} take ${formatDuration(value)} longer`;
    case 'loss':
      return value >= 1
        ? say`All messages ${way} are lost`
        : say`The link ${way} loses ${formatMessageShare(value)}`;
    case 'duplicate':
      return say`The link ${way} duplicates ${formatMessageShare(value)}`;
    default:
      return say`The link ${way} reorders ${formatMessageShare(value)}`;
  }
}

function formatMessageShare(share: number): string {
  if (share >= 1) return 'all messages';
  return Number.isInteger(1 / share)
    ? `one in ${numberWord(1 / share)} messages`
    : `${Number((100 * share).toPrecision(4))} % of its messages`;
}

const MESSAGE_WORDS: Readonly<Record<string, string>> = {
  drop: 'was dropped',
  delay: 'was delayed',
  deliver: 'was delivered at once',
  copy: 'was duplicated',
};

function describeMessageFault({ action, target }: Input): NarrationPart[] {
  const message = parseMessageTarget(target);
  if (!message) return say`A message ${MESSAGE_WORDS[action]}`;
  return say`A message from ${node(message.from)} to ${node(message.to)} ${MESSAGE_WORDS[action]}`;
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
    (arg === '' ? undefined : custom?.titleFor?.(arg)) ??
    custom?.title ??
    actionSpec(action)?.title ??
    action;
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
  const canDelegate = custom?.namesOthers && kind?.narration?.leads && /is (down|paused)$/.test(why);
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

const OPEN_LINK_WORDS: Readonly<Record<string, string>> = {
  cut: 'is still cut',
  latency: 'still has extra latency',
  loss: 'still loses messages',
  duplicate: 'still duplicates messages',
  reorder: 'still reorders messages',
};

function describeOpenFault({ action, target, args }: Input): NarrationPart[] {
  const ends = parseLinkTarget(target);
  if (ends) return say`the link ${describeDirection(ends)} ${OPEN_LINK_WORDS[action]}`;
  switch (action) {
    case 'pause':
      return say`${node(target)} is still paused`;
    case 'crash':
    case 'kill':
      return say`${node(target)} is still down`;
    case 'slow':
      return say`${node(target)} is still slow`;
    case 'isolate':
      return say`${node(target)} is still isolated`;
    case 'partition':
      return say`the network is still partitioned`;
    case 'spike':
      return say`the ${Number(args[0]) > 1 ? 'spike' : 'drop'} in traffic from ${node(target)} goes on`;
    default:
      return say`${node(target)} still has a fault`;
  }
}

export function describeHealing(input: Input): NarrationPart[] {
  const { action, target } = input;
  switch (action) {
    case 'crash':
    case 'kill':
      return say`${node(target)} restarted`;
    case 'pause':
      return say`${node(target)} resumed`;
    case 'slow':
      return say`${node(target)} is back to normal speed`;
    case 'skew':
    case 'drift':
      return say`The clock of ${node(target)} is right again`;
    case 'memory':
      return say`${node(target)} got its memory back`;
    case 'isolate':
      return say`${node(target)} is reachable again`;
    case 'partition':
      return say`The partition healed`;
    case 'spike':
      return say`The ${Number(input.args[0]) > 1 ? 'spike' : 'drop'} in traffic from ${node(target)} has ended`;
    case 'set':
      return say`The temporary change to ${parseParamTarget(target)?.node ?? target} has ended`;
    default: {
      const ends = parseLinkTarget(target);
      return ends ? say`${node(ends.from)} and ${node(ends.to)} reach each other as before` : say`It is over`;
    }
  }
}
