/** All actions of a user on the nodes, links and messages of a lab, each without other faults. */
import { isLong } from '../../kernel/testing/effort';
import type { AnyNodeKind } from '../../kernel/node/contract';
import { defaultParams } from '../../kernel/shared/params';
import { nodeKinds } from '../../nodes/index';
import type { Lab } from '../../scenario/lab/types';
import type { ScenarioNode } from '../../scenario/system/types';

/** The time of the action, and the time at which all faults are healed. */
export const ACTION_SEC = 3;
export const HEALED_SEC = 8;
/** The times of the checks after that. At one of them the lab must have worked well for five seconds. */
export const WELL_SECS = [13, 15, 20, 28];

/** A resource that a node may use, or links that may carry messages: `lb->s1`. */
export type Usage =
  | { node: string; what: 'memory' | 'timers' }
  | { ways: readonly string[]; untilSec?: number };

/** An action of a user. */
export interface UserAction {
  name: string;
  /** The inputs in the words of the command line. All are at or after `ACTION_SEC` and before `HEALED_SEC`. */
  inputs: readonly string[];
  /**
   * The lab recovers after `heal`. Switches, drains and removals by hand are not faults, so `heal` does not undo
   * them.
   */
  heals: boolean;
  /** The resource or links that the action affects. The action has no visible effect while they are not used. */
  showsOn?: Usage;
  /**
   * A node whose state alone may show the effect. For example, a node stores the time that it reads from its clock
   * before it uses it.
   */
  marks?: string;
}

/** A fault that lasts until `heal`, or that does not last. There is one second between steps. */
function fault(...steps: readonly string[]): UserAction {
  const inputs = steps.map((words, index) => `${ACTION_SEC + index}s ${words}`);
  return { name: steps.join(', then '), inputs, heals: true };
}

function byHand(...steps: readonly string[]): UserAction {
  return { ...fault(...steps), heals: false };
}

/** The number of links between the same two groups that get all faults. Other such links are only cut. */
const LIKE_LINKS = 2;

/** A group with more present members than this is a crowd. */
const CROWD = 10;

function membersOf(node: ScenarioNode, present: readonly ScenarioNode[]): ScenarioNode[] {
  return present.filter(({ group }) => group !== undefined && group === node.group);
}

function crowdOf(node: ScenarioNode, present: readonly ScenarioNode[]): ScenarioNode[] {
  const members = membersOf(node, present);
  return members.length > CROWD ? members : [];
}

/**
 * All actions on the nodes and links that are present at the start. Except in the long tests, the first and the last
 * member stand for a group, and for the links of a crowd too.
 */
export function userActionsOf({ scenario }: Lab, sparing = SPARING): UserAction[] {
  const present = scenario.nodes.filter((node) => node.present !== false);
  const nodes = present.filter((node) => isLong || !crowdOf(node, present).slice(1, -1).includes(node));
  const targets = nodes.filter((node) => isLong || !membersOf(node, present).slice(1, -1).includes(node));
  const ids = nodes.map(({ id }) => id);
  const links = scenario.links.filter(({ between }) => between.every((id) => ids.includes(id)));
  const groupOf = (id: string): string => nodes.find((node) => node.id === id)?.group ?? id;
  const likes = links.map(({ between }) => between.map(groupOf).sort().join(' '));
  // Cutting off a node whose links may all be idle shows only if one of them is used.
  const onUse = (action: UserAction): UserAction => {
    const id = /^(?:isolate|partition) ([^ ,]+)(?: \||$)/.exec(action.name)?.[1];
    if (!nodes.some((node) => node.id === id && sparing.has(node.kind))) return action;
    return { ...action, showsOn: { ways: ids.flatMap((other) => [`${id}->${other}`, `${other}->${id}`]) } };
  };
  return [
    ...targets.flatMap(nodeActions).map(onUse),
    ...links.flatMap(({ between: [a, b], oneWay }, index) => {
      const spares = nodes.some((node) => [a, b].includes(node.id) && sparing.has(node.kind));
      const isInCrowd = nodes.some(
        (node) => node.id === a && crowdOf(node, present).some(({ id }) => id === b),
      );
      const actions = linkActions(a, b, oneWay === true, spares || isInCrowd, isInCrowd);
      const before = likes.slice(0, index).filter((like) => like === likes[index]).length;
      return before < LIKE_LINKS ? actions : actions.slice(0, 1);
    }),
    ...sidesOf(
      present.map(({ id }) => id),
      ids,
    ).map((sides) => onUse(fault(`partition ${sides}`))),
    ...membershipActions(scenario.nodes),
  ];
}

function kindOf(node: ScenarioNode): AnyNodeKind {
  const kind = nodeKinds.get(node.kind);
  if (!kind) throw new Error(`The node ${node.id} is of kind ${node.kind}, which does not exist.`);
  return kind;
}

function nodeActions(node: ScenarioNode): UserAction[] {
  const { id } = node;
  return [
    fault(`crash ${id}`),
    fault(`kill ${id}`),
    fault(`pause ${id}`),
    fault(`isolate ${id}`),
    fault(`slow ${id} 5`),
    { ...fault(`skew ${id} +500ms`), marks: id },
    { ...fault(`drift ${id} 1.1`), showsOn: { node: id, what: 'timers' } },
    { ...fault(`memory ${id} 0`), showsOn: { node: id, what: 'memory' } },
    fault(`restart ${id}`),
    fault(`resume ${id}`),
    fault(`crash ${id}`, `restart ${id}`),
    fault(`pause ${id}`, `resume ${id}`),
    ...(kindOf(node).isSource ? [fault(`spike ${id} 10x 5s`), fault(`spike ${id} 0x 5s`)] : []),
    ...kindActions(node),
  ];
}

