/** A failure as the picture, the steps and *Why?* need it. */
import type { Blamed, Finding } from '../../../../kernel/index';
import { oneLine } from '../../words';
import type { Memo } from './memo';

export function finding({ found, foundAt, sentThen, arrivals }: Memo): Finding | null {
  if (!found) return null;
  const { says, kind, nodes, value = '', symptom, earlier, cause, deeds = [] } = found;
  const isMissing = symptom === 'missing';
  const short = oneLine(value, 8);
  const first = kind === 'error' ? 'stopped' : (symptom ?? (deeds.length > 0 ? '' : 'fails here'));
  const words = isMissing ? [`lacks ${short}`, `confirmed ${short}`] : [first, ''];
  const notes = new Map([earlier, cause].flatMap((one) => (one ? [[one.events, one.says] as const] : [])));
  return {
    ...foundAt,
    says,
    value,
    deeds,
    notes: [...notes].map(([event, text]) => ({ event, says: text })),
    nodes: nodes.map((id, i) => ({ id, says: words[Math.min(i, 1)] })),
    ...(isMissing && { lack: { node: nodes[0], sinceEvent: earlier?.events ?? 0, arrivals } }),
    messages: sentThen,
  };
}

/** The fate of the message that explains it, and the earlier events that took part. */
export function blames({ found, sentThen }: Memo): Blamed[] {
  const { link, number } = sentThen.at(0)?.message ?? {};
  const fates = sentThen
    .filter(({ message }) => message.link === link && message.number === number)
    .map(({ message, ended }) => ({ event: ended, link: message.link, number: message.number }));
  const events = new Set([found?.cause, found?.earlier].flatMap((one) => one?.events ?? []));
  return [...fates, ...[...events].filter((event) => event !== sentThen.at(0)?.event)];
}
