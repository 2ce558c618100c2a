import type { DataWay } from '../../kernel/index';

/** For a source that mixes reads and writes by a ratio. */
export const READS_AND_WRITES: DataWay<{ writeRatio: number }> = {
  onlyWrites: ({ writeRatio }) => writeRatio === 1,
};
