/** The widget *attempts*: the calls of a node over time, with all their tries. */
import { isGood, type Message } from '../../../kernel/index';
import type { Watched } from './contract';

export type Bar = {
  to: string;
  try: number;
  fromUs: number;
  /** Both are left out while it goes on. */
  untilUs?: number;
  end?: 'answer' | 'error' | 'timeout' | 'refused' | 'cancelled';
  /** It stands on the bar of a part: `copy`. */
  says?: string;
};

export type AttemptRow = {
  request: number;
  /** Left out while it goes on. */
  end?: 'answered' | 'failed';
  /** Why there was no further try, where that is not their number: `no token`. */
  why?: string;
  bars: Bar[];
};

export type Attempts = {
  is: 'attempts';
  form?: never;
  /** The time that the rows cover, up to now. */
  spanUs: number;
  /** The oldest first. */
  rows: readonly AttemptRow[];
};

const ROWS = 10;
const ROWS_A_SECOND = 2;

export function endOf({ status }: Message): Bar['end'] {
  if (status === 'rejected') return 'refused';
  return isGood(status ?? 'completed') ? 'answer' : 'error';
}

/** Ends the tries that no reply has ended, and the row when the node has no record of its call any more. */
function conclude(row: AttemptRow, limits: readonly number[], isOpen: boolean, nowUs: number): void {
  const answeredUs = row.bars.find(({ end }) => end === 'answer')?.untilUs;
  for (const [i, bar] of row.bars.entries()) {
    if (bar.end !== undefined) continue;
    if (limits[i] <= (answeredUs ?? nowUs)) Object.assign(bar, { untilUs: limits[i], end: 'timeout' });
    else if (!isOpen) Object.assign(bar, { untilUs: answeredUs ?? bar.fromUs, end: 'cancelled' });
  }
  if (!isOpen) row.end = answeredUs === undefined ? 'failed' : 'answered';
}

/** The first call of each half second, whatever became of it. */
export function attemptsOf({ node, recent, nowUs, secondUs, asked }: Watched): Attempts {
  const [entries, stepUs] = [recent(), secondUs / ROWS_A_SECOND];
  const knownFromUs = entries.at(0)?.atUs ?? 0;
  // The entries may begin in the middle of a half second, and so miss its first call.
  let next = Math.max(Math.floor(nowUs / stepUs) - ROWS + 1, Math.ceil(knownFromUs / stepUs));
  const calls = new Map<number, { row: AttemptRow; limits: number[]; slot: number }>();
  for (const { kind, subject, atUs } of entries) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const message = subject as Message;
    const { role, call, attempt, request, deadlineUs } = message;
    if (kind === 'send' && role === 'request' && message.from === node.id) {
      if (attempt === 1 && (atUs >= next * stepUs || request === asked)) {
        next = Math.floor(atUs / stepUs) + 1;
        calls.set(call, { row: { request, bars: [] }, limits: [], slot: message.callSlot });
      }
      calls.get(call)?.row.bars.push({ to: message.to, try: attempt, fromUs: atUs });
      calls.get(call)?.limits.push(deadlineUs > 0 ? deadlineUs : Infinity);
    } else if (kind === 'deliver' && role === 'reply' && message.to === node.id) {
      const { row, limits = [] } = calls.get(call) ?? {};
      const at = row?.bars.findIndex((bar) => bar.try === attempt && bar.end === undefined) ?? -1;
      const isWanted = row && at >= 0 && atUs < limits[at] && row.bars.every(({ end }) => end !== 'answer');
      if (isWanted) Object.assign(row.bars[at], { untilUs: atUs, end: endOf(message) });
    }
  }
  for (const [call, { row, limits, slot }] of calls)
    conclude(row, limits, node.calls.at(slot)?.id === call, nowUs);
  return { is: 'attempts', spanUs: ROWS * stepUs, rows: [...calls.values()].map(({ row }) => row) };
}
