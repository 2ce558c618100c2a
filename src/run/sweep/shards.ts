/**
 * Merges the outputs of a sharded sweep. Each shard writes one JSON line per run, tagged with the sweep's id and the
 * run's number, so that foreign, duplicate and missing lines can be detected.
 */
import { murmur3 } from '../../kernel/shared/hash';
import { ENGINE_REVISION } from '../../scenario/formats/revision';
import { runCount, type SweepPlan } from '../shared/sweep/sweep-plan';
import type { RunSummary } from '../metrics/view';

/** Shard number `part` out of `of` shards. */
export interface Shard {
  part: number;
  of: number;
}

/** The tag that a shard adds to each line, beside the run's summary. */
export interface ShardTag {
  /** The id of the sweep. All its shards have the same id; other sweeps and other versions have different ones. */
  id: string;
  /** Number of the run in the sweep, from 1, and the number of all runs. */
  run: number;
  runs: number;
  /** The shard that made the run, such as `2/8`. */
  shard: string;
}

/** A run as one line of a shard. */
export type ShardLine = RunSummary & { sweep: ShardTag };

/** Returns a function that makes the tag for a run, given the run's index in the sweep, from 0. */
export function createShardTagger(plan: SweepPlan, { part, of }: Shard): (run: number) => ShardTag {
  const text = JSON.stringify([ENGINE_REVISION, plan]);
  const id = [1, 2].map((seed) => murmur3(text, seed).toString(16).padStart(8, '0')).join('');
  const runs = runCount(plan);
  return (run) => ({ id, run: run + 1, runs, shard: `${part}/${of}` });
}

/** Reads a line; null when it is not a line of a shard. */
export function parseShardLine(text: string): ShardLine | null {
  let line: unknown;
  try {
    line = JSON.parse(text);
  } catch {
    return null;
  }
  return isShardLine(line) ? line : null;
}

function isShardLine(line: unknown): line is ShardLine {
  if (typeof line !== 'object' || line === null || !('sweep' in line)) return false;
  const { sweep } = line;
  if (typeof sweep !== 'object' || sweep === null) return false;
  const { id, run, runs, shard } = sweep as Partial<Record<keyof ShardTag, unknown>>;
  const isValidRun =
    Number.isInteger(run) && Number.isInteger(runs) && Number(run) >= 1 && Number(run) <= Number(runs);
  return isValidRun && typeof id === 'string' && typeof shard === 'string' && /^\d+\/[1-9]\d*$/.test(shard);
}

/** The line as an unsharded sweep would have written it, without the tag. */
export function untaggedLine({ sweep: _, ...summary }: ShardLine): string {
  return JSON.stringify(summary);
}

/** Collects the lines of shards from any number of files, and reports problems. */
export class ShardMerger<P extends { name: string }> {
  private first: ShardTag | null = null;
  private readonly locationByRun = new Map<number, P>();

  /**
   * Records a line.
   * @param location the position of the line, and the name of its file
   * @returns an error message, or null
   */
  record(line: ShardLine | null, location: P): string | null {
    if (!line) return `A line is not of a shard of a sweep: ${location.name}.`;
    const { sweep } = line;
    this.first ??= sweep;
    if (sweep.id !== this.first.id || sweep.runs !== this.first.runs) {
      return `A line is of another sweep than those before it: ${location.name}.`;
    }
    const before = this.locationByRun.get(sweep.run);
    if (before) return `Two lines are the same run: ${before.name} and ${location.name}.`;
    this.locationByRun.set(sweep.run, location);
    return null;
  }

  /** Called after the last line. @returns an error message if runs are missing, or null */
  missingRunsError(): string | null {
    if (!this.first) return 'There is no line in any of the files.';
    const { runs, shard } = this.first;
    const missing = runs - this.locationByRun.size;
    if (missing === 0) return null;
    const shardCount = Number(shard.split('/')[1]);
    const missingShards = new Set<number>();
    for (let run = 1; run <= runs; run++)
      if (!this.locationByRun.has(run)) missingShards.add(((run - 1) % shardCount) + 1);
    const named = [...missingShards]
      .sort((a, b) => a - b)
      .slice(0, 5)
      .map((part) => `${part}/${shardCount}`);
    const others = missingShards.size > named.length ? [`${missingShards.size - named.length} more`] : [];
    return `Of ${runs} runs ${missing} are missing, all from shard ${[...named, ...others].join(', ')}.`;
  }

  /** The positions of the lines, in the order of the whole sweep. */
  *locations(): Generator<P> {
    for (let run = 1; run <= this.locationByRun.size; run++) {
      const location = this.locationByRun.get(run);
      if (location) yield location;
    }
  }
}
