/** The types of a lab: a scenario with its knobs, charts, experiments and opening view. */
import type { NodeView } from '../../nodes/display/index';
import type { ParamValue } from '../../kernel/shared/params';
import type { Names } from '../../nodes/display/details/contract';
import type { Scenario, ScenarioNode } from '../system/types';
import type { Capacity } from './capacity';
import type { ChartSpec, LabSignals } from './chart-spec';
import type { Lesson } from './lesson';
import type { LabNetwork } from './network';
import type { Outcome } from './outcome';
import type { SituationFigure } from './situations';
import type { KnobConditions } from './variants';
import type { LabMatrix, LabStateMachine } from './view-specs';

export const FAMILIES = [
  { id: 'traffic', title: 'Traffic' },
  { id: 'resilience', title: 'Resilience' },
  { id: 'caching', title: 'Caching' },
  { id: 'partitioning', title: 'Partitioning' },
  { id: 'replication', title: 'Replication and consistency' },
  { id: 'consensus', title: 'Consensus' },
  { id: 'messaging', title: 'Messaging and workflow' },
  { id: 'services', title: 'Services and edge' },
  { id: 'systems', title: 'Whole systems' },
] as const;
export type FamilyId = (typeof FAMILIES)[number]['id'];

/** The data that the gallery shows of a lab. The name of the lab's folder is its id. */
export interface LabCard {
  title: string;
  family: FamilyId;
  /** One sentence. */
  summary: string;
  /** What the lab's lesson steps answer. It stands on the map, in two short lines. */
  question: string;
  /** Place within its family. */
  order: number;
}

/** What the map shows of an outage. The name of its folder is its id. */
export interface OutageCard {
  /** The company and the day: `Slack, 22 February 2022`. */
  title: string;
  /** The first sign of trouble. It stands wherever the outage is offered, so it tells neither cause nor outcome. */
  symptom: string;
  /** The mechanism in a few words, for those who know the cause or have asked for it. */
  summary: string;
}

/** What is known of an outage beside its model. The claims on its run are the `shows` of its guide. */
export interface OutageFacts {
  /** The address of the operator's own report. */
  source: string;
  /** The labs that show its pattern, and those that teach its fix. */
  patterns: readonly string[];
  cures: readonly string[];
  /** What the report has and the model has not, and what the model does in another way. */
  leftOut: readonly string[];
  /** What *Compare* measures, where the harm is not the error rate. */
  harm?: SituationFigure;
  words: LabWords;
}

/** The words by which a search finds a lab. In each list, earlier ones count a little more. */
export interface LabWords {
  /** The terms of the field. */
  keywords: readonly string[];
  /** Real programs and services in which one meets the lab's idea. */
  products: readonly string[];
  /** The trouble, as somebody says it who does not know its name. */
  symptoms: readonly string[];
}

/** A knob of a lab, which controls a parameter: `lb.strategy`. The first part is a node or a group. */
export interface LabKnob {
  target: string;
  title?: string;
  /** A range that is narrower than that of the parameter. */
  range?: readonly [min: number, max: number];
  /** For a reference to a node: the nodes that Settings offers. */
  options?: readonly { value: string; title: string; help: string }[];
  /** The heading above the knob. */
  section?: string;
}

/** Named initial values of knobs. */
export interface LabPreset {
  id: string;
  title: string;
  help: string;
  knobs: Readonly<Record<string, ParamValue>>;
}

/**
 * A prepared question: the actions, the duration, and the expected result. Its claim has the same id in `claims.ts`.
 */
export interface Experiment {
  id: string;
  title: string;
  /** The expected result, in one sentence. */
  expect: string;
  knobs?: Readonly<Record<string, ParamValue>>;
  /** Inputs in the words of the command line: `10s crash s1`. */
  inputs?: readonly string[];
  /** A comparison: the same seed and inputs with other knobs. */
  beside?: { title: string; knobs: Readonly<Record<string, ParamValue>> };
  seed?: number;
  /** The claim can fail with another seed: a sentence that says what depends on chance. The user reads it. */
  needsSeed?: string;
  /** Simulated seconds per real second while the user watches; without it the scenario's pace. */
  pace?: number;
  untilSec: number;
  /** Nodes that the experiment is about. It is also offered in their inspectors. */
  nodes?: readonly string[];
}

