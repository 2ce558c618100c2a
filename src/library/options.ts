/** Options that several commands share. */
import { availableParallelism } from 'node:os';
import { US_PER_S } from '../kernel/shared/time';
import type { Shard } from '../run/sweep/shards';
import { parseDurationUs, readWhole } from '../scenario/text/number';
import { UsageError } from './usage-error';

/** The port of the playground, unless it is taken. */
export const PORT = 4170;
const MOST_WORKERS = 256;
const MOST_SEED = 4294967295;

/** The address of the playground for links; by default the one on this machine. @param name of the option */
export function readBase(base = `http://127.0.0.1:${PORT}/`, name = 'base'): string {
  if (/^https?:\/\/[^\s#]+$/i.test(base) && URL.canParse(base)) return base;
  throw new UsageError(
    `${name} must be an address without #, such as https://example.org/faultline/, not "${base}".`,
  );
}

export function readCount(name: string, text: string, least: number, most: number): number {
  const count = readWhole(text);
  if (count >= least && count <= most) return count;
  throw new UsageError(`${name} must be a whole number from ${least} to ${most}, not "${text}".`);
}

/** The number of threads; by default the number of cores. */
export function readWorkers(text = String(availableParallelism())): number {
  return readCount('--workers', text, 1, MOST_WORKERS);
}

/** The first and the last seed of a range. */
export function readSeeds(range: string): [from: number, to: number] {
  const ends = range.split('..').map(readWhole);
  const [from, to] = ends;
  if (ends.length === 2 && from >= 0 && from <= to && to <= MOST_SEED) return [from, to];
  throw new UsageError(`--seeds must be a range such as 1..1000, up to ${MOST_SEED}, not "${range}".`);
}

export function readShard(text: string): Shard {
  const numbers = text.split('/').map(readWhole);
  const [part, of] = numbers;
  if (numbers.length === 2 && part >= 1 && part <= of) return { part, of };
  throw new UsageError(`--shard must be a part and the number of parts, such as 2/8, not "${text}".`);
}

export function readSeed(text: string | undefined, otherwise: number): number {
  if (text === undefined) return otherwise;
  const seed = readWhole(text);
  if (seed >= 0 && seed <= MOST_SEED) return seed;
  throw new UsageError(`The seed must be a whole number from 0 to ${MOST_SEED}, not "${text}".`);
}

export const DEFAULT_UNTIL_US = 30 * US_PER_S;

/** A longer run is a typing error: nobody would see its end. */
const LONGEST_DAYS = 30;

export function readUntil(text: string | undefined, otherwiseUs: number): number {
  if (text === undefined) return otherwiseUs;
  const us = parseDurationUs(text);
  if (us !== null && us > LONGEST_DAYS * 86_400 * US_PER_S)
    throw new UsageError(`--until must be at most ${24 * LONGEST_DAYS}h, not "${text}".`);
  if (us !== null && us > 0) return us;
  throw new UsageError(`--until must be a duration such as 30s, not "${text}".`);
}
