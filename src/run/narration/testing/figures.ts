/**
 * A test oracle: parses each number in a narration, and recomputes it from the metrics. Totals of errors and
 * latencies come from the signals.
 */
import { harmsOf } from '../../../kernel/metrics/harm';
import { sum } from '../../../kernel/shared/numbers';
import { cohortsBetween } from '../../../kernel/metrics/request-cohorts';
import { US_PER_S } from '../../../kernel/shared/time';
import { displayOf } from '../../../nodes/display/index';
import { formatLatency, formatRate, formatRatio } from '../../../scenario/text/signal-format';
import { PLAIN_GRID } from '../../../scenario/lab/signals';
import { totalsSince } from '../../metrics/exact-count';
import { signalSourcesOf } from '../../metrics/scope';
import { endCounters, ERROR_REASONS, signalsIn, signalsNow } from '../../metrics/signals';
import { runViewOf } from '../../metrics/view';
import type { Session } from '../../session';

export interface NarrationSample {
  session: Session;
  text: string;
  /** The time from which the narration counts requests. */
  fromSec: number;
}

const WORDS = 'no one two three four five six seven eight nine ten'.split(' ');
const NUMBER = String.raw`(?:\d[\d,.]*|${WORDS.slice(1).join('|')})`;
/** A number that ends a sentence does not count the subject of the next. */
const COUNT = String.raw`(${NUMBER})(?<!\.)`;
const ACTION = String.raw`(?:the|this|your) (?!first)[\w -]+?`;
/** What may follow a count: that it is the latest action's own, and a total. *In all* begins at the first input. */
const PERIOD = String.raw`( since ${ACTION}(?= \(${NUMBER} (?:in all|since the first)))?(?: (?:since|before) [\w -]+?(?=[.,;:]| \(|$))?(?: \((${NUMBER}) (in all|since the first of these faults)\))?`;
const TIME = String.raw`([\d.]+ m?s)`;
const numberOf = (word: string): number =>
  WORDS.includes(word.toLowerCase()) ? WORDS.indexOf(word.toLowerCase()) : Number(word.replaceAll(',', ''));
const countOf = (words: string): number => numberOf(words.split(' ')[0]);
const nowOf = ({ session }: NarrationSample): number => session.playheadUs / US_PER_S;

const isTime = (words: string, ms: number): boolean =>
  words.endsWith('ms')
    ? Math.abs(parseFloat(words) - ms) <= 0.5
    : Math.abs(1000 * parseFloat(words) - ms) <= 50;

const namedIn = (text: string): string[] | undefined =>
  /requests? from ([\w-]+(?:(?:, | and )[\w-]+)*)/.exec(text)?.[1].split(/, | and /);

/** The final value of a chart of some clients' failed requests, if it counts from a time. */
export function chartedErrors(
  session: Session,
  victims: readonly string[] | undefined,
  sinceUs: number,
): number {
  const counters = endCounters(signalSourcesOf(session.model, { victims }), ERROR_REASONS);
  return totalsSince(session, counters, sinceUs).at(-1)?.total ?? 0;
}

/** That count for the clients that the narration names, from the input that it is about. */
function errorsIn({ session, text, fromSec }: NarrationSample): number {
  const times = session.branch.inputs
    .map(({ atUs }) => atUs)
    .filter((us) => us >= Math.round(fromSec * US_PER_S));
  return chartedErrors(session, namedIn(text), Math.min(...times));
}

/** The requests of the clients that the narration names, by the time at which they were sent. */
export function askedIn(
  { session, text }: Pick<NarrationSample, 'session' | 'text'>,
  fromSec: number,
  toSec = Infinity,
) {
  const named = namedIn(text);
  const [fromUs, toUs] = [fromSec, toSec].map((sec) => Math.round(sec * US_PER_S));
  const sums = session.model.nodes.flatMap(({ id, kind }, index) =>
    kind.isSource && (named?.includes(id) ?? true)
      ? cohortsBetween(session.sim.world.metrics, fromUs, toUs, index)
      : [],
  );
  const [asked, answered, givenUp] = (['asked', 'answered', 'givenUp'] as const).map((key) =>
    sum(sums.map((one) => one[key])),
  );
  return { asked, answered, givenUp };
}

