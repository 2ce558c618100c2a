/** The public types. They import nothing, so that no change inside reaches them unnoticed. */

/** A text is read as on the command line: `50%`, `2s`, `on`. */
export type KnobValue = number | string | boolean;

/** A system of your own: the content of a scenario file. `docs/reference/fields.md` has the range of each field. */
export interface Scenario {
  $schema?: string;
  /** 2. A scenario of version 1 is converted. */
  version?: number;
  title?: string;
  seed?: number;
  /** Simulated seconds per real second, in the playground. */
  pace?: number;
  /** The time at the start that the metrics leave out. */
  warmUpSec?: number;
  /** Added to the delay of each link between two zones. */
  zoneLatencyMs?: number;
  /** The target that the report checks each failure against; `recoverySec` is 10 when left out. It changes no run. */
  slo?: { successPercent: number; latencyMs: number; recoverySec?: number };
  /** Prices of the builder's parts. They change no run. */
  prices?: Readonly<Record<string, number>>;
  /** The code of nodes of the kind `own-node`, by name. `language` is `js` or `ts`. */
  programs?: Readonly<Record<string, { language: string; source: string }>>;
  nodes: readonly ScenarioNode[];
  /** The lab whose invariants it has. */
  copyOf?: string;
  /** Links without a latency get 20 ms from clients and 1 ms inside. With false they get none. */
  defaultDelays?: boolean;
  /** Links that the nodes need and that are missing here are added. */
  links?: readonly ScenarioLink[];
}

export interface ScenarioNode {
  id: string;
  /** One of those in `docs/reference`, such as `service`. */
  kind: string;
  /** Makes a group of so many equal nodes: `api1`, `api2`, … */
  count?: number;
  /** The number of its first member; 1 when left out. */
  firstNumber?: number;
  /** From the place of one member to that of the next. */
  atStep?: readonly number[];
  /** The same as a list in `zone`. */
  zones?: readonly string[];
  group?: string;
  /** False for a member of a group that joins later. */
  present?: boolean;
  /** The place of its card: x and y. */
  at?: readonly number[];
  /** Its knobs. The type of imported JSON needs `undefined` here; as a value it is refused. */
  params?: Readonly<Record<string, KnobValue | undefined>>;
  /** The name of its program, by default `main`. */
  program?: string;
  memoryLimitBytes?: number;
  /** With a list, the members go to these zones in turn. */
  zone?: string | readonly string[];
  /** Further zones of its group, which the builder fills when the count grows. It changes no run. */
  spareZones?: readonly string[];
  /** Of a service, by callee and by name: see `docs/reference/service-calls.md`. */
  callSettings?: Readonly<Record<string, object | undefined>>;
  routing?: Readonly<Record<string, object | undefined>>;
  operations?: Readonly<Record<string, readonly object[] | undefined>>;
  /** Its entry in the builder's palette, and a note on its card. */
  part?: string;
  note?: string;
  /** A provider runs it redundantly, so a report does not break it. It changes no run. */
  managed?: boolean;
  /** The parameters whose values are guesses, and `count` for the size of its group. It changes no run. */
  guessed?: readonly string[];
}

export interface ScenarioLink {
  /** Two nodes or groups. */
  between: readonly string[];
  oneWay?: boolean;
  /** The mean delay of one way. */
  latencyMs?: number;
  /** A distribution, such as `constant` or `exponential`. */
  latencyShape?: string;
  latencyCv?: number;
  lossRatio?: number;
  duplicateRatio?: number;
  reorderRatio?: number;
  reorderWindowMs?: number;
  bytesPerSec?: number;
  /** Messages may overtake each other. */
  unordered?: boolean;
}

export interface RunOptions {
  /** From 0 to 4294967295. By default that of the lab or scenario. */
  seed?: number;
  /** Simulated time. By default `30s`; in a search, what the outcome needs. */
  until?: string;
  /** The id of a variant of the lab, such as `leaky-bucket`. `set` applies on top of it. */
  variant?: string;
  /** Knobs that are turned before the start: `{ 'lb.strategy': 'powerOfTwo' }`. */
  set?: Readonly<Record<string, KnobValue>>;
  /** Faults and other inputs: `['5s crash s1']`. */
  inputs?: readonly string[];
  /** Ids of the invariants to check on a scenario. A lab has its own. */
  promises?: readonly string[];
  /** Adds `signals` to the result. */
  signals?: boolean;
}

