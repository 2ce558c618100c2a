/** One event in words, for kinds that tell no steps of their own. Ids stand in braces. */
import type { CallTimer, NextEvent } from '../../kernel/events';
import type { LostMessage, Message, Named } from '../../kernel/message';
import type { Model } from '../../kernel/model';
import type { TraceEntry } from '../../kernel/trace';
import { describe, DROP_WORDS, ownEventWords } from '../words';
import { letterOf, nameOf } from './letters';
import type { Heard } from './scout';

/** What an event begins with, as a clause. */
export function triggerWords(model: Model, trigger: NonNullable<NextEvent>): string {
  if (trigger.kind === 'input') return entryWords(model, { kind: 'input', node: -1, subject: trigger });
  if (trigger.kind === 'deliver') return letterOf(model, trigger.subject as Message).says;
  const own = ownEventWords(model, trigger.node, trigger.subject as Named | CallTimer);
  return own.replaceAll('{me}', `{${model.nodes[trigger.node].id}}`);
}

/** Kinds of effects, the most important one first. */
const EFFECTS: readonly TraceEntry['kind'][] = ['mode', 'node', 'drop', 'log', 'send'];

/** The sentences of an event: its own steps, or else what it began with and its most important effect. */
export function eventWords(model: Model, { trigger, steps, entries }: Heard): string[] {
  const broken = entries.filter(({ kind }) => kind === 'invariant').map((one) => entryWords(model, one));
  const own = steps.map(({ says }) => says);
  if (own.length > 0 && trigger.kind !== 'input') return [...own, ...broken];
  const [effect] = EFFECTS.flatMap((kind) => entries.filter((entry) => entry.kind === kind && isNews(entry)));
  const followed = own.length > 0 ? own : effect ? [effectWords(model, effect, entries)] : [];
  // A lost message did not arrive, and a crash says itself what was done.
  const isSaid = entries[0]?.kind === 'drop' || (trigger.kind === 'input' && effect?.kind === 'node');
  if (isSaid) return [entryWords(model, entries[0].kind === 'drop' ? entries[0] : effect), ...own, ...broken];
  const began =
    trigger.kind === 'deliver' ? arrivalWords(trigger.subject as Message) : triggerWords(model, trigger);
  return [began, ...followed, ...broken];
}

/** A machine that stays in its state has nothing to tell. */
function isNews({ kind, subject }: TraceEntry): boolean {
  if (kind !== 'mode') return true;
  const { from, to } = (subject as { change: { from: string; to: string } }).change;
  return from !== to;
}

function arrivalWords(message: Message): string {
  const { from, to, role, status } = message;
  const what =
    role !== 'reply' ? `the ${nameOf(message)}` : status === 'completed' ? 'the answer' : 'the bad news';
  return `{${to}} gets ${what} from {${from}}`;
}

function effectWords(model: Model, effect: TraceEntry, entries: readonly TraceEntry[]): string {
  const more = effect.kind === 'send' ? entries.filter(({ kind }) => kind === 'send').length - 1 : 0;
  const others = more > 0 ? `, and sends ${String(more)} more ${more === 1 ? 'message' : 'messages'}` : '';
  return entryWords(model, effect) + others;
}

function entryWords(model: Model, entry: Pick<TraceEntry, 'kind' | 'node' | 'subject'>): string {
  if (entry.kind === 'send') return letterOf(model, entry.subject as Message).says;
  if (entry.kind === 'drop') {
    const { message, why } = entry.subject as LostMessage;
    return `the message from {${message.from}} to {${message.to}} is lost: ${DROP_WORDS[why]}`;
  }
  return (describe(model, entry)?.text ?? '').replace(/[{}]/g, '');
}
