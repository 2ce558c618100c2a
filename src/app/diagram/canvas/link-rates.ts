/** Computes each link's message rate from its cumulative counters, over the window that the charts name. */
import { LINK_FRAME_STRIDE, type Frame, type Traffic } from '../../../protocol/messages';

const US_PER_S = 1_000_000;
/** The charts' window begins at most this long ago. */
const KEPT_US = 6 * US_PER_S;
/** Bounds the number of samples in slow motion. */
const MIN_SAMPLE_GAP_US = 50_000;

interface Sample {
  us: number;
  sent: Float64Array;
}

export interface LinkRates {
  /** The counters at earlier times, oldest first. */
  samples: readonly Sample[];
  /** Messages per second. */
  rates: Float64Array;
}

/** The value of a counter at a time, interpolated between the samples and its zero at the start of the run. */
function counterAt(samples: readonly Sample[], counter: number, us: number): number {
  let [fromUs, from] = [0, 0];
  for (const sample of samples) {
    const to = sample.sent[counter] ?? 0;
    if (sample.us > us) return from + ((to - from) * (us - fromUs)) / (sample.us - fromUs);
    [fromUs, from] = [sample.us, to];
  }
  return from;
}

/** False for a sample from before a rewind, or from another history. */
function canPrecede(earlier: Sample, { us, sent }: Sample): boolean {
  return (
    earlier.us < us &&
    earlier.sent.length === sent.length &&
    earlier.sent.every((count, i) => count <= (sent[i] ?? 0))
  );
}

/** Updates the rates to the time `us`. After a jump, they begin as the mean of the time that was not sampled. */
export function measureLinks(
  previous: LinkRates | null,
  us: number,
  sent: Float64Array,
  { fromUs, toUs }: Frame['window'],
): LinkRates {
  const now = { us, sent };
  const past = (previous?.samples ?? [])
    .filter((sample) => canPrecede(sample, now))
    .filter((_, i, all) => (all[i + 1]?.us ?? us) > us - KEPT_US);
  const samples = [...past, now];
  const rates = sent.map(
    (_, i) => ((counterAt(samples, i, toUs) - counterAt(samples, i, fromUs)) * US_PER_S) / (toUs - fromUs),
  );
  return { samples: us - (past.at(-1)?.us ?? 0) < MIN_SAMPLE_GAP_US ? past : samples, rates };
}

/** The offsets of the two counters within a link's row of `Traffic['links']`. */
const [SENT_AT, CARRIED_AT] = [1, 8] as const;

/** Two counters for each link: all messages, and those that are neither responses nor control messages. */
export function sentCounters(links: Traffic['links']): Float64Array {
  const counters = new Float64Array((2 * links.length) / LINK_FRAME_STRIDE);
  for (let i = 0; i < counters.length; i++)
    counters[i] = links[(i >> 1) * LINK_FRAME_STRIDE + (i % 2 === 0 ? SENT_AT : CARRIED_AT)] ?? 0;
  return counters;
}
