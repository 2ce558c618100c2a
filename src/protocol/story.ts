/** The requests for the story chart, and for the beats that it shows. Types only. */
import type { AskedColumns } from '../run/metrics/asked-columns';
import type { BeatAsk, StagedBeat } from '../run/beats/stage';
import type { ChartData } from '../run/metrics/charts';
import type { HarmAsk, HarmColumns } from '../run/metrics/harm-columns';
import type { RunSpec } from '../run/session';
import type { LaneSpec } from '../scenario/chart-spec';

export type { BeatAsk, StagedBeat, Track } from '../run/beats/stage';

/** The period that charts show, and the part of it that each point of a rate or share covers. */
export interface ChartStretch {
  fromUs: number;
  toUs: number;
  stepUs: number;
}

export interface StoryAsk extends ChartStretch, HarmAsk {
  columnUs: number;
  lanes: readonly LaneSpec[];
  /** Null for all. */
  clients: readonly string[] | null;
}

/** The fate of the requests of some clients by the time they were asked, the harm, and the lines below them. */
export interface Story {
  /** Without the requests that a fallback has answered. */
  columns: AskedColumns;
  fallbacks: number[];
  harm: HarmColumns;
  lanes: ChartData[];
}

export interface StoryRequests {
  story: { ask: StoryAsk; answer: Story };
  /** Plays both runs of a beat to their end, unseen. */
  beat: { ask: BeatAsk; answer: StagedBeat };
  /** The story of the run with which a beat or a mend is compared. */
  ghost: { ask: (BeatAsk | { spec: RunSpec; toUs: number }) & { story: StoryAsk }; answer: Story };
}
