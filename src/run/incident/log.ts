/** The incident log as data: what each of the user's actions did. Types only. */
import type { NarrationPart } from '../shared/narration-parts';

export type Tone = 'calm' | 'warn' | 'bad' | 'good';

/** The figure that a line states. */
export interface LineMeasure {
  /** Requests by how they ended, the growth of some counters, or the peak of some gauges. */
  of: 'failed' | 'degraded' | 'slow' | 'growth' | 'peak';
  count: number;
  fromUs: number;
  toUs: number;
  /** The full names of the metrics that are added up; for requests, their clients. */
  names: readonly string[];
  /** For slow requests: the latency that they exceeded. */
  overUs?: number;
  /** For a level that was high already: its value at the action. */
  base?: number;
}

export interface IncidentLine {
  /** Stays the same while the line's count and end time grow. */
  key: string;
  tone: Tone;
  /** The first words, which have the colour of the tone, and the rest. */
  lead: NarrationPart[];
  rest: NarrationPart[];
  /** Such as `16.6–18.5 s`; empty for a line without a time. */
  interval: string;
  /** The moment to which a click goes. */
  atUs?: number;
  /** What *Why?* explains: the number of a request, or of the event that violated an invariant. */
  request?: number;
  event?: number;
  measure?: LineMeasure;
  /** It took an earlier action too. */
  isCombined?: true;
}

export interface IncidentLines {
  /** The failed requests of the clients that the charts count. */
  failed: number;
  lines: IncidentLine[];
}

export interface IncidentBlock extends IncidentLines {
  atUs: number;
  /** The ids of the action's inputs. The first is the one that its title tells. */
  inputs: string[];
  title: NarrationPart[];
}

/** A part of the line on the present. */
export interface PresentFact {
  tone: Tone;
  parts: NarrationPart[];
}

export interface IncidentLog {
  now: PresentFact[];
  /** One for each action, the oldest first. */
  blocks: IncidentBlock[];
  /** What no evidence ties to an action. */
  unattributed: IncidentLines & { title: string };
}
