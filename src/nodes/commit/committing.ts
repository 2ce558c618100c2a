/** The common parts of coordinators and participants of transactions: notes, a write-ahead log, and crash points. */
import { appendToLog, choice, createLog, int, real, US_PER_MS, US_PER_S } from '../../kernel/index';
import type { AppendLog, Context, NoteMeaning, Received, Shared, ReceivedNote } from '../../kernel/index';
import type { CommitEffect, CommitMessage, CommitRecord } from '../../patterns/two-phase-commit/index';
import type { CommitMessages, CommitTerms } from './messages';

export type LogEntry = Shared & {
  readonly transaction: number;
  readonly record: CommitRecord;
  readonly terms: CommitTerms & Shared;
  readonly atUs: number;
};

/** Tells whether a message is a note about a transaction: its body repeats its type. */
export function isCommitNote(message: Received<CommitMessages>): message is ReceivedNote<CommitMessages> {
  const { role, type, body } = message;
  return role === 'note' && typeof body === 'object' && body !== null && 'says' in body && body.says === type;
}

/** The meaning of a note for its picture on the canvas. */
export function noteMeaning({ type: says }: Received<CommitMessages>): NoteMeaning {
  if (says === 'yes' || says === 'ready' || says === 'done') return 'answer';
  return says === 'no' || says === 'abort' || says === 'unsure' || says === 'lost' ? 'refusal' : 'news';
}

/** A transaction that has ended at a node. */
export type EndedTransaction = Shared & {
  readonly transaction: number;
  readonly committed: boolean;
  readonly row: number;
  readonly atUs: number;
};

/** The data on the disk of every node that takes part in transactions. */
export type CommitDisk = {
  log: AppendLog<LogEntry>;
  /** Ended transactions, in the order of their ends. */
  ended: AppendLog<EndedTransaction>;
  /** The crash point at which the node has died. It dies there only once. */
  sprung: string;
};

export function emptyCommitDisk(): CommitDisk {
  return { log: createLog(), ended: createLog(), sprung: 'never' };
}

/** The last log record of each transaction. */
export function lastEntries({ log }: CommitDisk): Map<number, LogEntry> {
  const last = new Map<number, LogEntry>();
  for (let i = 0; i < log.length; i++) last.set(log.items[i].transaction, log.items[i]);
  return last;
}

/** The state that a node needs for writes and crash points. */
export type Committer = {
  durable: CommitDisk;
  /** Records that are not waited for and are being written to the disk. */
  lazy: LogEntry[];
};

export const committingParams = {
  logTimeMs: real({
    title: 'Log write',
    help: 'Time of a forced write to the log. With a slow disk every transaction is slow, since each participant writes twice.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 20,
    logScale: true,
  }),
  backAfterSec: int({
    title: 'Restart after',
    help: 'How long the node stays down after a crash point.',
    unit: 's',
    min: 1,
    max: 3600,
    default: 6,
    logScale: true,
  }),
};

/** A position in a list of effects: before or after the n-th effect of a kind. */
export type CrashPoint = {
  readonly when: 'before' | 'after';
  readonly what: CommitMessage | CommitRecord;
  readonly nth?: number;
};

/** Crash points by their names in parameters. `says` is shown as the reason of the crash. */
export type CrashPoints = Readonly<Record<string, CrashPoint & { readonly says: string }>>;

export function crashParam<const O extends readonly { value: string; title: string; help: string }[]>(
  options: O,
) {
  return choice({
    title: 'Crash point',
    help: 'The node crashes once, when the next transaction reaches this point.',
    options: [{ value: 'never', title: 'never', help: 'the node does not crash' }, ...options],
    default: 'never',
    isFault: true,
  });
}

type CommitterContext = Pick<Context, 'nowUs' | 'work' | 'setTimer' | 'count' | 'die'> & {
  readonly params: { readonly logTimeMs: number; readonly crashAt: string };
};

/** The time until a record that is not waited for is on the disk. */
const LAZY_US = 1 * US_PER_S;

/** Carries out effects one after the other, up to a crash point. @returns false when the node has died at one */
export function carryOut(
  ctx: CommitterContext,
  state: Committer,
  points: CrashPoints,
  transaction: number,
  terms: CommitTerms & Shared,
  effects: readonly CommitEffect[],
  send: (to: number, says: CommitMessage) => void,
): boolean {
  const met = new Map<string, number>();
  for (const effect of effects) {
    const what = whatOf(effect);
    const nth = met.get(what) ?? 0;
    met.set(what, nth + 1);
    if (springs(ctx, state, points, { when: 'before', what, nth })) return false;
    if (effect.do === 'send') {
      ctx.count('messages');
      send(effect.to, effect.says);
      continue;
    }
    const entry: LogEntry = { $shared: true, transaction, record: effect.record, terms, atUs: ctx.nowUs };
    if (effect.forced) {
      ctx.count('forcedWrites');
      ctx.work('log', ctx.params.logTimeMs * US_PER_MS, entry);
    } else {
      if (state.lazy.length === 0) ctx.setTimer('flush', LAZY_US);
      state.lazy.push(entry);
    }
  }
  for (const what of met.keys()) {
    if (springs(ctx, state, points, { when: 'after', what: what as CommitMessage })) return false;
  }
  return true;
}

function whatOf(effect: CommitEffect): CrashPoint['what'] {
  return effect.do === 'send' ? effect.says : effect.record;
}

/** The effects that a node has carried out when it dies at a crash point among them. */
export function effectsBefore(effects: readonly CommitEffect[], point: CrashPoint): readonly CommitEffect[] {
  if (point.when === 'after') return effects;
  const last = effects.filter((effect) => whatOf(effect) === point.what)[point.nth ?? 0];
  return effects.slice(0, effects.indexOf(last));
}

function springs(
  ctx: CommitterContext,
  { durable }: Committer,
  points: CrashPoints,
  { when, what, nth = 0 }: CrashPoint,
): boolean {
  const { crashAt } = ctx.params;
  if (crashAt === 'never' || durable.sprung === crashAt) return false;
  const point = points[crashAt];
  if (point.when !== when || point.what !== what || (point.nth ?? 0) !== nth) return false;
  durable.sprung = crashAt;
  ctx.die(`crash point: ${point.says}`);
  return true;
}

/** The crash point was changed, so the node may die at it again. */
export function rearm({ durable }: Committer, crashAt: string): void {
  if (durable.sprung !== crashAt) durable.sprung = 'never';
}

/** Writes the waiting lazy records to the disk. */
export function flush({ durable, lazy }: Committer): void {
  for (const entry of lazy.splice(0)) appendToLog(durable.log, entry);
}

/** A forced record is on the disk, and all earlier records too. */
export function onWritten(state: Committer, entry: LogEntry): void {
  flush(state);
  appendToLog(state.durable.log, entry);
}
