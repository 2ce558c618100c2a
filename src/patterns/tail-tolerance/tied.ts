/** Tied requests from the view of a receiver: a request that another node has begun need not be served here. */

/** A copy of a request: its sender, and the numbers of the call and the attempt. */
export type Copy = {
  from: string;
  call: number;
  attempt: number;
};

/** Copies that another node had begun before they arrived here. */
export type Begun = Set<string>;

/** The number of remembered copies. An older copy was served here before the cancellation arrived. */
const REMEMBERED = 1000;

function nameOf({ from, call, attempt }: Copy): string {
  return `${from} ${call} ${attempt}`;
}

/** [TT8] Another node has begun the other copy. This copy is not here, but may still arrive. */
export function noteBegun(begun: Begun, copy: Copy): void {
  begun.add(nameOf(copy));
  if (begun.size <= REMEMBERED) return;
  for (const oldest of begun) {
    begun.delete(oldest);
    return;
  }
}

/** [TT8] A copy has arrived. Tells whether it must be ignored. */
export function forgetsCopy(begun: Begun, copy: Copy): boolean {
  return begun.size > 0 && begun.delete(nameOf(copy));
}