/** The actions of the node's kind: each alone, and all one after the other. */
function kindActions(node: ScenarioNode): UserAction[] {
  const { actions = {}, params } = kindOf(node);
  const values = { ...defaultParams(params), ...node.params };
  const offered = Object.entries(actions).filter(([, action]) => action.offered?.(values) ?? true);
  const words = offered.map(([name]) => `do ${node.id} ${name}`);
  return [...words.map((one) => byHand(one)), ...(words.length > 1 ? [byHand(...words)] : [])];
}

/** Kinds with links that may carry no messages while there is no fault. */
export const SPARING: ReadonlySet<string> = new Set([
  // These nodes only talk to the leader that they elected.
  'raft-server',
  'zab-server',
  'paxos-server',
  'replica',
  // These nodes use some links only when other nodes fail.
  'cache-level',
  // A job calls its servers only while it runs.
  'batch-job',
  // Leaves talk to each other only for tied requests, participants only about a transaction in doubt.
  'leaf',
  'commit-participant',
  // Participants of a saga talk to each other only without a broker.
  'saga-participant',
  // A relay publishes the events, not the service itself.
  'publishing-service',
  // Some brokers lead none of the consumer's topic partitions.
  'log-consumer',
  // Only the leader has work.
  'lease-candidate',
  'scheduler',
]);

/**
 * All faults for a link. Each must have a visible effect. A link that may be idle must first carry a message.
 * @param isQuiet the link carries so few messages that faults of chance must hit all of them to show
 */
function linkActions(
  a: string,
  b: string,
  oneWay: boolean,
  mayBeIdle: boolean,
  isQuiet: boolean,
): UserAction[] {
  const whole = oneWay ? `${a}->${b}` : `${a}<->${b}`;
  const ways = oneWay ? [whole] : [`${a}->${b}`, `${b}->${a}`];
  const share = (percent: number): string => `${isQuiet ? 100 : percent}%`;
  const onUse = (action: UserAction, used = ways): UserAction =>
    mayBeIdle ? { ...action, showsOn: { ways: used } } : action;
  return [
    onUse(fault(`cut ${whole}`)),
    ...(oneWay ? [] : ways.map((way) => onUse(fault(`cut ${way}`), [way]))),
    ...[
      fault(`latency ${whole} 200ms`),
      fault(`loss ${whole} ${share(20)}`),
      fault(`duplicate ${whole} ${share(20)}`),
      fault(`reorder ${whole} ${share(30)}`),
      fault(`restore ${whole}`),
    ].map((action) => onUse(action)),
    withinASecond(onUse(fault(`cut ${whole}`, `restore ${whole}`))),
  ];
}

/** For a fault that ends after a second, only messages within that second count. */
function withinASecond(action: UserAction): UserAction {
  const { showsOn } = action;
  if (showsOn === undefined || !('ways' in showsOn)) return action;
  return { ...action, showsOn: { ...showsOn, untilSec: ACTION_SEC + 1 } };
}

/** Up to this number of nodes, every division into two sides is tested. */
const SPLIT_NODES = 6;

/**
 * Divisions of nodes into two sides: all of them for a few nodes. For more nodes, each tried node against the rest, and
 * two halves.
 */
function sidesOf(ids: readonly string[], tried: readonly string[]): string[] {
  const masks =
    ids.length <= SPLIT_NODES
      ? Array.from({ length: 2 ** (ids.length - 1) - 1 }, (_, i) => i + 1)
      : [...tried.map((id) => 2 ** ids.indexOf(id)), 2 ** Math.floor(ids.length / 2) - 1];
  return masks.map((mask) => {
    const side = (index: number): number => Math.floor(mask / 2 ** index) % 2;
    const left = ids.filter((_, index) => side(index) === 1);
    const right = ids.filter((_, index) => side(index) === 0);
    return `${left.join(',')} | ${right.join(',')}`;
  });
}

/** The first absent member of each group joins. The last present member leaves when there are several. */
function membershipActions(nodes: readonly ScenarioNode[]): UserAction[] {
  const groups = new Set(nodes.flatMap(({ group }) => (group === undefined ? [] : [group])));
  return [...groups].flatMap((group) => {
    const members = nodes.filter((node) => node.group === group);
    const absent = members.find(({ present }) => present === false);
    const present = members.filter(({ present: isThere }) => isThere !== false);
    const leaver = present.length > 1 ? present.at(-1) : undefined;
    return [
      ...(absent ? [byHand(`join ${absent.id}`)] : []),
      ...(leaver ? [byHand(`leave ${leaver.id}`)] : []),
    ];
  });
}

/** The actions on messages in flight just before `ACTION_SEC`, given by their names. */
export function messageActions(names: readonly string[]): UserAction[] {
  return names.flatMap((name) => [
    fault(`drop ${name}`),
    fault(`delay ${name} 200ms`),
    fault(`deliver ${name}`),
    fault(`copy ${name}`),
  ]);
}
