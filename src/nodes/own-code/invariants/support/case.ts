/** A failure as the picture, the steps and *Why?* need it. */
import type { BlamedEvent, Finding } from '../../../../kernel/index';
import { oneLine } from '../../words';
import type { Memo } from './memo';

export function finding({ found, foundAt }: Memo): Finding | null {
  if (!found) return null;
  const {
    says,
    kind,
    nodes,
    value = '',
    symptom,
    earlier,
    passage,
    actions = [],
    notes = [],
    isOfPast,
  } = found;
  const isMissing = symptom === 'missing';
  const short = oneLine(value, 8);
  const first = kind === 'error' ? 'stopped' : symptom === 'two leaders' ? '' : (symptom ?? 'wrong');
  const words = isMissing ? [`lacks ${short}`, `acked ${short}`] : [first, ''];
  return {
    ...foundAt,
    says,
    value,
    actions,
    // Of two notes about one event, the later says more.
    notes: [...new Map(notes.map((note) => [note.event, note])).values()],
    ...(isOfPast && { isOfPast }),
    nodes: nodes.map((id, i) => ({ id, says: words[Math.min(i, 1)] })),
    ...(isMissing && { lack: { node: nodes[0], sinceEvent: earlier?.events ?? 0 } }),
    sentIn: passage?.event,
  };
}

/** The fate of the message that explains it, and the earlier events that took part. */
export function blames({ found }: Memo): BlamedEvent[] {
  const passage = found?.passage;
  const fates = passage
    ? [{ event: passage.ended, link: passage.message.link, number: passage.message.number }]
    : [];
  const events = new Set([found?.cause, found?.earlier].flatMap((one) => one?.events ?? []));
  return [...fates, ...[...events].filter((event) => event !== passage?.event)];
}
