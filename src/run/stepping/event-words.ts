/**
 * Narrates a single event. It uses the protocol steps that the node reported, or else generic sentences. Node ids are
 * in braces, and later become links.
 */
import { seeksCase } from '../../kernel/invariant';
import type { StateChange } from '../../kernel/contract';
import type { CallTimer, NextEvent } from '../../kernel/events';
import type { Edge } from '../../kernel/faults';
import type { LostMessage, Message, Named } from '../../kernel/message';
import type { Model } from '../../kernel/model';
import { unlinked } from '../../kernel/steps';
import type { TraceEntry } from '../../kernel/trace';
import { done, undone } from '../narration/action-words';
import { spell } from '../../scenario/wording';
import { describe, DROP_WORDS, ownEventWords } from '../words';
import { arrivalWords, letterOf } from './letters';
import type { Heard } from './scout';

/** A clause for what triggers an event: an input, a message, a timer or completed work. */
export function triggerWords(model: Model, trigger: NonNullable<NextEvent>): string {
  if (trigger.kind === 'input')
    return `the run reaches ${seeksCase(model) ? 'this' : 'what you did'}: ${actionOf(model, trigger)}`;
  if (trigger.kind === 'deliver') return arrivalWords(model, trigger.subject as Message, false);
  const own = ownEventWords(model, trigger.node, trigger.subject as Named | CallTimer);
  return own.replaceAll('{me}', `{${model.nodes[trigger.node].id}}`);
}

/** Kinds of effects, the most important one first. */
const EFFECTS: readonly TraceEntry['kind'][] = ['mode', 'node', 'drop', 'log', 'send'];

/** The sentences for an event: its protocol steps, or else its trigger and its most important effect. */
export function eventWords(model: Model, heard: Heard): string[] {
  const { trigger, steps, entries } = heard;
  const broken = entries.filter(({ kind }) => kind === 'invariant').map((one) => entryWords(model, one));
  // A restart reports steps for many operations. Only those of the first one are narrated.
  const first = steps.find(({ of }) => of !== undefined)?.of;
  const own = steps.flatMap(({ says, of }) => (of === undefined || of === first ? [says] : []));
  // The protocol step of a `do` action already says what was done.
  if (trigger.kind === 'input' && (trigger.input.action !== 'do' || own.length === 0))
    return [actionOf(model, trigger), ...own, ...broken];
  if (own.length > 0) return [...own, ...broken];
  // A lost message never arrived, so there is no arrival to narrate.
  if (entries.at(0)?.kind === 'drop') return [entryWords(model, entries[0])];
  const began =
    trigger.kind === 'deliver'
      ? arrivalWords(model, trigger.subject as Message, true)
      : triggerWords(model, trigger);
  const effects = EFFECTS.flatMap((kind) => entries.filter((entry) => entry.kind === kind && isNews(entry)));
  return [began, ...effects.slice(0, 1).map((effect) => effectWords(model, effect, heard)), ...broken];
}

/** The fault that each healing action ends. */
const ENDED_BY: Partial<Record<string, string>> = { restart: 'crash', resume: 'pause', restore: 'cut' };

function actionOf(model: Model, { input, ends }: Pick<Edge, 'input' | 'ends'>): string {
  if (input.action === 'heal') return 'all faults are healed';
  const ended = ends ? input.action : ENDED_BY[input.action];
  const parts = ended === undefined ? done(model, input) : undone({ ...input, action: ended });
  return parts.map(({ text, link }) => (link ? `{${text}}` : unlinked(text))).join('');
}

/** False for a self-transition of a state machine, which is not worth narrating. */
function isNews({ kind, subject }: TraceEntry): boolean {
  if (kind !== 'mode') return true;
  const { from, to } = (subject as { change: StateChange }).change;
  return from !== to;
}

function effectWords(model: Model, effect: TraceEntry, { entries, modes }: Heard): string {
  if (effect.kind === 'mode') return stateWords(model, effect, modes);
  const more = effect.kind === 'send' ? entries.filter(({ kind }) => kind === 'send').length - 1 : 0;
  const others = more > 0 ? `, and sends ${more} more ${more === 1 ? 'message' : 'messages'}` : '';
  return entryWords(model, effect) + others;
}

function entryWords(model: Model, entry: TraceEntry): string {
  if (entry.kind === 'send') return letterOf(model, entry.subject as Message).says;
  if (entry.kind === 'drop') {
    const { message, why } = entry.subject as LostMessage;
    return `the message from {${message.from}} to {${message.to}} is lost: ${why === 'down' ? `{${message.to}} is down` : DROP_WORDS[why]}`;
  }
  if (entry.kind === 'invariant') {
    const { title, says } = entry.subject as { title: string; says: string };
    if (seeksCase(model)) return unlinked(says);
    return unlinked(`“${title}” no longer holds. ${says}`);
  }
  return unlinked(describe(model, entry)?.text ?? '');
}

function stateWords(model: Model, { node, subject }: TraceEntry, modes: Heard['modes']): string {
  // `machine` is empty for the node itself, `key/policy` for a policy, and else what the machine is about.
  const { machine, change } = subject as { machine: string; change: StateChange };
  const me = `{${model.nodes[node].id}}`;
  const [about, policy] = machine.split('/') as [string, string?];
  const [was, is] = [change.from, change.to].map(
    (mode) => modes.find(({ id }) => id === mode)?.title.toLowerCase() ?? spell(mode, '-'),
  );
  if (model.nodeIndex.has(about) && policy === undefined)
    return `${me} now counts {${about}} as ${is}, no longer as ${was}`;
  const whose =
    about === ''
      ? me
      : `the ${model.policies.get(policy ?? '')?.title.toLowerCase() ?? unlinked(policy ?? about)} of ${me}`;
  return `${whose} goes from “${was}” to “${is}”`;
}
