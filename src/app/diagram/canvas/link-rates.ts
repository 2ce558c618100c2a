/** Computes each link's message rate from its cumulative counters, over a sliding window of simulated time. */
import { LINK_FRAME_STRIDE, type Traffic } from '../../../protocol/messages';

const US_PER_S = 1_000_000;
/** A link with few messages takes a longer window, so that its rate is steady. */
const WINDOW = { messages: 20, minUs: US_PER_S, maxUs: 5 * US_PER_S };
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
export function measureLinks(previous: LinkRates | null, us: number, sent: Float64Array): LinkRates {
  const now = { us, sent };
  const past = (previous?.samples ?? [])
    .filter((sample) => canPrecede(sample, now))
    .filter((_, i, all) => (all[i + 1]?.us ?? us) > us - WINDOW.maxUs);
  const samples = [...past, now];
  const rates = sent.map((count, counter) => {
    if (count === 0 || us === 0) return 0;
    const rateOver = (windowUs: number): number => {
      const spanUs = Math.min(us, windowUs);
      return ((count - counterAt(samples, counter, us - spanUs)) * US_PER_S) / spanUs;
    };
    const neededUs = (WINDOW.messages * US_PER_S) / Math.max(rateOver(us), rateOver(WINDOW.minUs));
    return rateOver(Math.min(WINDOW.maxUs, Math.max(WINDOW.minUs, neededUs)));
  });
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
