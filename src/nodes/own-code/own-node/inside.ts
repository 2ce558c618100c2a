/** The opened card of an own node: what `node.show` gives, or else its disk, its last answer and what it does. */
import { diskOf, forEachInFlight, stateOf, type Message } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Piece, Wire } from '../../serving/insides/instruments';
import type { Chip, Values } from '../../serving/insides/values';
import { itemsOf, OWN_CLIENTS } from '../own-clients/state';
import { brief, isNested, jsonOf, labelOf, oneLine, parsed } from '../words';
import { bodyOf } from '../workloads/answers';
import { diskFields, shownFields, type Field } from './look';
import { OWN_NODE } from './state';

const MOST = { fields: 12, chips: 40, letters: 6 };

/** The last value that a client has got from it. */
function lastAnswer({ node, world }: Watched): Field[] {
  const log = world.nodes.map((one) => diskOf(one, OWN_CLIENTS)).find(Boolean)?.ops;
  const op =
    log && itemsOf(log).findLast((one) => one.node === node.id && one.end === 'ok' && one.got.some(Boolean));
  return op ? [['last answer', parsed(op.got.join(', '))]] : [];
}

function fieldsOf(seen: Watched): Field[] {
  const { node } = seen;
  const state = stateOf(node, OWN_NODE);
  const shown = state ? shownFields(state) : [];
  if (shown.length > 0) return shown;
  const disk = diskFields(node).map(([key, value]): Field => [`disk ${key}`, value]);
  if (!state) return disk.length > 0 ? disk : [['disk', 'empty']];
  const printed = state.durable.printed.slice(-1).map(({ text }): Field => ['printed', text]);
  return [...disk, ...lastAnswer(seen), ['events', state.handled], ['sent', state.durable.sent], ...printed];
}

/** Its last items, or those around the value that is sought. A gap stands where that would be in a rising order. */
function listOf(name: string, value: object, sought: unknown, isLacking: boolean): Values['lists'][number] {
  const items: Field[] = Object.entries(value);
  const isList = Array.isArray(value);
  const count = items.length;
  let at = items.findIndex(([, one]) => one === sought);
  const hasGap = isLacking && at < 0;
  if (hasGap) {
    at = items.filter(([, one]) => Number(one) < Number(sought)).length;
    items.splice(at, 0, ['', sought]);
  }
  const before = Math.max(0, Math.min(items.length - MOST.chips, at < 0 ? Infinity : at - MOST.chips / 2));
  const chips = items.slice(before, before + MOST.chips).map(([key, one], i): Chip => ({
    text: isList ? brief(one, 20) : `${oneLine(key, 8)}: ${brief(one, 12)}`,
    ...(before + i === at && { is: hasGap ? 'missing' : 'sought' }),
  }));
  return { name, count, before, chips };
}

function values(seen: Watched): Values {
  const { finding, node, world } = seen;
  const all = fieldsOf(seen);
  const some = all.slice(0, MOST.fields).map(([name, value]): Field => [oneLine(name, 16), value]);
  const sought = finding?.value ? (parsed(finding.value) ?? undefined) : undefined;
  const isLacking = finding?.lack?.node === node.id && world.events >= finding.lack.sinceEvent;
  const numbers = some.find(
    ([, one]) => Array.isArray(one) && one.every((it) => typeof it === 'number'),
  )?.[1];
  return {
    is: 'values',
    fields: some.flatMap(([name, value]) => (isNested(value) ? [] : { name, text: brief(value, 60) })),
    lists: some.flatMap(([name, value]) =>
      isNested(value) ? listOf(name, value, sought, isLacking && value === numbers) : [],
    ),
    more: all.length - some.length,
  };
}

function wireOf(message: Message, isLost: boolean): Wire {
  const { from, to, number } = message;
  const body = bodyOf(jsonOf(message));
  const look: Piece['look'] = isLost ? 'wrong' : 'in_reply_to' in body ? 'answers' : 'asks';
  return {
    from,
    to,
    isOnIt: true,
    pieces: [{ id: number, text: labelOf(body, 18) + (isLost ? ' lost' : ''), look }],
  };
}

/** The newest messages in flight. At a failure, those of the event that has caused it. */
function wires(_sampled: readonly Wire[], { world, finding }: Watched): Wire[] {
  const { event, messages = [] } = finding ?? {};
  const isThere = world.events === event && messages.length > 0;
  const shown = messages
    .filter(({ ended }) => isThere || ended === world.events)
    .map(({ message, isLost }) => wireOf(message, isLost));
  const flying: Message[] = [];
  if (!isThere) forEachInFlight({ world }, (message) => jsonOf(message) && flying.push(message));
  flying.sort((a, b) => b.sentAtUs - a.sentAtUs || a.link - b.link || b.number - a.number);
  return [...shown, ...flying.slice(0, MOST.letters).map((one) => wireOf(one, false))].slice(0, MOST.letters);
}

export const inside = defineInside({
  kind: OWN_NODE,
  head: ({ state: { role, bug }, node, world, finding }) => {
    const named = finding && world.events >= finding.event ? finding.nodes : [];
    const says = bug ? 'stopped' : (named.find(({ id }) => id === node.id)?.says ?? '');
    const isFirst = bug !== null || named.at(0)?.id === node.id;
    return { chip: oneLine(role, 12), said: { value: '', says, stress: isFirst ? 'hurts' : 'calm' } };
  },
  lasting: { values },
  wires,
});
