/**
 * The label of an input wherever people see it: on the timeline, in charts, in the log and in notices. A label is plain
 * words, such as `Crash s1` or `Circuit breaker on`. The syntax that users type is in `words.ts`.
 */
import {
  actionSpec,
  parseLinkTarget,
  parseMessageTarget,
  parseParamTarget,
  parseSides,
  type ActionName,
  type FaultName,
  type Input,
  type LinkFault,
} from '../../kernel/shared/input';
import { isSentRequest, parseSentRequest, type SentRequest } from '../../kernel/shared/sent-request';
import type { Model } from '../../kernel/model';
import type { ParamSpec, ParamValue } from '../../kernel/shared/params';
import { formatDuration } from '../../kernel/shared/time';
import type { LabKnob } from '../lab/types';
import { linkSpecOf } from '../model/link-settings';
import type { KindParams } from '../model/start-value';
import { capitalize, ratioText, spell, valueText } from './wording';

type LabelledInput = Pick<Input, 'action' | 'target' | 'args'>;

interface NamedNode {
  id: string;
  group: string;
  kind: string;
  /** The title of its kind. */
  title: string;
  isSource: boolean;
  present: boolean;
  actions: readonly { name: string; title: string }[];
}

/** What is known about a run's names. With less of it, a label falls back on ids. */
export interface Naming {
  nodes: readonly NamedNode[];
  params: KindParams;
  /** The lab's settings, which may have titles of their own. */
  knobs?: readonly LabKnob[];
  /** The lab's names for its first keys. */
  keys?: readonly string[];
  /** The nodes and groups that have a card; all when it is null or missing. */
  shown?: readonly string[] | null;
  /** The one label of inputs that were made together, such as the settings of a variant. */
  sharedLabel?: (input: Input) => string | undefined;
}

const NO_NAMES: Naming = { nodes: [], params: {} };
/** More nodes than this are counted, not listed. */
const MAX_LISTED = 2;

export function namingOfModel({ nodes }: Model): Naming {
  return {
    nodes: nodes.map(({ id, group, present, kind: { kind, title, isSource = false, actions = {} } }) => ({
      ...{ id, group, kind, title, isSource, present },
      actions: Object.entries(actions).map(([name, action]) => ({ name, title: action.title })),
    })),
    params: Object.fromEntries(nodes.map(({ kind }) => [kind.kind, kind.params])),
  };
}

function nodesCalled({ nodes }: Naming, name: string): NamedNode[] {
  return nodes.filter(({ id, group }) => id === name || group === name);
}

export function hasCard(naming: Naming, name: string): boolean {
  const { shown } = naming;
  return (
    !shown || nodesCalled(naming, name).some(({ id, group }) => shown.includes(id) || shown.includes(group))
  );
}

/**
 * A node or group by the name on its card, or else by what it is. One of several servers of a kind keeps its id,
 * because a view or another card draws it under that name, and nothing else tells it from its peers.
 */
export function drawnName(naming: Naming, name: string): string {
  const [node] = nodesCalled(naming, name);
  if (hasCard(naming, name) || nodesCalled(naming, name).length === 0) return name;
  if (node.isSource) {
    if (node.group !== name) return 'a client';
    const others = naming.nodes.filter(({ group, isSource }) => isSource && group !== name);
    if (others.length === 0) return 'the clients';
    return others.some(({ id }) => hasCard(naming, id)) ? 'other clients' : 'some clients';
  }
  const hasPeers = naming.nodes.some(({ id, kind }) => kind === node.kind && id !== node.id);
  return hasPeers ? name : `the ${node.title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}`;
}

/** The group that consists of exactly these nodes, apart from its spares. */
function wholeGroup({ nodes }: Naming, ids: readonly string[]): string | undefined {
  const group = nodes.find(({ id }) => id === ids[0])?.group;
  const members = nodes.filter((node) => node.group === group && (node.present || ids.includes(node.id)));
  const isWhole = members.length === ids.length && members.every(({ id }) => ids.includes(id));
  return isWhole && ids.length > 1 ? group : undefined;
}

function nodeList(naming: Naming, ids: readonly string[]): string {
  const names = new Set(ids.map((id) => drawnName(naming, id)));
  return names.size < ids.length || ids.length > MAX_LISTED
    ? `${ids.length} nodes`
    : [...names].join(' and ');
}

function linkName(naming: Naming, ends: { from: string; to: string; both?: boolean }): string {
  return `${drawnName(naming, ends.from)} ${ends.both ? '↔' : '→'} ${drawnName(naming, ends.to)}`;
}

/** The nodes or links that one action hits. */
function targetList(naming: Naming, targets: readonly string[]): string {
  const links = targets.flatMap((target) => parseLinkTarget(target) ?? []);
  if (links.length === 0) return nodeList(naming, targets);
  return links.length > 1 ? `${links.length} links` : linkName(naming, links[0]);
}

