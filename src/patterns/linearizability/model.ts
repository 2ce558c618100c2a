import type { Operation, Result, Value } from './operation';

/** The state after an operation, or undefined when the result is impossible in the state before it. */
export type NextState<S> = S | undefined;

/**
 * The behaviour of an object when operations run one at a time: the sequential specification that every linearization
 * obeys. States are values; a step returns a new state and does not change the old one.
 */
export interface Model<S, C> {
  /** The name of the object in a sentence, such as `the register`. */
  readonly noun: string;
  /** The state before the first operation. */
  readonly initial: S;
  /** Carries out one operation. Without a result, every answer of the object is accepted. */
  step(state: S, command: C, result: Result | undefined): NextState<S>;
  /** A text or number that is equal for two states exactly when the states are equal. */
  keyOf(state: S): Value;
  /** Tells whether an operation that fits can change the state. Other operations are placed without a search. */
  canChange(command: C, result: Result | undefined): boolean;
  /**
   * The part of the object that a command uses; undefined for the whole object. Without this function the object has
   * no parts.
   */
  shardOf?(command: C): Value | undefined;
  /** Derives from the results of a whole history which orders are impossible; undefined when there are none. */
  foresee?(operations: readonly Operation<C>[]): Foresight<S, C> | undefined;
  /**
   * The value that an operation puts into the object. `needs` returns the values that must have been put there
   * before, according to its result.
   */
  gives?(command: C): Value | undefined;
  needs?(command: C, result: Result | undefined): readonly Value[];
  /** The operation of a client, in the past tense: `read 3`. */
  describeOperation(command: C, result: Result | undefined): string;
  /** The state of the object, as text after the noun: `held 3`. */
  show(state: S): string;
}

/**
 * The orders that the results of a history rule out, so that the search does not try them. A foresight must not rule
 * out every linearization: if there is one, at least one remains.
 */
export interface Foresight<S, C> {
  /** Tells whether the search may pass through a state. */
  isPossible?(state: S): boolean;
  /**
   * Tells whether the first operation must take effect before the second one. Then the second one cannot take effect
   * without the first.
   */
  precedes?(first: Operation<C>, second: Operation<C>): boolean;
  /** Tells whether the search must consider that an operation of unknown outcome took effect. */
  isNeeded?(operation: Operation<C>): boolean;
}

/** A value in a sentence. Texts are in quotes, so that they differ from numbers. */
export function showValue(value: Result | undefined): string {
  return value === null || value === undefined ? 'nothing' : JSON.stringify(value);
}

/** Tells whether an answer agrees with the result that the client received, if there is one. */
export function agrees(result: Result | undefined, answer: Value): boolean {
  return result === undefined || result === answer;
}
