import { agrees, showValue, type Foresight, type Model, type NextState } from './model';
import type { Operation, Result, Value } from './operation';

/**
 * Commands of a register. `read` returns its value; `write` returns nothing. `compareAndSet` returns true when the
 * register held `from` and now holds `to`, and false when it held something else.
 */
export type RegisterCommand =
  | { readonly do: 'read' }
  | { readonly do: 'write'; readonly value: Value }
  | { readonly do: 'compareAndSet'; readonly from: Value; readonly to: Value };

/** One value with reads, writes and conditional writes. */
export function registerModel(initial: Value = null): Model<Value, RegisterCommand> {
  return {
    noun: 'the register',
    initial,
    step: stepRegister,
    keyOf: (value) => value,
    canChange: (command, result) =>
      command.do === 'write' || (command.do === 'compareAndSet' && result !== false),
    foresee: (operations) => foreseeWrites(operations, ({ command }) => command),
    describeOperation: describeRegister,
    show: (value) => `held ${showValue(value)}`,
  };
}

function stepRegister(state: Value, command: RegisterCommand, result: Result | undefined): NextState<Value> {
  switch (command.do) {
    case 'read':
      return agrees(result, state) ? state : undefined;
    case 'write':
      return command.value;
    case 'compareAndSet':
      if (!agrees(result, state === command.from)) return undefined;
      return state === command.from ? command.to : state;
  }
}

/**
 * A write of unknown outcome need not have happened if no operation found its value. Operations that found another
 * value would have found it without that write, too. A refused compare-and-set is an exception, because it could have
 * been refused for that value. Then this rule is not used.
 * @param asRegister converts an operation to a command of a register; undefined when there is none
 */
export function foreseeWrites<C>(
  operations: readonly Operation<C>[],
  asRegister: (operation: Operation<C>) => RegisterCommand | undefined,
): Foresight<Value, C> | undefined {
  const met = new Set<Result | undefined>();
  for (const operation of operations) {
    const { result, returnedAt } = operation;
    const one = asRegister(operation);
    if (!one) return undefined;
    if (one.do === 'read') met.add(result);
    if (one.do !== 'compareAndSet') continue;
    if (returnedAt !== null && result !== true) return undefined;
    met.add(one.from);
  }
  const isNeeded = (operation: Operation<C>): boolean => {
    const one = asRegister(operation);
    return operation.returnedAt !== null || one?.do !== 'write' || met.has(one.value);
  };
  return operations.every(isNeeded) ? undefined : { isNeeded };
}

function describeRegister(command: RegisterCommand, result: Result | undefined): string {
  switch (command.do) {
    case 'read':
      return result === undefined ? 'read' : `read ${showValue(result)}`;
    case 'write':
      return `wrote ${showValue(command.value)}`;
    case 'compareAndSet':
      return describeCompareAndSet(command.from, command.to, result);
  }
}

/** A compare-and-set in a sentence: it succeeded, was refused, or its outcome is unknown. */
export function describeCompareAndSet(from: Value, to: Value, result: Result | undefined): string {
  const change = `${showValue(from)} to ${showValue(to)}`;
  if (result === undefined) return `asked to change ${change}`;
  return result === true ? `changed ${change}` : `failed to change ${change}`;
}
