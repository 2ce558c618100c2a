/** The limits that all nodes of a run share. They end runaway code within a few seconds. */
import type { Context } from '../../../kernel/index';
import type { Effect } from '../guest/effects';
import { LIMITS, pastLimit, type Limit } from '../guest/limits';
import { UNTIL_US } from '../shared/rules';

/** The smallest effect costs the engine about as much as a message of this size. */
const BYTES_OF_EFFECT = 64;

/** Messages have the limit of a flood. */
const LIMIT_OF: Partial<Record<Effect['does'], Limit>> = {
  print: 'printsOfRun',
  store: 'writesOfRun',
  claim: 'claimsOfRun',
  'take role': 'rolesOfRun',
  'set timer': 'timersOfRun',
};

/** A run that is played on may have as many effects in each further stretch of the length of a check. */
type Spent = { polls: number; bytes: number; stretch: number; effects: number; counts: Map<Limit, number> };

export const spentIn = ({ observer }: Pick<Context, 'observer'>): Spent =>
  observer.notes('spent by guests', (): Spent => ({
    polls: 0,
    bytes: 0,
    stretch: 0,
    effects: 0,
    counts: new Map(),
  }));

/** @throws GuestStopped */
export function spend(
  ctx: Pick<Context, 'observer' | 'nowUs'>,
  polls: number,
  length: number,
  effects: readonly Effect[],
): void {
  const spent = spentIn(ctx);
  const stretch = Math.floor(ctx.nowUs / UNTIL_US);
  if (stretch > spent.stretch) Object.assign(spent, { stretch, effects: 0, counts: new Map() });
  for (const { does } of effects) {
    const limit = LIMIT_OF[does];
    if (!limit) continue;
    spent.effects++;
    spent.counts.set(limit, (spent.counts.get(limit) ?? 0) + 1);
  }
  if (spent.effects > LIMITS.effectsOfRun) {
    const [[limit]] = [...spent.counts].sort(([, a], [, b]) => b - a);
    throw pastLimit(limit, effects.findLast(({ does }) => LIMIT_OF[does] === limit)?.line);
  }
  if ((spent.polls += polls) > LIMITS.pollsOfRun) throw pastLimit('pollsOfRun');
  if ((spent.bytes += Math.max(length, BYTES_OF_EFFECT * effects.length)) > LIMITS.effectBytesOfRun)
    throw pastLimit('effectBytesOfRun', effects.at(-1)?.line);
}
