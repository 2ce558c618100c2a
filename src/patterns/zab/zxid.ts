/** The name of a change: the epoch of its leader in the high 32 bits, and a counter in the low 32 [ZAB2]. */
export type Zxid = number;

const EPOCH = 2 ** 32;

export function zxidOf(epoch: number, counter: number): Zxid {
  return epoch * EPOCH + counter;
}

export function epochOf(zxid: Zxid): number {
  return Math.floor(zxid / EPOCH);
}

export function counterOf(zxid: Zxid): number {
  return zxid % EPOCH;
}

/** `2.17` is change 17 of epoch 2. */
export function zxidText(zxid: Zxid): string {
  return `${epochOf(zxid)}.${counterOf(zxid)}`;
}
