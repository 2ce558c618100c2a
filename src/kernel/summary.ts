/** What the card of a node shows. Types only. */

export type Tone = 'calm' | 'good' | 'warn' | 'bad' | 'muted' | 'chosen';
export type Glyph =
  'clients' | 'balancer' | 'gateway' | 'service' | 'cache' | 'database' | 'queue' | 'server';

/** Something measured, drawn from the run's metrics over a short trailing window. */
export interface Reading {
  metric: string;
  /** `rate` per second of a counter, `mean` of a gauge or histogram, `p99` of a histogram, `last` of a gauge, `ratio` of two counters. */
  stat: 'rate' | 'mean' | 'p99' | 'last' | 'ratio';
  /** The metric to divide by, for `ratio`. */
  over?: string;
  /** The factor for the displayed value, such as 100 for a percentage. */
  times?: number;
}

/** The display of a node on the canvas. One generic component draws every summary. */
export interface NodeSummary {
  /** The `unit` has room for about 12 letters. */
  headline: { value: number | string | Reading; unit: string; help: string };
  /** About 18 letters. Where it does not fit, the card shows its part before ` · `, or leaves it to the tip. */
  chip?: { text: string; tone: Tone };
  /** For nodes that compete for a role: whether this one leads or has the lock. Its card stands out. */
  leads?: boolean;
  /** At most three. `ratio` on 0 … 1 fills the bar; a pool is drawn place by place instead. */
  meters: {
    label: string;
    text: string | Reading;
    unit?: string;
    ratio?: number | Reading;
    tone?: Tone;
    places?: Tone[];
  }[];
  /** Visible places: a queue, permits, cache slots, a breaker's window. */
  slots?: { label: string; tones: Tone[]; hidden: number };
  /** The last thing that happened, in the system's terms. */
  note?: string;
}