const faultStartTimes = ({ session }: NarrationSample): number[] => [
  ...new Set(session.branch.inputs.map(({ atUs }) => atUs / US_PER_S)),
];

/** The times at which a fault began or ended. */
function faultBoundaries(sample: NarrationSample): number[] {
  const ends = sample.session.branch.inputs.map(({ untilUs }) => (untilUs ?? Infinity) / US_PER_S);
  return [...new Set([...faultStartTimes(sample), ...ends])].filter((sec) => sec <= nowOf(sample));
}

type Interval = [fromSec: number, toSec: number];
/** *Before* means the 8 s before a fault, and *now* the last seconds, as far as they came after it. */
const before = (sample: NarrationSample): Interval[] =>
  faultStartTimes(sample).map((sec) => [Math.max(0, Math.floor(sec) - 8), Math.floor(sec)]);
const lately = (sample: NarrationSample, seconds: number, toSec = nowOf(sample)): Interval[] =>
  faultBoundaries(sample).map((sec) => [Math.max(sec, toSec - seconds), toSec]);

function arrivals({ session }: NarrationSample, name: string, interval: Interval): number {
  const nodes = session.model.nodes.filter(({ id, group }) => id === name || group === name);
  return sum(nodes.map(({ id }) => runViewOf(session).rate(`${id}.requests.arrived`, ...interval)));
}

const wasGiven = ({ session }: NarrationSample, value: number): boolean =>
  session.branch.inputs.some(({ args }) => Math.abs(Number(args[0]) - value) < 1e-9);

const lastSecond = (sample: NarrationSample): Interval => [
  Math.floor(nowOf(sample)) - 1,
  Math.floor(nowOf(sample)),
];

function errorRateIn({ session }: NarrationSample, interval: Interval): number {
  const ended = (statuses: readonly string[]): number =>
    sum(statuses.map((status) => runViewOf(session).count(`requests.${status}`, ...interval)));
  return ended(ERROR_REASONS) / ended([...ERROR_REASONS, 'completed']);
}

/** The whole seconds of each spike that has ended. */
const spikeSeconds = ({ session }: NarrationSample): Interval[][] =>
  session.branch.inputs.flatMap(({ action, atUs, untilUs }) => {
    if (action !== 'spike' || untilUs === null) return [];
    const [first, end] = [Math.ceil(atUs / US_PER_S), Math.floor(untilUs / US_PER_S)];
    return [Array.from({ length: end - first }, (_, i): Interval => [first + i, first + i + 1])];
  });

/** Whether a figure was `usual` before a spike, and `peak` in the spike's highest second. */
function roseInSpike(
  sample: NarrationSample,
  [usual, peak]: readonly string[],
  figureIn: (interval: Interval) => number,
  format: (value: number) => string,
): boolean {
  return (
    before(sample).some((one) => usual === format(figureIn(one))) &&
    spikeSeconds(sample).some(
      (seconds) => peak === format(Math.max(...seconds.map(figureIn).filter(Number.isFinite))),
    )
  );
}

function latenciesIn({ session }: NarrationSample, interval: Interval): Record<'p50Ms' | 'p99Ms', number> {
  const [fromUs, toUs] = interval.map((sec) => Math.floor(sec) * US_PER_S);
  return signalsIn(session, {}, [{ fromUs, toUs }])[0];
}

type Claim = readonly [pattern: string, holds: (sample: NarrationSample, ...words: string[]) => boolean];

