import type { Operation, Result } from '../operation';

/** An operation in a recorded history. Its instants are positions in the list of all calls and returns. */
export type RecordedOperation<C> = Operation<C> & {
  result?: Result;
  returnedAt: number | null;
  /** Simulated time of the call in microseconds, for display. */
  readonly callUs: number;
  /** Simulated time of the return in microseconds, for display; null before the return. */
  returnUs: number | null;
};

/** The commands and results of clients, in the order in which they happened. */
export type History<C> = {
  /** Operations in the order of their calls. */
  operations: RecordedOperation<C>[];
  /** Number of calls and returns so far. */
  eventCount: number;
};

/** An empty history. */
export function createHistory<C>(): History<C> {
  return { operations: [], eventCount: 0 };
}

/**
 * A client calls. @param command stored without a copy, so it must not be changed afterwards @returns the index of
 * the operation, for `recordReturn`
 */
export function recordCall<C>(history: History<C>, client: string, command: C, nowUs: number): number {
  const calledAt = history.eventCount++;
  return (
    history.operations.push({ client, command, calledAt, returnedAt: null, callUs: nowUs, returnUs: null }) -
    1
  );
}

/**
 * The answer reaches the client. An operation without this call has an unknown outcome.
 * @param result the result that the client received; undefined when there is none
 * @throws Error when there is no such operation, or it has returned before
 */
export function recordReturn(
  history: History<unknown>,
  index: number,
  result: Result | undefined,
  nowUs: number,
): void {
  if (!(index in history.operations) || history.operations[index].returnedAt !== null) {
    throw new Error(`Operation ${index} is not pending, so it cannot return.`);
  }
  const operation = history.operations[index];
  if (result !== undefined) operation.result = result;
  operation.returnedAt = history.eventCount++;
  operation.returnUs = nowUs;
}
