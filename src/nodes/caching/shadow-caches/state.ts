import type { Race } from '../../../patterns/cache/index';

export type ShadowState = {
  /** Null until the first read. */
  race: Race | null;
  /** The capacity and the eviction policy of the real cache. */
  capacity: number;
  policy: string;
  /** The last keys, the newest last. */
  latest: number[];
  /** Hit ratios of the last reads, in the order of the runners. */
  ratios: number[];
  readAtUs: number;
};