const CLAIMS: readonly Claim[] = [
  [`(${NUMBER}) times (?:slower|the traffic)`, (sample, n) => wasGiven(sample, numberOf(n))],
  [
    `loses (${NUMBER}) in (${NUMBER}) messages`,
    (sample, a, b) => wasGiven(sample, numberOf(a) / numberOf(b)),
  ],
  [`loses (${NUMBER}) % of`, (sample, n) => wasGiven(sample, numberOf(n) / 100)],
  [`take (${NUMBER}) ?ms longer`, (sample, n) => wasGiven(sample, 1000 * numberOf(n))],
  [
    `${COUNT} requests? (?:from [^.:]+? )?(?:failed|timed out|(?:was|were) (?:rejected|dropped|lost in flight))${PERIOD}`,
    (sample, n, isOwn, total, period) => {
      const since = (sec: number): number =>
        chartedErrors(sample.session, namedIn(sample.text), sec * US_PER_S);
      const latestSec = Math.max(...faultStartTimes(sample).filter((sec) => sec <= nowOf(sample)));
      return (
        countOf(n) === (isOwn ? since(latestSec) : errorsIn(sample)) &&
        (!total ||
          numberOf(total) ===
            (period === 'in all' ? since(Math.min(...faultStartTimes(sample))) : errorsIn(sample)))
      );
    },
  ],
  [
    `(${NUMBER}) requests? (?:from [^.:]+? )?(?:are in flight, the oldest|has been in flight) for ${TIME}`,
    (sample, n, time) => {
      const { asked, answered, givenUp } = askedIn(sample, 0);
      const { waitingMs } = signalsNow(sample.session, { victims: namedIn(sample.text) }, PLAIN_GRID);
      return asked - answered - givenUp === numberOf(n) && time === formatLatency(waitingMs);
    },
  ],
  [
    `oldest request (?:from [^.:]+? )?has been in flight for ${TIME}`,
    ({ session, text }, time) =>
      time === formatLatency(signalsNow(session, { victims: namedIn(text) }, PLAIN_GRID).waitingMs),
  ],
  [
    String.raw`none in the last (\d+) s`,
    (sample, seconds) =>
      chartedErrors(
        sample.session,
        namedIn(sample.text),
        sample.session.playheadUs - Number(seconds) * US_PER_S,
      ) === 0,
  ],
  [
    String.raw`error rate was ([\d.]+ %) at (\d+–\d+) s`,
    (sample, rate, window) =>
      window === lastSecond(sample).join('–') &&
      rate === formatRatio(errorRateIn(sample, lastSecond(sample))),
  ],
  [
    String.raw`\(([\d.]+ %) before\)`,
    (sample, rate) => before(sample).some((one) => rate === formatRatio(errorRateIn(sample, one))),
  ],
  [
    `throughput is (${NUMBER}) req/s, down from (${NUMBER})`,
    (sample, now, usual) => {
      const is = (words: string) => (one: Interval) =>
        words.replace(/\.$/, '') === formatRate(runViewOf(sample.session).rate('requests.completed', ...one));
      return is(now)(lastSecond(sample)) && before(sample).some(is(usual));
    },
  ],
  [
    `(${NUMBER}) req/s get a fallback`,
    ({ session }, rate) => rate === formatRate(signalsNow(session, {}, PLAIN_GRID).fallback),
  ],
  [
    `(p50|p99) latency is ${TIME}, up from ${TIME}`,
    (sample, percentile, now, usual) => {
      const is = (words: string) => (one: Interval) => {
        const { p50Ms, p99Ms } = latenciesIn(sample, one);
        return words === formatLatency(percentile === 'p50' ? p50Ms : p99Ms);
      };
      return is(now)([nowOf(sample) - 1, nowOf(sample)]) && before(sample).some(is(usual));
    },
  ],
  [
    `throughput from (${NUMBER}) to (${NUMBER}) req/s`,
    (sample, ...words) =>
      roseInSpike(
        sample,
        words,
        (one) => runViewOf(sample.session).rate('requests.completed', ...one),
        formatRate,
      ),
  ],
  [
    `p99 latency from ${TIME} to ${TIME}`,
    (sample, ...words) => roseInSpike(sample, words, (one) => latenciesIn(sample, one).p99Ms, formatLatency),
  ],
  [
    String.raw`(the replicas of )?(\S+) gets? (${NUMBER}) attempts/s instead of (${NUMBER})`,
    (sample, copies, card, now, usual) => {
      const name = copies ? `${card}-replicas` : card;
      const is = (n: string) => (one: Interval) =>
        Math.abs(arrivals(sample, name, one) - numberOf(n)) <= 0.501;
      return lately(sample, 5).some(is(now)) && before(sample).some(is(usual));
    },
  ],
  [
    `(${NUMBER}) of (${NUMBER}) replicas are enough`,
    ({ session }, some, all) =>
      session.model.nodes.some(({ params }) => params.replicas === numberOf(all)) &&
      numberOf(some) === Math.floor(numberOf(all) / 2) + 1,
  ],
  [
    `miss their quorum of (${NUMBER})`,
    ({ session }, needed) =>
      session.model.nodes.some(
        ({ params }) => numberOf(needed) === Math.floor(Number(params.replicas) / 2) + 1,
      ),
  ],
  [
    `after ${TIME}`,
    (sample, words) =>
      sample.session.marks.some(
        ({ kind, atUs }) =>
          kind === 'mode' && faultStartTimes(sample).some((sec) => isTime(words, atUs / 1000 - sec * 1000)),
      ),
  ],
];