export interface SweepOptions extends Omit<RunOptions, 'seed' | 'signals'> {
  /** Up to two knobs, each with a list of values or a range such as `2..6:2`. */
  vary?: Readonly<Record<string, readonly KnobValue[] | string>>;
  /** A range. By default `1..20`; in a search `1..10000`. */
  seeds?: string;
  /** A part of the work, such as `2/8`. */
  shard?: string;
  /** The number of threads, by default one for each core. It changes no result. */
  workers?: number;
}

export interface SearchOptions extends Omit<SweepOptions, 'vary' | 'inputs'> {
  /** An outcome of the lab, or `invariant:` and the id of an invariant that is to break. */
  outcome: string;
  /** The most faults in a run, by default 4. */
  faults?: number;
  /** All faults end in time. */
  healed?: boolean;
}

export interface LinkOptions {
  /** The scenario of a result that was stored or copied. */
  scenario?: Scenario;
  /** The address of the playground. By default the one on this machine, `http://127.0.0.1:4170/`. */
  base?: string;
}

/**
 * A counter has `count` and `rate`, a gauge `mean` and `last`, and a histogram `count`, `mean`, percentiles, `min` and
 * `max`. A figure that cannot be known is null.
 */
export interface Metric {
  count?: number;
  /** Per second. */
  rate?: number | null;
  mean?: number | null;
  last?: number | null;
  /** For how long a gauge was unknown, if ever. */
  unknownSec?: number;
  p50?: number;
  p95?: number;
  p99?: number;
  min?: number;
  max?: number;
}

/** A finished run. Times are simulated microseconds. */
export interface Summary {
  /** The name of the lab, or `scenario`. */
  lab: string;
  seed: number;
  untilUs: number;
  warmUpUs: number;
  knobs: Record<string, KnobValue>;
  inputs: readonly string[];
  events: number;
  /** Equal for runs in which the same happened. */
  traceHash: string;
  /** By name, such as `responseTimeMs`. A counter or a histogram that got nothing may be missing. */
  metrics: Record<string, Metric>;
  /** The nodes at the end, by id. */
  nodes: Record<string, { up: boolean; mode: string }>;
  /** The invariants. */
  invariants: { id: string; held: boolean; firstBrokenAtUs: number | null }[];
}

export interface RunResult extends Summary {
  /** The id of the lab's variant that the settings at the end select; null if they select none, and for a scenario. */
  variant: string | null;
  /** What followed from the newest input, in words; null when no input has happened. */
  told: string | null;
  /** Why requests of a scenario fail before any input; missing when none does. */
  failing?: string;
  /** Only with the option `signals`. */
  signals?: SignalSeries;
}

/**
 * What the charts show, with one item for each whole window of 1 s. A request counts when it ends. Windows are 10 s
 * long in a run of more than 24 h, and 60 s in one of more than 240 h.
 */
export interface SignalSeries {
  /** The end of each window. */
  atSec: number[];
  /** Requests that began, per second. */
  offered: number[];
  /** Requests that succeeded, per second, fallbacks included. */
  throughput: number[];
  /** The share of errors among the requests that ended, from 0 to 1. */
  errorRate: number[];
  /** Latency of successes and slow errors, such as timeouts; null where there was none. */
  p50Ms: (number | null)[];
  p99Ms: (number | null)[];
  /** From 0 to 1; null without a cache lookup. */
  hitRatio: (number | null)[];
}

export interface SweepRun extends Summary {
  /** In a shard: the mark by which `faultline merge` joins the runs. */
  sweep?: { id: string; run: number; runs: number; shard: string };
}

