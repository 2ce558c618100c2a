/** The opened card of an own node, and the messages on its wires. */
import { forEachInFlight, type Message } from '../../../kernel/index';
import { defineInside, type Watched } from '../../serving/insides/contract';
import type { Piece, Wire } from '../../serving/insides/instruments';
import { brief, jsonOf, labelOf, oneLine } from '../words';
import { bodyOf } from '../workloads/answers';
import { OWN_NODE } from './state';
import { values } from './values';

const MOST = { messages: 6, letters: 18 };

/** A message shows all its fields, or only its type. */
function wireOf(message: Message, look?: Piece['look']): Wire {
  const { from, to, number: id } = message;
  const body = bodyOf(jsonOf(message));
  const label = labelOf(body, MOST.letters);
  const text = label.endsWith('…') ? brief(body.type, MOST.letters) : label;
  return {
    from,
    to,
    isOnIt: true,
    pieces: [{ id, text, look: look ?? ('in_reply_to' in body ? 'answers' : 'asks') }],
  };
}

/** At a failure and its cause: the messages that explain it, or else the one with which it shows. Null at other times. */
function explaining({ world: { events }, finding, recent }: Watched): Wire[] | null {
  if (!finding || finding.nodes.length === 0) return null;
  const { event, messages, nodes, notes } = finding;
  const decisive = messages.at(0);
  const now = (kind: string): Message[] =>
    recent()
      .flatMap((entry) => (entry.event === events && entry.kind === kind ? (entry.subject as Message) : []))
      .filter(jsonOf)
      .slice(0, MOST.messages);
  if (!decisive && events < event && notes.some((note) => note.event === events))
    return now('send').map((message) => wireOf(message, 'asks'));
  if (![event, decisive?.event, decisive?.ended].includes(events)) return null;
  // Only the decisive one is filled with colour.
  if (decisive)
    return messages.slice(0, MOST.messages).map(({ message, isLost }, i) => ({
      ...wireOf(message, i === 0 ? 'wrong' : isLost ? 'dim' : 'answers'),
      fate: isLost ? 'lost' : 'arrives',
    }));
  return now('deliver')
    .filter((message) => [message.from, message.to].includes(nodes[0].id))
    .map((message) => ({ ...wireOf(message, 'wrong'), fate: 'arrives' }));
}

function newestInFlight({ world }: Watched): Wire[] {
  const flying: Message[] = [];
  forEachInFlight({ world }, (message) => jsonOf(message) && flying.push(message));
  flying.sort((a, b) => b.sentAtUs - a.sentAtUs || a.link - b.link || b.number - a.number);
  return flying.slice(0, MOST.messages).map((one) => wireOf(one));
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
  wires: (_sampled, seen) => explaining(seen) ?? newestInFlight(seen),
});