/** Claims about the kinds' impacts and events: a gauge now, or a counter over the kind's nodes since a fault began. */
function impactClaims({ session }: NarrationSample): Claim[] {
  const { nodes, catalog } = session.model;
  const impacts = nodes.flatMap((node) =>
    [...harmsOf(node.kind), ...(displayOf(node.kind).narration?.events ?? [])].map((impact) => ({
      node,
      ...impact,
    })),
  );
  const starts = session.branch.inputs.map(({ atUs }) => atUs);
  const sizesOf = ({ node, metric }: (typeof impacts)[number], times: readonly number[]): number[] => {
    const place = catalog.places.get(`${node.id}.${metric}`);
    if (place?.type === 'gauge') return [session.sim.world.metrics.gauges[place.index]];
    const names = place
      ? nodes.filter(({ kind }) => kind === node.kind).map(({ id }) => `${id}.${metric}`)
      : [metric];
    const counters = names.flatMap((name) => catalog.places.get(name)?.index ?? []);
    return times.map((us) => totalsSince(session, counters, us).at(-1)?.total ?? 0);
  };
  const phrases = [...new Set(impacts.flatMap(({ one, many }) => [one, many]))].sort(
    (a, b) => b.length - a.length,
  );
  return phrases.map((phrase) => [
    String.raw`${COUNT} ${phrase.replace(/[()]/g, '\\$&')}(?: at ([\w-]+))?${PERIOD}`,
    (_, n, id, _isOwn, total, period) =>
      impacts
        .filter(({ node, one, many }) => [one, many].includes(phrase) && (!id || id === node.id))
        .some((impact) => {
          const is = (words: string, times: readonly number[]): boolean =>
            sizesOf(impact, times).map(Math.round).includes(countOf(words));
          return is(n, starts) && (!total || is(total, period === 'in all' ? [Math.min(...starts)] : starts));
        }),
  ]);
}

/** The phrases of a narration whose numbers are wrong, or that this file cannot parse. */
export function wrongFigures(sample: NarrationSample): string[] {
  const wrong: string[] = [];
  // An HTTP status code is a name, not a quantity.
  let rest = sample.text.replace(/(returns|passes on the) [45]\d\d/, '').replaceAll(' still ', ' ');
  for (const [pattern, holds] of [...CLAIMS, ...impactClaims(sample)])
    for (const [piece, ...words] of rest.matchAll(new RegExp(pattern, 'gi'))) {
      if (!holds(sample, ...words)) wrong.push(`wrong: ${piece}`);
      rest = rest.replace(piece, '');
    }
  const unread = /\b\d.*/.exec(rest);
  return unread ? [...wrong, `not read: ${unread[0]}`] : wrong;
}