/** The narration before anything has been broken: two short sentences. */
export interface Invitation {
  /** The system and its work, with names and numbers of the lab as it opens. */
  is: string;
  /** The first thing to break, and what to look at. It belongs to the lab's first break. */
  try: string;
}

/** The first picture of a lab: the nodes that its first minute is about, and the view that tells most about them. */
export interface Opening {
  /** Ids of nodes or groups. All nodes when left out. *All nodes* shows the others too. */
  cards?: readonly string[];
  /** Beside the view the cards stand in one column, in the order of `cards`. */
  isColumn?: boolean;
  /** The number of entries of `cards` in each column, from left to right. Without it the places in the scenario decide. */
  columns?: readonly number[];
  /** For a few nodes that all talk to each other: their ids in one row, or in two that face each other. */
  rows?: readonly (readonly string[])[];
  /** The ids of many such nodes, which stand in a grid. */
  crowd?: readonly string[];
  /** The cards that start opened. */
  opened?: readonly OpenedCard[];
  /** Links that nothing uses with the knobs of this picture. They are not drawn. */
  unused?: readonly (readonly [string, string])[];
  /** Groups that are one card here. */
  folded?: readonly string[];
  /** A view beside the cards. In a narrow window it is below them, and as high as its content. */
  view?: {
    /** Name of a folder under `app/views/`. */
    id: string;
    /** Its part of the width, from 0 to 1. With 1 the view is alone, without cards. */
    share: number;
    /** The view is left of the cards, or above them. */
    isLeft?: boolean;
  };
  /** A second view, in place of the cards. It has the rest of the width. */
  beside?: string;
}

/** A card that shows the detail of its node, or the cards of all members of a group. */
export interface OpenedCard {
  id: string;
  /** Names of parts in the `detail.ts` of its kind; the first two that apply when left out. */
  shows?: readonly string[];
  /** Its share of the width, and of the height of its column, beside other opened cards; 1 when left out. */
  wide?: number;
  high?: number;
  /** The wished length of the links to its right, where arrows need more than 148 px; also of the gap to unlinked, closed cards at its left. */
  apart?: number;
  /** The wished gap to the card below it, for an upright arrow with words. */
  below?: number;
  /** The closed cards at its left stand level with its lanes, and other links pass above them. */
  hasLanes?: true;
  /** The group is one card, which shows its members together. */
  asOne?: true;
  /** It is closed on a phone, and where the picture has no room for it. */
  isSpare?: boolean;
}

/** One of several systems that a lab compares. Each is drawn as a column under its title. */
export interface Stack {
  title: string;
  /** What sets it apart, in three or four words. */
  says: string;
  /** Ids of its nodes, row by row from the top. Links join neighbours only. */
  rows: readonly (readonly string[])[];
}

/** A part of a whole system that has a lab of its own. */
export interface LabPart {
  /** Id of a node or a group. */
  of: string;
  lab: string;
  /** For each knob of that lab, the parameter of this system whose value it takes: `{ 'servers.workers': 'posts.workers' }`. */
  knobs: Readonly<Record<string, string>>;
}

/** Several systems under the same faults. *Compare* makes their runs. */
export interface SideBySide {
  question: string;
  /** Each cell is made of the runs with the seeds from 1 to this one. */
  seeds: number;
  /** What the systems share, and what sets them apart. */
  note: string;
  /** Their scenarios have the same ids. `leadAction` makes a server the first leader. */
  systems: readonly { title: string; usedBy: string; scenario: Scenario; leadAction?: string }[];
  rows: readonly Trial[];
}

/** Knobs and inputs that each system gets, and a counter that is read between two times. */
export interface Trial {
  title: string;
  help: string;
  /** Explains the result. */
  why: string;
  /** The server that leads first. */
  leader: string;
  knobs: Readonly<Record<string, ParamValue>>;
  inputs: readonly string[];
  fromSec: number;
  untilSec: number;
  metric: string;
  /**
   * `pause`: the longest time in which the counter stands still. `rise`: how much more it grows in the second half of
   * the time than in the first. `runs`: the number of runs in which it grows.
   */
  reads: { as: 'pause' | 'rise' } | { as: 'runs'; isHarm: boolean };
}

