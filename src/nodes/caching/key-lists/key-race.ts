/**
 * Runs several evictions on a whole list of keys. All future reads are known, so the optimum is Belady's. The
 * evictions run one after the other in short parts, so that the user can cancel the race at any time.
 */
import { createStreams, nextUniform, streamOffset } from '../../../kernel/index';
import {
  createRace,
  nextReads,
  raceOn,
  runThrough,
  useTables,
  type Race,
  type Runner,
} from '../../../patterns/cache/index';
import type { RacedRow, RacePicture, RaceResult, RaceRules } from '../view';
import { drawRace, RUNNERS } from '../shadow-caches/view';
import type { KeyList } from './key-list';

/** The number of parts of the list, each with one point in the charts. */
const STRETCHES = 60;
/** Number of reads between two checks of the clock. */
const LOOK_EVERY = 4096;
/** The race can be followed read by read up to this many reads. */
export const STEPS_MOST = 20_000;
/** The number of reads that are shown before and after the current one. */
const READS_SHOWN = 12;

export class KeyRace {
  private readonly list: KeyList;
  private readonly rules: RaceRules;
  private readonly next: Float64Array;
  private readonly rows: RacedRow[] = [];
  private running: { runner: Runner; read: number; random: () => number } | null = null;
  /** The race at the read that was shown last. */
  private looked: { race: Race; random: () => number } | null = null;

  constructor(list: KeyList, rules: RaceRules) {
    this.list = list;
    this.rules = rules;
    this.next = nextReads(list.reads, list.names.length);
  }

  /** Continues as long as `mayGoOn` allows. */
  goOn(mayGoOn: () => boolean): RaceResult {
    const { reads } = this.list;
    do this.runStretch();
    while (!this.isDone() && mayGoOn());
    const whole = RUNNERS.length * reads.length;
    const done = (this.rows.length - (this.running ? 1 : 0)) * reads.length + (this.running?.read ?? 0);
    return {
      rows: this.running ? this.rows.slice(0, -1) : this.rows.slice(),
      done: whole > 0 ? done / whole : 1,
    };
  }

  private isDone(): boolean {
    return this.running === null && this.rows.length === RUNNERS.length;
  }

  private runStretch(): void {
    const { reads } = this.list;
    if (this.isDone()) return;
    this.running ??= this.start();
    const { runner, random } = this.running;
    const row = this.rows[this.rows.length - 1];
    const { length } = row.curve;
    const startOf = (stretch: number): number => Math.ceil((stretch * reads.length) / length);
    const until = Math.min(reads.length, this.running.read + LOOK_EVERY);
    for (let { read } = this.running; read < until;) {
      const stretch = Math.floor((read * length) / reads.length);
      const end = Math.min(until, startOf(stretch + 1));
      const hits = runThrough(runner, reads, this.next, [read, end], random);
      row.curve[stretch] += hits;
      row.hits += hits;
      read = end;
    }
    this.running.read = until;
    if (until < reads.length) return;
    row.curve = row.curve.map((hits, i) => hits / (startOf(i + 1) - startOf(i)));
    this.running = null;
  }

  /** Starts the next eviction. */
  private start(): NonNullable<KeyRace['running']> {
    const { capacity, ttlReads } = this.rules;
    const { value, title, help } = RUNNERS[this.rows.length];
    const runner = createRace(capacity, ttlReads).runners.find(({ policy }) => policy === value);
    if (!runner) throw new Error(`No ${value} takes part.`);
    useTables(runner, this.list.names.length);
    const stretches = Math.min(STRETCHES, this.list.reads.length);
    this.rows.push({ id: value, title, help, hits: 0, curve: Array.from({ length: stretches }, () => 0) });
    return { runner, read: 0, random: randomOf() };
  }

  /** The state of all evictions after this many reads. */
  at(read: number): RacePicture {
    const { reads, names } = this.list;
    const until = Math.max(0, Math.min(reads.length, STEPS_MOST, Math.floor(read)));
    if (this.looked === null || this.looked.race.reads > until) {
      this.looked = { race: createRace(this.rules.capacity, this.rules.ttlReads), random: randomOf() };
    }
    const { race, random } = this.looked;
    for (let i = race.reads; i < until; i++) raceOn(race, reads[i], i + 1, random, this.next[i] + 1);
    const namesOf = (from: number, to: number): string[] =>
      Array.from(reads.subarray(Math.max(0, from), to), (key) => names[key]);
    return {
      ...drawRace(race, {
        latest: namesOf(until - READS_SHOWN, until),
        newest: until > 0 ? reads[until - 1] : -1,
        capacity: this.rules.capacity,
        used: '',
        metricOf: () => '',
        nameOf: (key) => names[Number(key)],
      }),
      coming: namesOf(until, until + READS_SHOWN),
    };
  }
}

/** The random numbers for `random`. They are the same in every race. */
function randomOf(): () => number {
  const streams = createStreams();
  const offset = streamOffset(streams, 1, 'eviction');
  return () => nextUniform(streams.words, offset);
}
