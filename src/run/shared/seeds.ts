/**
 * Distributes seeds over workers. Seeds are assigned in order and the lowest hit wins, so that the result is the same
 * for any number of workers. This file does not depend on the simulation.
 */

/** `count` seeds, starting at `from`, with a distance of `step`. */
export interface Seeds {
  from: number;
  step: number;
  count: number;
}

/** The result of trying some seeds in order: the number of seeds tried, and the hit that ended the search. */
export interface SeedBlockResult<H> {
  tried: number;
  hit: H | null;
}

/**
 * The seeds of shard `shardNumber` of `shardCount`: every `shardCount`-th seed of a range.
 * No seed is in two shards, and all shards together have every seed.
 * @param to the last seed of the range
 */
export function shardOf(from: number, to: number, shardNumber: number, shardCount: number): Seeds {
  const first = from + shardNumber - 1;
  return { from: first, step: shardCount, count: Math.max(0, Math.floor((to - first) / shardCount) + 1) };
}

/** The seeds that remain after the first `tried` ones. */
export function remainingSeeds({ from, step, count }: Seeds, tried: number): Seeds {
  return { from: from + tried * step, step, count: count - tried };
}

/** Hands out blocks of seeds to workers, and keeps the best result. */
export class SeedScheduler<H extends { seed: number }> {
  /** Number of runs made so far, by all workers. */
  runs = 0;
  /** The hit with the lowest seed so far. */
  hit: H | null = null;
  private readonly seeds: Seeds;
  private readonly blockSize: number;
  private assignedCount = 0;

  constructor(seeds: Seeds, blockSize = 64) {
    this.seeds = seeds;
    this.blockSize = blockSize;
  }

  /** The next block; null when no remaining block can contain a lower hit. */
  take(): Seeds | null {
    const rest = remainingSeeds(this.seeds, this.assignedCount);
    const block = { ...rest, count: Math.min(this.blockSize, rest.count) };
    if (!this.mayHaveLowerHit(block)) return null;
    this.assignedCount += block.count;
    return block;
  }

  /** Tells whether these seeds can contain a lower hit than the known one. */
  mayHaveLowerHit(seeds: Seeds): boolean {
    return seeds.count > 0 && (this.hit === null || seeds.from < this.hit.seed);
  }

  record({ tried, hit }: SeedBlockResult<H>): void {
    this.runs += tried;
    if (hit && (this.hit === null || hit.seed < this.hit.seed)) this.hit = hit;
  }

  /**
   * The number of seeds that a single worker would have tried to get this result. It is the same for any number of
   * workers.
   */
  get tried(): number {
    const { from, step, count } = this.seeds;
    return this.hit === null ? count : (this.hit.seed - from) / step + 1;
  }

  /**
   * Lets one worker try blocks until none is left. A worker may stop early and then gets the rest of its block again.
   */
  async workThrough(searchBlock: (seeds: Seeds) => Promise<SeedBlockResult<H>>): Promise<void> {
    for (let block = this.take(); block !== null; block = this.take()) {
      let rest = block;
      while (this.mayHaveLowerHit(rest)) {
        const searched = await searchBlock(rest);
        this.record(searched);
        if (searched.hit) break;
        rest = remainingSeeds(rest, searched.tried);
      }
    }
  }
}
