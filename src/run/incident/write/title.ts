/** The title of a block: what the user did. */
import { isHealing, type Input } from '../../../kernel/shared/input';
import { isSentRequest, parseSentRequest } from '../../../kernel/shared/sent-request';
import { formatDuration } from '../../../kernel/shared/time';
import { describeSentRequest } from '../../../scenario/text/input-label';
import { describeInput, describeTarget } from '../../narration/action-words';
import { asDrawn, type DrawnInput } from '../../narration/as-drawn';
import { affectedNodes, mergeGroupFaults } from '../../narration/group-faults';
import { SENTENCES, templateText } from '../../shared/action-sentences';
import { clipsOf } from '../../shared/log';
import { node, say, type NarrationPart } from '../../shared/narration-parts';
import { countWords } from '../../shared/quantities';
import type { UserAction } from '../actions';
import type { Incident } from './findings';
import { nodeList } from './wording';

/** The inputs of an action as the diagram shows them, the most telling one first. A dragged setting has its last value. */
export function drawnInputs({ session, visibility }: Incident, { inputs }: UserAction): DrawnInput[] {
  const clips = clipsOf(inputs).filter(({ input, closedEarly }) => !closedEarly || input.action !== 'set');
  const merged = mergeGroupFaults(session.model, clips).map(({ input }) => input);
  const isHidden = (input: Input): boolean => !affectedNodes(input).some((id) => visibility.isRelated(id));
  // A setting that comes with a fault only prepares it.
  const rank = (input: Input): number =>
    Number(session.refusals.reasonFor(input.id) !== undefined) * 2 + Number(input.action === 'set');
  const shown = merged.filter((input) => !isHidden(input));
  return (shown.length > 0 ? shown : merged)
    .sort((a, b) => rank(a) - rank(b))
    .map((input) => asDrawn(session, visibility, input));
}

function describe({ session }: Incident, input: DrawnInput, keys?: readonly string[]): NarrationPart[] {
  const { action, target, args, drawnSides } = input;
  if (drawnSides) {
    const [smaller, larger] = drawnSides.toSorted((a, b) => a.length - b.length);
    return say`You cut ${nodeList(smaller)} off from ${nodeList(larger)}`;
  }
  if (isSentRequest(input)) {
    const sent = parseSentRequest(String(args[1] ?? '')) ?? {};
    return say`You sent ${describeSentRequest(sent, keys)}${sent.server ? say` to ${node(sent.server)}` : ''}`;
  }
  if (action === 'spike' && Number(args[0]) > 1)
    return say`You sent ${String(args[0])}× the traffic${describeTarget(input)}`;
  if (action === 'slow' && Number(args[0]) > 1)
    return say`You made ${describeTarget(input)} ${String(args[0])}× slower`;
  if (action === 'heal')
    return target === '' || target === '*' ? say`You healed all faults` : say`You healed ${node(target)}`;
  const isPlain = args.length === 0 && !target.includes('>');
  if (action === 'set' || action === 'do' || !isPlain) return describeInput(session.model, input);
  const texts = `You ${templateText(SENTENCES[action].did, input)}`.split('@');
  return say(texts, ...texts.slice(1).map(() => describeTarget(input)));
}

export function titleOf(
  incident: Incident,
  inputs: readonly DrawnInput[],
  keys?: readonly string[],
): NarrationPart[] {
  const [first, ...others] = inputs;
  const lasts = first.untilUs === null ? '' : ` for ${formatDuration(first.untilUs - first.atUs)}`;
  const isWhole = first.switchesTo !== undefined || isHealing(first.action) || others.length === 0;
  const more = isWhole ? '' : `, and ${countWords(others.length, 'more change')}`;
  return say`${describe(incident, first, keys)}${lasts}${more}`;
}