/** The argument of a fault with its unit: `×5`, `200 ms`, `20 %`; empty when it has none. */
function amountOf({ action, args: [value] }: Omit<LabelledInput, 'target'>): string {
  const unit = actionSpec(action).arg?.unit;
  if (typeof value !== 'number') return '';
  const rounded = (number: number): number => Number(number.toPrecision(4));
  if (unit === 'factor') return `×${rounded(value)}`;
  if (unit === 'ratio') return `${rounded(100 * value)} %`;
  if (unit === 'bytes') return value < 1e6 ? `${rounded(value / 1e3)} kB` : `${rounded(value / 1e6)} MB`;
  return `${action === 'skew' && value >= 0 ? '+' : ''}${formatDuration(value)}`;
}

/** A fault without its target, for the card of the node that it hits: `slow ×5`. */
export function faultTag(input: Omit<LabelledInput, 'target'>): string {
  if (input.action === 'spike' && input.args[0] === 0) return 'no traffic';
  return `${input.action} ${amountOf(input)}`.trim();
}

export function settingSpecOf(naming: Naming, target: string): ParamSpec | undefined {
  const { node = '', param = '' } = parseParamTarget(target) ?? {};
  const specs = naming.params[nodesCalled(naming, node).at(0)?.kind ?? ''] ?? {};
  return Object.hasOwn(specs, param) ? specs[param] : linkSpecOf(target);
}

/** The title and value of a setting as its control shows them. The node is named where others have the setting too. */
function settingLabel(naming: Naming, { target, args: [value] }: LabelledInput): string {
  const { node: name, param } = parseParamTarget(target) ?? { node: '', param: target };
  const titleOf = (knob: LabKnob): string | undefined =>
    knob.title ?? settingSpecOf(naming, knob.target)?.title;
  const [spec, knob] = [settingSpecOf(naming, target), naming.knobs?.find((one) => one.target === target)];
  const title = titleOf(knob ?? { target }) ?? capitalize(spell(param));
  const isShared = knob
    ? naming.knobs?.some((other) => other !== knob && titleOf(other) === title)
    : !spec ||
      naming.nodes.some(
        ({ id, group }) => id !== name && group !== name && settingSpecOf(naming, `${id}.${param}`),
      );
  const text = spec ? (ratioText(param, value) ?? valueText(spec, value)) : plainValue(value);
  const owner = isShared && hasCard(naming, name) ? ` (${name})` : '';
  return `${title}${typeof value === 'string' ? ':' : ''} ${text || 'none'}${owner}`;
}

function plainValue(value: ParamValue): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return spell(String(value));
}

/** A kind's own action by the title of its button. The node is named where others offer the action too. */
function customLabel(naming: Naming, { args: [name, ...details] }: LabelledInput, ids: string[]): string {
  const offerOf = ({ actions }: NamedNode) => actions.find((action) => action.name === name);
  const title = nodesCalled(naming, ids[0]).map(offerOf).at(0)?.title ?? capitalize(spell(String(name)));
  // A longer argument is a whole query or message.
  const words = details.map(String).filter((detail) => /^[\w-]{1,12}$/.test(detail));
  const isNamed = naming.nodes.filter(offerOf).length !== 1 && ids.every((id) => hasCard(naming, id));
  return `${title}${words.length > 0 ? `: ${words.join(' ')}` : ''}${isNamed ? ` (${nodeList(naming, ids)})` : ''}`;
}

/** Any other operation is a noun already. */
const OPERATION_NOUNS = new Map([
  ['cas', 'compare-and-set'],
  ['pay', 'payment'],
  ['repeat', 'duplicate payment'],
  ['browse', 'page request'],
]);

/** A request that the user has sent, without its client and server: `a read of shoes`. */
export function describeSentRequest({ operation, key }: SentRequest, keys: Naming['keys']): string {
  const what = `a ${operation === undefined ? 'request' : (OPERATION_NOUNS.get(operation) ?? operation)}`;
  return key === undefined ? what : `${what} ${operation ? 'of' : 'for'} ${keys?.[key] ?? `key ${key}`}`;
}

function requestLabel(naming: Naming, { target, args }: LabelledInput): string {
  const sent = parseSentRequest(String(args[1] ?? '')) ?? {};
  const clients = naming.nodes.filter(
    ({ id, isSource, present }) => isSource && present && hasCard(naming, id),
  );
  const from = clients.length > 1 && hasCard(naming, target) ? ` from ${target}` : '';
  return `Send ${describeSentRequest(sent, naming.keys)}${sent.server ? ` to ${sent.server}` : from}`;
}

/** The clients are named only where the diagram shows others beside them. */
function spikeLabel(naming: Naming, input: LabelledInput, targets: string[]): string {
  const others = naming.nodes.filter(
    ({ id, group, isSource, present }) =>
      isSource && present && hasCard(naming, id) && !targets.includes(id) && !targets.includes(group),
  );
  const isNamed = others.length > 0 && targets.every((target) => hasCard(naming, target));
  const from = isNamed ? ` from ${wholeGroup(naming, targets) ?? nodeList(naming, targets)}` : '';
  const factor = Number(input.args[0]);
  if (factor <= 1) return factor === 0 ? `No traffic${from}` : `Traffic ${amountOf(input)}${from}`;
  return `Spike ${amountOf(input)}${from}`;
}

