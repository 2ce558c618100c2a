/** The messages of the last transactions, as an observer notes them for the picture. */
import { pendingMessages, type Context, type SeenWorld, type ReceivedNote } from '../../kernel/index';
import type { CommitMessages, CommitNote } from './messages';
import type { CoordinatorPicture, Hop } from './view';

type Hops = Map<number, (Omit<Hop, 'fate'> & { hasArrived: boolean })[]>;
type Noting = Pick<Context, 'id' | 'nowUs' | 'observer'>;

/** So many transactions are kept: those that have sent last. */
const KEPT = 120;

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

export function hopsIn(world: SeenWorld, group: string): CoordinatorPicture['hops'] {
  const { notes, nodes } = world;
  const pending = new Set(
    pendingMessages(world).flatMap(({ from, to, role, type, body }) =>
      role === 'note' ? `${from} ${to} ${type} ${(body as Partial<CommitNote> | null)?.transaction}` : [],
    ),
  );
  const down = nodes.flatMap(({ id, up }) => (up ? [] : [id]));
  const all = notes.get(nameOf(group)) as Hops | undefined;
  return [...(all ?? [])].map(([transaction, hops]) => [
    transaction,
    hops.map(({ hasArrived, ...hop }): Hop => {
      if (hasArrived) return hop;
      const isComing =
        pending.has(`${hop.from} ${hop.to} ${hop.says} ${transaction}`) && !down.includes(hop.to);
      return { ...hop, fate: isComing ? 'on-its-way' : 'lost' };
    }),
  ]);
}
