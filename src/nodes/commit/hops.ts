/** The messages of the last transactions, as an observer notes them for the picture. */
import { US_PER_S, type Context, type SeenWorld, type ReceivedNote } from '../../kernel/index';
import type { CommitMessages, CommitNote } from './messages';
import type { CoordinatorPicture, Hop } from './view';

type Hops = Map<number, (Omit<Hop, 'fate'> & { hasArrived: boolean })[]>;
type Noting = Pick<Context, 'id' | 'nowUs' | 'observer'>;

/** So many transactions are kept: those that have sent last. */
const KEPT = 120;
/** A message that has not arrived after this time is shown as lost. */
const LOST_US = 3 * US_PER_S;

const nameOf = (group: string): string => `messages of ${group}`;

/** @param group of the participants */
export function noteSent(ctx: Noting, group: string, to: string, { transaction, says }: CommitNote): void {
  const all = ctx.observer.notes<Hops>(nameOf(group), () => new Map());
  const hops = all.get(transaction) ?? [];
  all.delete(transaction);
  all.set(transaction, hops);
  if (all.size > KEPT) all.delete(all.keys().next().value ?? 0);
  if (!hops.some((hop) => hop.says === says && hop.from === ctx.id && hop.to === to))
    hops.push({ from: ctx.id, to, says, atUs: ctx.nowUs, hasArrived: false });
}

export function noteArrived(ctx: Noting, group: string, { from, body }: ReceivedNote<CommitMessages>): void {
  const hops = ctx.observer.notes<Hops>(nameOf(group), () => new Map()).get(body.transaction);
  const own = hops?.find((hop) => hop.says === body.says && hop.from === from && hop.to === ctx.id);
  if (own) own.hasArrived = true;
}

export function hopsIn({ notes, nodes, nowUs }: SeenWorld, group: string): CoordinatorPicture['hops'] {
  const down = nodes.flatMap(({ id, up }) => (up ? [] : [id]));
  const all = notes.get(nameOf(group)) as Hops | undefined;
  return [...(all ?? [])].map(([transaction, hops]) => [
    transaction,
    hops.map(({ hasArrived, ...hop }): Hop => {
      if (hasArrived) return hop;
      return { ...hop, fate: down.includes(hop.to) || nowUs - hop.atUs > LOST_US ? 'lost' : 'on-its-way' };
    }),
  ]);
}