/** Whether a node is absent or has no card. Several servers of a kind without any card may be drawn by a view. */
function isOmitted(naming: Naming, id: string): boolean {
  const node = naming.nodes.find((one) => one.id === id);
  if (!node) return false;
  if (!node.present) return true;
  if (hasCard(naming, id)) return false;
  const peers = naming.nodes.filter((one) => one.kind === node.kind && one !== node);
  return peers.length === 0 || peers.some((one) => hasCard(naming, one.id));
}

/** A side of a partition is never only counted: its first nodes are named. */
function sideName(naming: Naming, ids: readonly string[]): string {
  const names = [...new Set(ids.map((id) => drawnName(naming, id)))];
  if (names.length <= MAX_LISTED) return names.join(' and ');
  const others = names.slice(MAX_LISTED);
  return `${names.slice(0, MAX_LISTED).join(', ')} and ${others.length > 1 ? `${others.length} more` : others[0]}`;
}

function partitionLabel(naming: Naming, sides: readonly string[][]): string {
  const named = sides.map((side) => {
    const drawn = side.filter((id) => !isOmitted(naming, id));
    return drawn.length > 0 ? drawn : side;
  });
  const [smaller, larger] = named.toSorted((a, b) => a.length - b.length);
  const rest =
    larger.length > MAX_LISTED &&
    naming.nodes.every(({ id }) => isOmitted(naming, id) || sides.some((side) => side.includes(id)));
  return `Partition ${sideName(naming, smaller)} from ${rest ? 'the rest' : sideName(naming, larger)}`;
}

/** `@` is the target and `#` the amount. The actions that are left out have functions of their own. */
const TEMPLATES: Record<Exclude<ActionName, 'set' | 'do' | 'traffic' | 'spike'>, string> = {
  crash: 'Crash @',
  kill: 'Kill @',
  restart: 'Restart @',
  pause: 'Pause @',
  resume: 'Resume @',
  isolate: 'Isolate @',
  cut: 'Cut @',
  restore: 'Restore @',
  partition: 'Partition @',
  heal: 'Heal @',
  join: 'Join @',
  leave: 'Leave @',
  add: 'Add @',
  remove: 'Remove @',
  slow: 'Slow @ #',
  skew: 'Clock skew # on @',
  drift: 'Clock drift # on @',
  memory: 'Limit @ to #',
  latency: 'Delay @ by #',
  loss: 'Lose # on @',
  duplicate: 'Duplicate # on @',
  reorder: 'Reorder # on @',
  drop: 'Drop a message @',
  delay: 'Delay a message @ by #',
  deliver: 'Deliver a message @ now',
  copy: 'Duplicate a message @',
};

/** A fault's noun in a sketch, its button where a lab suggests it, and its item in the menu of a link. */
export const FAULT_LABELS: Record<FaultName, { noun: string; button: string }> &
  Record<LinkFault, { menu: string }> = {
  crash: { noun: 'crashed', button: 'Crash @' },
  kill: { noun: 'killed', button: 'Kill @' },
  pause: { noun: 'paused', button: 'Pause @' },
  slow: { noun: 'slowed', button: 'Slow @ #' },
  skew: { noun: 'clock skew', button: 'Skew @' },
  drift: { noun: 'clock drift', button: 'Drift @' },
  memory: { noun: 'memory limit', button: 'Memory @' },
  isolate: { noun: 'isolated', button: 'Isolate @' },
  cut: { noun: 'link cut', button: 'Cut @', menu: 'Cut' },
  latency: { noun: 'added delay', button: 'Delay messages', menu: 'Slow' },
  loss: { noun: 'message loss', button: 'Drop some messages', menu: 'Packet loss' },
  duplicate: { noun: 'duplicated messages', button: 'Duplicate messages', menu: 'Duplicate' },
  reorder: { noun: 'reordered messages', button: 'Reorder messages', menu: 'Reorder' },
  partition: { noun: 'partition', button: 'Partition the network' },
  spike: { noun: 'spike', button: 'Spike #' },
};

export function fillLabel(template: string, input: LabelledInput): string {
  return template.replace(/[@#]/g, (sign) => (sign === '@' ? input.target : amountOf(input)));
}

/** @param targets the targets of all inputs that the label stands for, when one action has hit several */
export function inputLabel(input: LabelledInput, naming = NO_NAMES, targets = [input.target]): string {
  const { action, target } = input;
  const [sides, message] = [parseSides(target), parseMessageTarget(target)];
  if (action === 'set') return settingLabel(naming, input);
  if (isSentRequest(input)) return requestLabel(naming, input);
  if (action === 'do') return customLabel(naming, input, targets);
  if (action === 'traffic') return `Traffic ${target}`;
  if (action === 'spike') return spikeLabel(naming, input, targets);
  if (action === 'heal' && (target === '' || target === '*')) return 'Heal everything';
  if (sides) return action === 'heal' ? 'Heal the partition' : partitionLabel(naming, sides);
  const where = message ? linkName(naming, message) : targetList(naming, targets);
  return fillLabel(TEMPLATES[action], { ...input, target: where });
}
