/** A fixed window forgets its count at the reset. The diagram keeps it, to show a burst across the boundary. */
import type { Context, SeenWorld } from '../../kernel/index';
import type { Limiters } from '../../patterns/rate-limiting/index';

/** By node: the count of each key in its latest window, and in the one before. */
type History = Map<string, { window: number; current: Map<number, number>; previous: Map<number, number> }>;

const NOTE = 'fixed windows';

export function noteWindowCount(
  ctx: Pick<Context, 'id' | 'observer'>,
  { byKey }: Limiters,
  key: number,
): void {
  const state = byKey.get(key)?.state;
  if (state?.algorithm !== 'fixedWindow') return;
  const history = ctx.observer.notes<History>(NOTE, () => new Map());
  let counts = history.get(ctx.id);
  // A gateway may save a counter just after its window has ended.
  if (counts?.window === state.window + 1) return;
  if (counts?.window !== state.window) {
    const previous = counts?.window === state.window - 1 ? counts.current : new Map<number, number>();
    counts = { window: state.window, current: new Map(), previous };
    history.set(ctx.id, counts);
  }
  counts.current.set(key, state.count);
}

/** The final count of a key in the window before this one. */
export function countBefore({ notes }: SeenWorld, node: string, key: number, window: number): number {
  const counts = (notes.get(NOTE) as History | undefined)?.get(node);
  if (counts?.window === window) return counts.previous.get(key) ?? 0;
  return counts?.window === window - 1 ? (counts.current.get(key) ?? 0) : 0;
}
