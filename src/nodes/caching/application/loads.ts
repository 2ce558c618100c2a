/** Counts the loads of a key that begin while another one is in progress. */
import { stateOf, type SeenNode } from '../../../kernel/index';
import { APPLICATION } from '../kinds';
import type { ApplicationContext, ApplicationState, Task } from './state';

export function beginLoad(ctx: ApplicationContext, { loads }: ApplicationState, key: number): void {
  const { database } = ctx.params;
  const isNeedless = ctx.observer.nodes.some(
    (node) => stateOf(node, APPLICATION)?.loads.has(key) === true && node.params.database === database,
  );
  if (isNeedless) ctx.count('needlessLoads');
  loads.set(key, (loads.get(key) ?? 0) + 1);
}

export function endLoad({ loads }: ApplicationState, key: number): void {
  const left = (loads.get(key) ?? 0) - 1;
  if (left > 0) loads.set(key, left);
  else loads.delete(key);
}

/** The tasks of these applications that wait for a read of the database. */
export function loadsOf(nodes: readonly SeenNode[]): Task[] {
  return nodes
    .flatMap((node) => [...(stateOf(node, APPLICATION)?.tasks.values() ?? [])])
    .filter(({ step }) => step === 'readDatabase');
}
