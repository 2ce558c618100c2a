import type { Diagnosis } from './diagnosis';
import type { Model } from './model';
import type { Operation } from './operation';

/** The most states and operations that a reader can take in. */
const MOST_ENDINGS = 3;
const MOST_OPERATIONS = 5;

/**
 * The reason why a history is not linearizable: the operation that does not fit, the state of the object at that
 * time, and an order that shows it.
 */
export function describeMisfit<S, C>(
  model: Model<S, C>,
  operations: readonly Operation<C>[],
  { misfit, order, endings, isEveryEnding }: Diagnosis<S>,
): string {
  const tell = (index: number): string => describeOperation(model, operations[index]);
  const ending = `${model.noun} ${describeEndings(endings.map((state) => model.show(state)))}`;
  const claim = `${tell(misfit)}, which fits in no order`;
  if (order.length === 0) return `${claim}: by its return, ${ending}.`;
  const told = order.slice(-MOST_OPERATIONS).map(tell).join(', ');
  const longest = order.length > MOST_OPERATIONS ? `… then ${told}` : told;
  return isEveryEnding
    ? `${claim}: by its return, ${ending} in every order that explains the earlier returns. One of them: ${longest}.`
    : `${claim}. One that explains the earlier returns: ${longest}. By then, ${ending}.`;
}

/** The reason why there is no verdict. */
export function describeGivingUp(configurations: number): string {
  return `Unknown: gave up after ${configurations} states, with no order found and not all of them ruled out.`;
}

function describeOperation<S, C>(
  model: Model<S, C>,
  { client, command, result, returnedAt }: Operation<C>,
): string {
  return `${client} ${model.describeOperation(command, result)}${returnedAt === null ? ' (never returned)' : ''}`;
}

/** `held 1, or held 2, or held 3, or was otherwise` */
function describeEndings(endings: readonly string[]): string {
  const told = endings.slice(0, MOST_ENDINGS);
  if (endings.length > told.length) told.push('was otherwise');
  return told.join(', or ');
}
