/** The common form of a promise: it holds until it has written down why it is broken. */
import { defineInvariant, type AnyInvariant, type Invariant } from './invariant';
import type { SeenWorld } from './kinds';

/** The reason why the promise broke, in a sentence. It is empty while the promise holds. */
type Broken = { broken: string };

interface PromiseSpec<M> extends Omit<Invariant<M & Broken>, 'init' | 'check' | 'says'> {
  /** What else it remembers. */
  init?: () => Omit<M, 'broken'>;
  /** Sets `broken` when the promise breaks. `only` is the only node that can have changed, or −1. */
  check?: (memo: M & Broken, world: SeenWorld, only: number) => void;
  /** How far it has been checked, in words, while it holds. */
  holds: (memo: M) => string;
}

export function definePromise<M extends object>({
  init,
  check,
  holds,
  ...rest
}: PromiseSpec<M>): AnyInvariant {
  return defineInvariant<M & Broken>({
    ...rest,
    init: () => ({ broken: '', ...init?.() }) as M & Broken,
    check: (memo, world, only) => {
      check?.(memo, world, only);
      return memo.broken === '';
    },
    says: (memo) => memo.broken || holds(memo),
  });
}
