import type { ActionName, Input } from '../../kernel/shared/input';
import { CLIENTS } from '../../nodes/own-code/messages';
import { isClientAction } from '../../nodes/own-code/own-clients/extension';
import { ASK_FROM_US, ASK_UNTIL_US, FAULT_SETS } from '../../nodes/own-code/shared/rules';
import { SHARED_BURSTS_AT_US } from '../../nodes/own-code/workloads/rate-limit';
import type { Aim } from '../../scenario/lab/outcome';
import { counted } from '../../scenario/text/wording';
import { fitOf } from './fitting';
import type { Exercise } from './list';
import { nodeIdsOf } from './scenario';
import type { FaultKind, Trial, Tried } from './types';

/** The actions of each kind, its title, and what one of its faults is called. */
const KINDS: Record<
  FaultKind,
  { actions: readonly ActionName[]; title: string; one: string; many?: string }
> = {
  crash: { actions: ['crash'], title: 'crashes', one: 'crash', many: 'crashes' },
  pause: { actions: ['pause'], title: 'pauses', one: 'pause' },
  partition: { actions: ['partition'], title: 'partitions', one: 'partition' },
  loss: { actions: ['loss'], title: 'loss', one: 'lossy link' },
  duplicate: { actions: ['duplicate'], title: 'duplicates', one: 'duplicating link' },
  delay: { actions: ['latency'], title: 'delays', one: 'slow link' },
  clock: { actions: ['skew', 'drift'], title: 'clock skew', one: 'skewed clock' },
};
export const FAULT_KINDS = Object.keys(KINDS) as FaultKind[];

const kindOf = (action: ActionName): FaultKind | undefined =>
  FAULT_KINDS.find((kind) => KINDS[kind].actions.includes(action));

/** The faults of an exercise. They hit only its nodes, and end when the clients stop asking. */
export function aimOf(exercise: Exercise, without: readonly FaultKind[] = []): Aim {
  const { faults, maxFaults, hasStorms, hasStore, hasRush, workload } = exercise;
  return {
    nodes: nodeIdsOf(exercise),
    ...(hasStore && { stores: fitOf(exercise).stores }),
    ...(hasRush && { rushOf: CLIENTS }),
    ...(workload === 'rate-limit' && { burstsAtUs: SHARED_BURSTS_AT_US }),
    actions: FAULT_SETS[faults].actions.filter((action) => !without.some((kind) => kind === kindOf(action))),
    maxFaults,
    hasStorms,
    fromUs: ASK_FROM_US,
    untilUs: ASK_UNTIL_US,
  };
}

/** A run for each node, in which that node is down, or else paused, as long as the clients ask. */
export function outagesOf({ nodes, actions, fromUs, untilUs }: Aim): Trial[] {
  const action = (['crash', 'pause'] as const).find((one) => actions.includes(one));
  if (!action) return [];
  const outage = { id: 'f1', atUs: fromUs, untilUs, action, args: [], muted: false };
  return nodes.map((target) => ({ seed: 1, inputs: [{ ...outage, target }] }));
}

/** The inputs of a run, without the actions of its clients. */
export const faultsAmong = (inputs: readonly Input[]): Input[] =>
  inputs.filter((one) => !isClientAction(one));

/** Adds the faults of a run to the counts. */
export function withTried(tried: Tried, inputs: readonly Input[]): Tried {
  const counts = FAULT_KINDS.map((kind): [FaultKind, number] => [
    kind,
    (tried[kind] ?? 0) + inputs.filter(({ action }) => kindOf(action) === kind).length,
  ]);
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

const listed = (words: readonly string[]): string => words.join(', ').replace(/, (?!.*, )/, ' and ');

/** `Faults tried: 212 crashes and 48 pauses.` Empty when there were none. */
export function triedText(tried: Tried): string {
  const words = FAULT_KINDS.flatMap((kind) => {
    const count = tried[kind];
    return count ? counted(count, KINDS[kind].one, KINDS[kind].many) : [];
  });
  return words.length > 0 ? `Faults tried: ${listed(words)}.` : '';
}

/** `Left out: crashes.` It names only kinds that the exercise has, and is empty without any. */
export function leftOutText(exercise: Exercise, without: readonly FaultKind[] = []): string {
  const own = aimOf(exercise).actions.map(kindOf);
  const kinds = FAULT_KINDS.filter((kind) => without.includes(kind) && own.includes(kind));
  return kinds.length > 0 ? `Left out: ${listed(kinds.map((kind) => KINDS[kind].title))}.` : '';
}
