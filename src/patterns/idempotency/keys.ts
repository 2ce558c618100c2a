/**
 * A store of idempotency keys. Requests with the same key are the same request, however often it arrives. The caller
 * passes the time, and decides where the store is kept and whether it survives a crash.
 */
import type { Plain, Shared } from '../../kernel/plain';
import { changeOf, nextState, type Change } from '../machine/index';
import { compiled, type Doubt, type KeyEvent, type KeyStateName } from './machine';

/** The record of a key. It never changes; a new record replaces it. */
export type KeyRecord = Shared & {
  readonly mode: KeyStateName;
  /** Hash of the content of the first request. */
  readonly fingerprint: number;
  /** The time of the first request, by the clock of the store. */
  readonly sinceUs: number;
  /** The stored answer; null while the key is in flight, and when the outcome is unknown. */
  readonly answer: Plain;
};

/** Keys in the order of their first request, and the last change of one of them. */
export type KeyStore = {
  records: Map<string, KeyRecord>;
  last: { key: string; change: Change } | null;
};

export type KeyRules = {
  /** A key is locked while its request is being processed. */
  readonly locks: boolean;
  /** A repeated request must have the same content as the first one. */
  readonly compares: boolean;
  /** The time for which a key is remembered. */
  readonly ttlUs: number;
};

/** The decision on a request with a key. */
export type KeyVerdict =
  | { readonly do: 'work' }
  | { readonly do: 'repeat'; readonly answer: Plain }
  /** 409: the first request with this key is still being processed. */
  | { readonly do: 'wait' }
  /** 422: the key belongs to a request with other content. */
  | { readonly do: 'refuse' };

export function createKeyStore(): KeyStore {
  return { records: new Map(), last: null };
}

/**
 * Sends an event of a key to the machine and returns the step. It does not change the record; an unknown key has
 * none.
 */
function happen(store: KeyStore, key: string, event: KeyEvent): { to: KeyStateName; guard: string } {
  const mode = store.records.get(key)?.mode ?? 'unknown';
  const step = nextState(compiled, mode, event);
  store.last = { key, change: changeOf(mode, event, step) };
  return step;
}

/** [IK7] Removes expired keys. The oldest keys come first. */
function forgetExpired({ records }: KeyStore, ttlUs: number, nowUs: number): void {
  for (const [key, { sinceUs }] of records) {
    if (nowUs - sinceUs < ttlUs) return;
    records.delete(key);
  }
}

/** [IK1] … [IK4] A request has arrived. The result tells whether to process it, and otherwise what to answer. */
export function ask(
  store: KeyStore,
  { locks, compares, ttlUs }: KeyRules,
  key: string,
  fingerprint: number,
  nowUs: number,
): KeyVerdict {
  forgetExpired(store, ttlUs, nowUs);
  const before = store.records.get(key);
  const differs = compares && before !== undefined && before.fingerprint !== fingerprint;
  const { to, guard } = happen(store, key, { type: 'request', differs, locks });
  if (before === undefined) {
    if (to !== 'unknown')
      store.records.set(key, { $shared: true, mode: to, fingerprint, sinceUs: nowUs, answer: null });
    return { do: 'work' };
  }
  if (guard === 'differs') return { do: 'refuse' };
  return to === 'done' ? { do: 'repeat', answer: before.answer } : { do: 'wait' };
}

/**
 * [IK3] The request was processed. Its answer is stored for repeated requests. If there is already an answer, that
 * one stays.
 */
export function keepAnswer(
  store: KeyStore,
  key: string,
  fingerprint: number,
  answer: Plain,
  nowUs: number,
): void {
  const before = store.records.get(key);
  const { to } = happen(store, key, { type: 'worked' });
  if (before?.mode === 'done') return;
  store.records.set(key, {
    $shared: true,
    mode: to,
    fingerprint,
    sinceUs: before?.sinceUs ?? nowUs,
    answer,
  });
}

/** [IK5] The request was refused and has changed nothing, so its key may be used again. */
export function release(store: KeyStore, key: string): void {
  settle(store, key, { type: 'refused' });
}

/** [IK6] It is unknown whether the request took effect. */
export function leaveInDoubt(store: KeyStore, key: string, doubt: Doubt): void {
  settle(store, key, { type: 'unanswered', doubt });
}

function settle(store: KeyStore, key: string, event: KeyEvent): void {
  const before = store.records.get(key);
  if (before === undefined) return;
  const { to } = happen(store, key, event);
  if (to === 'unknown') store.records.delete(key);
  else if (to !== before.mode) store.records.set(key, { ...before, mode: to });
}

/** [IK6] After a crash the outcome of every key in flight is unknown. @returns the number of these keys */
export function recover(store: KeyStore, doubt: Doubt): number {
  const open = [...store.records].filter(([, { mode }]) => mode === 'inFlight');
  for (const [key] of open) leaveInDoubt(store, key, doubt);
  return open.length;
}
