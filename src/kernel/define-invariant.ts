/** The common form of an invariant: it holds until it has written down why it is broken. */
import { defineRawInvariant, type AnyInvariant, type Invariant } from './invariant';
import type { SeenWorld } from './kinds';

/** The reason why the invariant broke, in a sentence. It is empty while the invariant holds. */
type Broken = { broken: string };

interface InvariantSpec<M> extends Omit<Invariant<M & Broken>, 'init' | 'check' | 'says'> {
  /** What else it remembers. */
  init?: () => Omit<M, 'broken'>;
  /** Sets `broken` when the invariant breaks. `only` is the only node that can have changed, or −1. */
  check?: (memo: M & Broken, world: SeenWorld, only: number) => void;
  /** How far it has been checked, in words, while it holds. */
  holds: (memo: M) => string;
}

export function defineInvariant<M extends object>({
  init,
  check,
  holds,
  ...rest
}: InvariantSpec<M>): AnyInvariant {
  return defineRawInvariant<M & Broken>({
    ...rest,
    init: () => ({ broken: '', ...init?.() }) as M & Broken,
    check: (memo, world, only) => {
      check?.(memo, world, only);
      return memo.broken === '';
    },
    says: (memo) => memo.broken || holds(memo),
  });
}