/** Everything of a lab that is loaded when it is opened. Pure data. */
export interface Lab extends LabSignals {
  scenario: Scenario;
  /** For an own system whose diagram keeps what the builder shows: the position of each node on its grid. */
  drawing?: Readonly<Partial<Record<string, ScenarioNode['at']>>>;
  /** In an earlier revision: the lesson with the variants that it had. */
  releasedLesson?: Lesson | null;
  /** In an earlier revision: the steps of today's lesson may be played in it. */
  keepsLessonSteps?: boolean;
  /** The summary of its card stands there when it is left out. */
  invitation?: Invitation;
  /**
   * The action of the button beside the invitation, in the words of the command line without a time: `crash s2`. The first
   * fault of the experiments when left out.
   */
  firstBreak?: string;
  /** For a first break that needs the right moment: the run first goes on until this gauge is above the value. */
  firstBreakWhen?: { gauge: string; above: number };
  /** The button aims all faults of the first break's node at the node whose card shows this role: `leader`. */
  firstBreakRole?: string;
  /** The simulated time at which the page opens the lab, 10 s when left out. */
  opensAtSec?: number;
  knobs: readonly LabKnob[];
  /** What its links span. With it, *Settings* and *Compare* offer real distances. */
  network?: LabNetwork;
  /** Targets of the three to five knobs that the story turns on; those that its experiments turn most when left out. */
  mainKnobs?: readonly string[];
  presets?: readonly LabPreset[];
  charts: readonly ChartSpec[];
  /** Names of folders under `app/views/`. */
  views: readonly string[];
  /** The picture as the lab opens. All cards and no other view when left out. */
  opening?: Opening;
  /** Set when the lab shows its state machine below the diagram. */
  stateMachine?: LabStateMachine;
  /** The words that opened cards have for keys, clients and values. */
  names?: Names;
  /** The picture while the user steps, where the first one has no wires for the messages of the protocol. */
  stepping?: Opening;
  /** The settings with which the step buttons go by the steps of a policy, such as a breaker. A kind says so itself. */
  hasProtocol?: KnobConditions;
  /** Systems of the same shape that stand side by side, in place of lanes. */
  stacks?: readonly Stack[];
  /** Groups that are one card with a sum, until the user opens one or selects a member. */
  folded?: readonly string[];
  parts?: readonly LabPart[];
  /** The name of the view `matrix` in this lab. */
  tableTitle?: string;
  /** Its share of the width, if the cards of `opening` fit in the rest. Otherwise it stands beside all nodes. */
  tableShare?: number;
  matrix?: LabMatrix;
  capacity?: Capacity;
  /** The systems that *Compare* offers besides the variants. */
  sideBySide?: SideBySide;
  /** Ids of invariants. */
  invariants: readonly string[];
  /** Outcomes that can be searched, in addition to broken invariants. */
  outcomes?: readonly Outcome[];
  experiments: readonly Experiment[];
  /** Source files for the Code panel, from `src/`, each with those of its `@shown` functions that the panel lights. */
  code: readonly { title: string; file: string; functions?: readonly string[] }[];
}

/** The data of a finished run for a claim. Times are in simulated seconds. */
export interface RunView {
  untilSec: number;
  /** Total of a counter between two times; without times, from the end of the warm-up to the end. */
  count: (metric: string, fromSec?: number, toSec?: number) => number;
  /** A counter's total divided by the length of the period. */
  rate: (metric: string, fromSec?: number, toSec?: number) => number;
  /** Mean of a gauge or histogram. */
  mean: (metric: string, fromSec?: number, toSec?: number) => number;
  /** Quantile of a histogram, in whole seconds: `quantile('responseTimeMs', .99, 20, 40)`. */
  quantile: (metric: string, q: number, fromSec?: number, toSec?: number) => number;
  /** The last time at which a counter grew, exact to 100 ms; −1 for never. */
  lastSec: (metric: string) => number;
  /** Invariants of the lab, by id. */
  held: (invariant: string) => boolean;
  /** The picture `V` of a `view.ts` as an invariant of the lab gives it. @throws Error when none does */
  picture: <V extends NodeView>(name: V['name']) => V['picture'];
}

/** Checks the result of a finished run. In a comparison, `other` is the run beside it. */
export type Claim = (run: RunView, other: RunView) => { held: boolean; says: string };

/** The claims of a lab, by experiment. */
export type Claims = Readonly<Record<string, Claim>>;
