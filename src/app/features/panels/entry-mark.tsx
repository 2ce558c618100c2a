/** The icon of a trace entry, in the event log and in causal chains. */
import type { ReactNode } from 'react';
import type { Tone, EntryRow } from '../../../protocol/messages';
import { MessageMark, type MarkName } from '../../../ui/message-mark';

const COLOURS: Record<Tone, string> = {
  calm: 'var(--ink2)',
  good: 'var(--ok)',
  warn: 'var(--warn)',
  bad: 'var(--bad)',
  chosen: 'var(--you)',
  muted: 'var(--ink3)',
};

/** The icon's shape shows the kind of entry, and its colour the severity. */
export function EntryMark({ row }: { row: EntryRow }) {
  const mark = messageMarkOf(row);
  if (mark) return <MessageMark mark={mark} size={14} />;
  return (
    <svg width="14" height="14" viewBox="0 0 16 16" aria-hidden="true" style={{ color: COLOURS[row.tone] }}>
      {SHAPES[row.kind]}
    </svg>
  );
}

/** The icon that the diagram uses for the same message; null for entries that have none there. */
function messageMarkOf({ kind, tone, message }: EntryRow): MarkName | null {
  if (kind === 'drop') return 'loss';
  if (kind === 'call' && tone === 'bad') return 'timeout';
  if (kind !== 'deliver' || !message) return null;
  if (message.role === 'control') return 'probe';
  if (message.role !== 'reply') return 'request';
  return message.status === 'rejected' ? 'refusal' : tone === 'bad' ? 'failure' : 'reply';
}

const dotIcon = <circle cx="8" cy="8" r="2.2" fill="currentColor" />;
const textIcon = <path d="M3 4.6h10M3 8h10M3 11.4h6" stroke="currentColor" strokeWidth="1.6" />;
const arrowIcon = <path d="M3 8h9M9 5l3 3-3 3" fill="none" stroke="currentColor" strokeWidth="1.6" />;

const SHAPES: Partial<Record<EntryRow['kind'], ReactNode>> = {
  timer: dotIcon,
  work: dotIcon,
  call: dotIcon,
  send: arrowIcon,
  mode: <path d="M8 2.4 13.6 8 8 13.6 2.4 8z" fill="currentColor" />,
  node: <rect x="3" y="3" width="10" height="10" rx="2" fill="currentColor" />,
  input: <path d="M3 2.6 13.4 7 9 8.8 7.2 13.4z" fill="currentColor" />,
  log: textIcon,
  detail: textIcon,
  invariant: (
    <path d="M8 2 14.4 13.4H1.6zM8 6.4v3.2M8 11.2v.4" fill="none" stroke="currentColor" strokeWidth="1.6" />
  ),
};
