/**
 * A situation of *Compare* as a function of its numbers: those that an engineer knows about a real system, and that
 * decide the result. `labs/retries/situations.ts` is an example.
 */
import type { KnobValues } from '../model/build';
import type { Situation } from './situations';

export type NumberUnit = 'ratio' | 'ms' | 'factor' | 'count' | 'perSec';

/** By id. */
export type NumberValues = Readonly<Record<string, number>>;

/** The lab with the settings of a situation and of the user. A switch reads as 0 or 1. */
export interface ConfiguredSystem {
  /** A setting that all variants share. */
  setting: (target: string) => number;
  /** The same for a setting whose value is a word. */
  choice: (target: string) => string;
  /** The ids of a group's nodes that are there from the start, and of those that can join. */
  present: (group: string) => string[];
  absent: (group: string) => string[];
  /** The highest value that a setting has in any variant. */
  highest: (target: string) => number;
  /** The time for which it has run when the fault begins. */
  warmUpSec: number;
}

export interface SituationNumber {
  /** A value that the user types applies to all columns with this id, so they have the same unit and range. */
  id: string;
  /** As in the middle of a sentence: `error rate`. */
  name: string;
  unit: NumberUnit;
  /** What a count counts, if that is a unit such as `min`, so that `30min` and `2h` can be typed. */
  typedUnit?: string;
  /** The range that can be typed. It covers production values. */
  from: number;
  to: number;
  /** Without one, the number has the value of its setting in the lab. */
  default?: number | ((system: ConfiguredSystem) => number);
  /** The setting that the number stands for. When the user changes that, the number follows. */
  setting?: string;
  /**
   * The value of the setting when the number is 1, such as the traffic at full load.
   * @param numbers those of the column that have no `scale`
   */
  scale?: (system: ConfiguredSystem, numbers: NumberValues) => number;
  /**
   * By default a typed value changes the setting for the whole lab, as *Settings* does. With `column` it changes it only
   * in the columns with this number. With `fault` it changes nothing at the start, since an input applies it.
   */
  reach?: 'column' | 'fault';
}

/** The parts of a situation that follow from its numbers. `toSec` includes the timers for which its harm may wait. */
export type SituationRun = Pick<Situation, 'inputs' | 'toSec' | 'victims' | 'when' | 'knobs'> & {
  /** Why it cannot occur in this system, as a sentence that says what to change. Nothing runs then. */
  obstacle?: string;
};

export interface SituationTemplate extends Pick<
  Situation,
  'id' | 'title' | 'figure' | 'beside' | 'isTotalOutage' | 'expected'
> {
  /** What happens, without a digit and a full stop. `{outage}` is a number's field, and `{api.workers}` a setting's value. */
  caption: string;
  /** At most four. The first is the one over which the answer changes. */
  numbers: readonly SituationNumber[];
  /** A column whose figure is a time runs on real distances, and so does one in which distance is a number. */
  distances?: 'real';
  /** Settings for all variants. Those of the user win over them, and over the `knobs` of `run`. */
  knobs?: KnobValues;
  /** Targets of further settings that a reader of the figures must know. */
  given?: readonly string[];
  /** Sentences on what the model does that a reader would not assume. They have no digit either. */
  assumes?: string;
  run: (numbers: NumberValues, system: ConfiguredSystem) => SituationRun;
}

/** The placeholders of a caption, with their names as the first group. */
export const PLACEHOLDER = /\{([\w.-]+)\}/g;
