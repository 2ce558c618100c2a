/** The types of a scenario: the system that a run starts from. */
import type { DistributionName } from '../../kernel/random/distributions';
import type { ParamValue } from '../../kernel/shared/params';
import type { Program } from '../../nodes/own-code/guest/program';
import type { ServiceTables } from '../../nodes/toolkit/shared/operations';
import type { Slo } from './slo';

export type { Program };

/** A node of a scenario. `at` is the top left corner of its card, in units of the canvas. */
export interface ScenarioNode extends ServiceTables {
  id: string;
  kind: string;
  /** The node's group; without it the node stands alone. */
  group?: string;
  /** False for a member of a group that joins later. */
  present?: boolean;
  at: readonly [x: number, y: number];
  params?: Readonly<Record<string, ParamValue>>;
  memoryLimitBytes?: number;
  /** Its place, such as a data centre. Inputs can name a zone in place of its nodes. In a file, a list spreads the members of a `count` over these zones in turn. */
  zone?: string;
  /** Further zones of its group, which the builder fills when the count grows. It changes no run. */
  spareZones?: readonly string[];
  /** For a kind that runs code: the name of its program, `main` when left out. */
  program?: string;
  /** Its entry in the builder's palette, and a note on its card. Neither changes a run. */
  part?: string;
  note?: string;
  /** A provider runs it redundantly, so it has no count or zone, and a report does not break it. It changes no run. */
  managed?: boolean;
  /** The parameters whose values are guesses, and `count` for the size of its group. It changes no run. */
  guessed?: readonly string[];
}

/** Among the guesses of a node, the size of its group. No kind has a parameter of this name. */
export const COUNT = 'count';

/** A link between two nodes: one path in each direction, with equal properties, unless it is one-way. */
export interface ScenarioLink {
  between: readonly [from: string, to: string];
  oneWay?: boolean;
  /** Mean one-way delay. */
  latencyMs?: number;
  latencyShape?: DistributionName;
  latencyCv?: number;
  lossRatio?: number;
  duplicateRatio?: number;
  reorderRatio?: number;
  reorderWindowMs?: number;
  bytesPerSec?: number;
  /** Messages may overtake each other. By default they do not. */
  unordered?: boolean;
}

export const SCENARIO_VERSION = 2;

export interface Scenario {
  version: typeof SCENARIO_VERSION;
  title: string;
  seed: number;
  /** Initial speed, in simulated seconds per real second. */
  pace: number;
  /** The time at the beginning that is not part of the totals. */
  warmUpSec?: number;
  /** Added to the delay of each link between two zones. */
  zoneLatencyMs?: number;
  /** € a month for each member, by the id of a part of the builder's palette. They change no run. */
  prices?: Readonly<Record<string, number>>;
  /** The target that the report checks each failure against. It changes no run. */
  slo?: Slo;
  /** The lab whose knobs, charts and invariants it has, as far as they fit. It changes no run. */
  copyOf?: string;
  /** The code of own nodes, by name. */
  programs?: Readonly<Record<string, Program>>;
  nodes: readonly ScenarioNode[];
  links: readonly ScenarioLink[];
}

/** The id under which an own system is a lab, in addresses and moments. */
export const OWN_LAB = 'build';
/** An exercise is the lab `code/<id>`, in addresses and moments. */
export const CODE_LAB = 'code/';
/** An outage is the lab `outages/<id>`. */
export const OUTAGE_LAB = 'outages/';

/** A scenario without nodes. It has the values of the fields that a file may leave out. */
export function emptyScenario(title = 'My system'): Scenario {
  return { version: SCENARIO_VERSION, title, seed: 1, pace: 1, nodes: [], links: [] };
}