export interface SearchResult {
  outcome: string;
  /** The lowest seed with the outcome; null when none has it. */
  seed: number | null;
  /** When the outcome occurs, in simulated microseconds. */
  atUs: number | null;
  /** The faults that it needs, as `run` takes them. */
  inputs: string[];
  /** The number of seeds that were tried. */
  tried: number;
}

export type SimulateOptions = {
  /** An id such as `counter`, or the number of the exercise. */
  exercise: string | number;
  /** The number of runs, or a range such as `101..200`. By default 100, in three exercises 10. */
  seeds?: number | string;
  /** Kinds of fault to leave out. */
  without?: readonly ('crash' | 'pause' | 'partition' | 'loss' | 'duplicate' | 'delay' | 'clock')[];
  /** The time that the nodes get to agree at the end, from `3s`, the default, to `50s`. */
  wait?: string;
  /** Judges by the limits of Gossip Glomers. With `thrift`, `glomers` is challenge 3e. */
  limits?: 'glomers' | 'glomers-3d';
  /** The number of threads, by default one for each core. It changes no result. */
  workers?: number;
  /** The address of the playground, for the link to a failure. */
  base?: string;
} & (
  | {
      /** JavaScript or TypeScript: a path from the working folder, or a file URL. Its imports are bundled. */
      file: string | { href: string };
      code?: never;
    }
  | {
      /** The text of a node, without imports. */
      code: string;
      /** By default `js`. */
      language?: 'js' | 'ts';
      file?: never;
    }
);

export interface SimulateResult {
  exercise: string;
  /** `unsure`: no run failed, but the check of one gave up, or hardly anything was answered. That is no pass. */
  verdict: 'passed' | 'failed' | 'unsure';
  /** The verdict in a sentence. */
  says: string;
  /** The kinds of fault that were left out, and the time that the nodes had to agree at the end. */
  without: string[];
  waitSec: number;
  /** The option `limits`; null for those of the exercise. */
  limits: string | null;
  /** Of the run without faults, beside their limits. */
  figures: readonly {
    id: string;
    title: string;
    unit: string;
    value: number;
    limit: number;
    isMinimum: boolean;
  }[];
  /** The faults of the runs that were made, by kind: `{ crash: 212, clock: 77 }`. */
  tried: Record<string, number>;
  /** How much the seeds have tried. Times are simulated. */
  extent: {
    /** In all runs, and the most in one. */
    requests: number;
    mostRequests: number;
    longestRunSec: number;
    /** The longest time between two requests. */
    longestQuietSec: number;
    /** The long runs that a limit of the sandbox has ended early. */
    cutShort: number;
  };
  /** Values that JSON has changed, and rules of Maelstrom that are broken, each in a sentence. They do not affect the verdict. */
  warnings: string[];
  /** The seed of the failure; else null. */
  seed: number | null;
  /** The faults that are left after shrinking, as `run` takes them. */
  faults: string[];
  /** The moment of the failure, and the hash there. Null without one, and when the watchdog has stopped the code. */
  atUs: number | null;
  traceHash: string | null;
  /** The earlier event that led to the failure, if the run shows one. */
  cause: string | null;
  /** Options of `test` with which this failure would not come, each in a sentence. */
  hints: string[];
  /** The last lines of `console.log` before the failure. */
  printed: string[];
  /** Opens the failure in the playground. Where it would be too long, `recording` is the path of a file. */
  link: string | null;
  recording: string | null;
  /** Only with `unsure`: the run that gave no verdict. Its link opens at its end. */
  doubted?: { seed: number; faults: string[]; link: string | null; recording: string | null };
}

export interface Noted {
  /** What the command line says on standard error, such as that an input had no effect. */
  readonly notes: readonly string[];
}

export interface LabInfo {
  /** The name that `run` takes. */
  id: string;
  title: string;
  family: string;
  summary: string;
  question: string;
  /** Its place in its family. */
  order: number;
  keywords: readonly string[];
  products: readonly string[];
  symptoms: readonly string[];
  /** In the order of the lab's menu; empty when it has none. The option `variant` takes an id. */
  variants: readonly { id: string; title: string }[];
}
