/** The *Why?* replay: selects one request of the last seconds, and explains its outcome in three or four captions. */
import { findingIn } from '../../kernel/invariant';
import { US_PER_S } from '../../kernel/time';
import type { Clip } from '../history/log';
import type { Traced } from '../history/past';
import { actsUntil, actWords } from './acts';
import { captionsOf, missedCache } from './captions';
import { Choice } from './choice';
import { crowdAt } from './crowd';
import { legsOf, triesOf } from './way';
import { scanRun, type Followed, type Scan } from './scan';
import { sequenceOf } from './sequence';
import type { Bar, Fate, Replay, ReplayAsk } from './story';
import { lastUs, troubleOf } from './trouble';
import { ofReport, withoutBraces } from './wording';
import { WRONGS } from './wrongs';

/** Limits of the interval that is scanned: its length, its approximate events, and its lead before the first action. */
const LONGEST_US = 30 * US_PER_S;
const EVENTS = 120_000;
const BASELINE_US = 3 * US_PER_S;

const QUESTIONS: Readonly<Record<Exclude<Fate, 'wrong'>, string>> = {
  failed: 'Why did this request fail?',
  slow: 'Why did this request take so long?',
  open: 'Why does this request still wait?',
  answered: 'How was this request answered?',
};

/** @returns null when there is nothing to replay */
export function replayOf(traced: Traced, ask: ReplayAsk): Replay | null {
  const replay = replayOfUser(traced, ask);
  return replay && ask.isOfReport ? ofReport(replay) : replay;
}

function replayOfUser(traced: Traced, ask: ReplayAsk): Replay | null {
  const { untilUs, about, not = [], isAnswered = false } = ask;
  // A counterexample to an invariant is not about one request. Its causal chains explain it (see `trace/why.ts`).
  if (about?.about === 'event' && findingIn(traced.sim)) return null;
  const { events, nowUs } = traced.sim.world;
  const earliestUs = Math.max(
    0,
    untilUs - Math.min(LONGEST_US, Math.round((EVENTS * nowUs) / (events + 1)) || LONGEST_US),
  );
  const acts = actsUntil(traced, untilUs);
  const firstUs = acts.find(({ input }) => input.atUs >= earliestUs)?.input.atUs ?? 0;
  const fromUs = about?.about === 'request' ? earliestUs : Math.max(earliestUs, firstUs - BASELINE_US);
  const scan = scanRun(traced, fromUs, untilUs);
  const choice = new Choice(scan, acts);
  const one = choice.of(ask);
  if (one) return storyOf(scan, acts, choice, one);
  if (about?.about === 'request' || isAnswered || not.length > 0) return null;
  const act = acts.at(-1);
  const captions = act && act.input.atUs >= fromUs ? sequenceOf(scan, act, ask.impact) : null;
  if (act && captions)
    return {
      request: null,
      question: 'What followed from what you did?',
      captions,
      legs: [],
      tries: [],
      act: barOf(scan, act),
    };
  const answered = about?.about === 'event' ? undefined : choice.of({ ...ask, isAnswered: true });
  return answered ? storyOf(scan, acts, choice, answered) : null;
}

function storyOf(scan: Scan, acts: readonly Clip[], choice: Choice, one: Followed): Replay {
  const { model } = scan.traced;
  const trouble = troubleOf(scan, acts, one);
  const fate = choice.fateOf(one) ?? 'open';
  const endUs = lastUs(one, scan);
  const { captions, act } = captionsOf({
    model,
    scan,
    acts,
    one,
    fate,
    endUs,
    trouble,
    crowd: trouble.arrival ? crowdAt(scan.traced, trouble.arrival) : null,
    missed: missedCache(model, trouble),
    usualUs: choice.usualOf(one)?.medianUs ?? null,
    isNewSince: (us) => choice.isNewSince(fate, us),
  });
  const isFallback = one.end?.status === 'degraded';
  const plain = isFallback
    ? 'Why did this request get a fallback?'
    : QUESTIONS[fate === 'wrong' ? 'failed' : fate];
  return {
    request: { number: one.number, fate },
    question: one.wrong ? WRONGS[one.wrong.name].question : plain,
    captions,
    legs: legsOf(one, endUs),
    tries: triesOf(one, trouble, endUs),
    act: act && barOf(scan, act),
  };
}

function barOf({ traced, untilUs }: Scan, { input, endsAtUs }: Clip): Bar {
  const says = `You ${withoutBraces(actWords(traced.model, input))}`;
  return { fromUs: input.atUs, toUs: Math.min(untilUs, endsAtUs ?? untilUs), says };
}
