import { agrees, showValue, type Foresight, type Model, type NextState } from './model';
import type { Operation, Result, Value } from './operation';
import { foreseeWrites, describeCompareAndSet, type RegisterCommand } from './register';

/**
 * Commands of a key-value store. `get` returns the value; `put` and `append` return nothing; `delete` returns whether
 * there was a value. `compareAndSet` returns true when the key held `from` and now holds `to`, and false otherwise.
 */
export type KeyValueCommand = { readonly key: string } & (
  | { readonly do: 'get' | 'delete' }
  | { readonly do: 'put'; readonly value: Value }
  | { readonly do: 'append'; readonly value: string }
  | { readonly do: 'compareAndSet'; readonly from: Value; readonly to: Value }
);

/**
 * A store of values by key, empty at first. Every command is about one key. So every key is checked separately, and
 * the state is the value of that key. @param absent the value of a missing key: null, or an empty text in stores that
 * do not distinguish the two
 */
export function keyValueModel(absent: Value = null): Model<Value, KeyValueCommand> {
  return {
    noun: 'the key',
    initial: absent,
    step: (state, command, result) => stepKey(state, command, result, absent),
    keyOf: (value) => value,
    canChange: (command, result) =>
      command.do !== 'get' &&
      (result !== false || (command.do !== 'delete' && command.do !== 'compareAndSet')),
    shardOf: (command) => command.key,
    gives: (command) => givesOf(command, absent),
    needs: needsOf,
    foresee: (operations) =>
      foreseeAppends(operations, absent) ??
      foreseeWrites(operations, (operation) => asRegister(operation, absent)),
    describeOperation: describeKeyValue,
    show: (value) => `held ${showValue(value)}`,
  };
}

function stepKey(
  state: Value,
  command: KeyValueCommand,
  result: Result | undefined,
  absent: Value,
): NextState<Value> {
  switch (command.do) {
    case 'get':
      return agrees(result, state) ? state : undefined;
    case 'put':
      return command.value;
    case 'append':
      return state === absent ? command.value : `${String(state)}${command.value}`;
    case 'delete':
      return agrees(result, state !== absent) ? absent : undefined;
    case 'compareAndSet':
      if (!agrees(result, state === command.from)) return undefined;
      return state === command.from ? command.to : state;
  }
}

/**
 * When all writes of a key are appends, its value only grows. A state is impossible if a later read does not begin
 * with it, or if it does not continue an earlier read. Without this rule there would be too many orders of appends to
 * try.
 */
function foreseeAppends(
  operations: readonly Operation<KeyValueCommand>[],
  absent: Value,
): Foresight<Value, KeyValueCommand> | undefined {
  if (!operations.every(({ command }) => command.do === 'get' || command.do === 'append')) return undefined;
  const textOf = (value: Value): string => (value === absent ? '' : String(value));
  const got = operations
    .filter(({ command, result }) => command.do === 'get' && result !== undefined)
    .map(({ result }) => textOf(result as Value));
  const longest = got.reduce((a, b) => (b.length > a.length ? b : a), '');
  const isInLine = got.every((text) => longest.startsWith(text));
  return {
    isPossible: (state) => {
      const text = textOf(state);
      return isInLine && (longest.startsWith(text) || text.startsWith(longest));
    },
  };
}

function givesOf(command: KeyValueCommand, absent: Value): Value | undefined {
  if (command.do === 'put') return command.value;
  if (command.do === 'delete') return absent;
  return command.do === 'compareAndSet' ? command.to : undefined;
}

function needsOf(command: KeyValueCommand, result: Result | undefined): readonly Value[] {
  if (command.do === 'compareAndSet' && result === true) return [command.from];
  if (command.do !== 'get' || result === undefined) return [];
  return typeof result === 'object' && result !== null ? result : [result];
}

/**
 * The register command that corresponds to a command on a key. Only reads, writes and conditional writes have one.
 */
function asRegister(
  { command, result }: Operation<KeyValueCommand>,
  absent: Value,
): RegisterCommand | undefined {
  switch (command.do) {
    case 'get':
      return { do: 'read' };
    case 'put':
      return { do: 'write', value: command.value };
    case 'compareAndSet':
      return command;
    case 'delete':
      // A delete that does not report whether there was a value counts as a write of no value.
      return result === undefined ? { do: 'write', value: absent } : undefined;
    case 'append':
      return undefined;
  }
}

function describeKeyValue(command: KeyValueCommand, result: Result | undefined): string {
  const key = showValue(command.key);
  switch (command.do) {
    case 'get':
      return result === undefined ? `got ${key}` : `got ${showValue(result)} for ${key}`;
    case 'put':
      return `put ${showValue(command.value)} under ${key}`;
    case 'append':
      return `appended ${showValue(command.value)} to ${key}`;
    case 'delete':
      return result === false ? `found nothing to delete under ${key}` : `deleted ${key}`;
    case 'compareAndSet':
      return `${describeCompareAndSet(command.from, command.to, result)} under ${key}`;
  }
}
