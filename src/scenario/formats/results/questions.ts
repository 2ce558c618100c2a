/** What a guide asks of a student, apart from its slides and captions, and how two versions of it differ. Pure. */
import type { Scenario } from '../../system/types';
import { runStartOf, type Guide, type Stop } from '../guides/guide';
import type { OwnGuide } from '../guides/guide-file';
import { ENDING } from '../guides/guide-goal';
import { digitsOf, labRevision } from '../revision';
import { sorted, type Verdicts, type Work } from './guide-result';

type Slides = Pick<Guide, 'stops'>;

type Part = 'question' | 'task' | 'goal' | 'onCall';

/** One thing for which a student gets a point. `options`, `rule` and `run` are JSON, to be compared. */
interface Asked {
  part: Part;
  /** The index of its slide. */
  index: number;
  text: string;
  /** The wording of its answers, targets or actions. */
  options: string;
  /** What decides the point. */
  rule: string;
  /** The run on which it is judged, with the times. */
  run: string;
}

const ASPECTS = ['text', 'options', 'rule', 'run'] as const;

const toJson = (data: unknown): string => JSON.stringify(sorted(data));

const withoutWording = (parts: readonly object[]): object[] =>
  parts.map((part) => ({ ...part, says: undefined }));

function runUpTo({ stops }: Slides, index: number): unknown {
  const first = runStartOf({ id: '', title: '', stops }, index);
  const { knobs = {}, seed, inputs = [] } = stops[first].run ?? {};
  const actions = stops
    .slice(first, index)
    .flatMap((stop) => [...(stop.inputs ?? []), ...(stop.task ? [[stop.atSec, stop.task.does]] : [])]);
  return { knobs, seed, inputs, actions, untilSec: stops[index].atSec };
}

function askedAt(guide: Slides, { question, task, goal, onCall, atSec }: Stop, index: number): Asked[] {
  const lastIndex = guide.stops.length - 1;
  const asked = (part: Part, text: string, options: string[], rule: object): Asked => ({
    part,
    index,
    text,
    options: toJson(options),
    rule: toJson(rule),
    // A question is judged at the next slide.
    run: toJson([atSec, runUpTo(guide, part === 'question' ? Math.min(index + 1, lastIndex) : index)]),
  });
  return [
    question &&
      asked(
        'question',
        question.asks,
        question.answers.map(({ text }) => text),
        { answers: question.answers.map(({ when }) => withoutWording(when)) },
      ),
    task && asked('task', task.says, [], { does: task.does }),
    goal &&
      asked(
        'goal',
        goal.says,
        goal.aims.map(({ says }) => says),
        { ...goal, says: undefined, aims: withoutWording(goal.aims) },
      ),
    onCall &&
      asked(
        'onCall',
        'End the outage.',
        onCall.acts.map(({ title }) => title),
        {
          untilSec: onCall.untilSec,
          over: withoutWording(onCall.over),
          acts: onCall.acts.map(({ inputs }) => inputs),
        },
      ),
  ].filter((one) => one !== undefined);
}

const identityOf = (asked: Asked): string => JSON.stringify(ASPECTS.map((aspect) => asked[aspect]));

function askedIn(guide: Slides): Asked[] {
  return guide.stops.flatMap((stop, index) => askedAt(guide, stop, index));
}

/** In an order that does not depend on that of the slides. */
function askedInFixedOrder(guide: Slides): Asked[] {
  return askedIn(guide).toSorted(
    (a, b) => Number(identityOf(a) > identityOf(b)) - Number(identityOf(a) < identityOf(b)),
  );
}

/** Eight digits that change with all that an own system's runs depend on. */
export function systemDigits(scenario: Scenario): string {
  return digitsOf([labRevision({ scenario, invariants: [] }), scenario.seed, scenario.copyOf]);
}

function systemOf({ lab, revision, scenario }: OwnGuide): string {
  return `${lab} ${scenario ? systemDigits(scenario) : revision}`;
}

/** Equal for two guides that ask the same about the same runs. It is no hash, so that nobody can make it collide. */
export function questionsKey(guide: OwnGuide): string {
  return [systemOf(guide), ...askedInFixedOrder(guide).map(identityOf)].join('\n');
}

/** What a student has handed in, by the indexes of one guide's slides. */
export interface Answers {
  work: Work;
  /** The verdicts that the student's page showed, where they are known. They never give a point. */
  claims?: Verdicts;
}

/** Numbers the answers to one guide by the slides of another, which has the same `questionsKey`. */
export function moveAnswers({ work, claims }: Answers, from: Slides, to: Slides): Answers {
  const keyOf = ({ part, index }: Asked): number => (part === 'onCall' ? ENDING : index);
  const targets = askedInFixedOrder(to);
  const moves = askedInFixedOrder(from).map((asked, i) => ({
    isTask: asked.part === 'task',
    from: keyOf(asked),
    to: keyOf(targets[i]),
  }));
  const move = <T>(values: Readonly<Record<number, T>>): Record<number, T> =>
    Object.fromEntries(
      moves.filter((one) => !one.isTask && one.from in values).map((one) => [one.to, values[one.from]]),
    );
  const done = moves.filter((one) => one.isTask && work.done.includes(one.from)).map((one) => one.to);
  return {
    work: { ...work, guesses: move(work.guesses), tries: move(work.tries), done },
    claims: claims && move(claims),
  };
}

const CHANGES = {
  options: 'offers other choices',
  rule: 'is judged by another rule',
  run: 'has another run or time',
} as const;

function describeChange(asked: Asked, original: Asked): string {
  const changes = (['options', 'rule', 'run'] as const)
    .filter((aspect) => asked[aspect] !== original[aspect])
    .map((aspect): string => CHANGES[aspect]);
  if (asked.text !== original.text) changes.unshift(`replaces “${original.text}”`);
  return `“${asked.text}” ${changes.join(' and ')}`;
}

/** How the questions of a guide differ from those of the original, a clause each. */
export function describeQuestionChanges(guide: OwnGuide, original: OwnGuide): string[] {
  const unmatched = new Set(askedIn(original));
  const take = (asked: Asked, aspects: readonly (keyof Asked)[]): Asked | undefined => {
    const match = [...unmatched].find((one) => aspects.every((aspect) => one[aspect] === asked[aspect]));
    if (match) unmatched.delete(match);
    return match;
  };
  const changed = askedIn(guide).filter((asked) => !take(asked, ASPECTS));
  const changes = changed.map((asked) => {
    const match = take(asked, ['part', 'text']) ?? take(asked, ['rule', 'run']);
    return match ? describeChange(asked, match) : `“${asked.text}” is added`;
  });
  return [...changes, ...[...unmatched].map(({ text }) => `“${text}” is left out`)];
}

/** The same, and whether the simulated system is another one. */
export function describeChanges(guide: OwnGuide, original: OwnGuide): string[] {
  const system = systemOf(guide) === systemOf(original) ? [] : ['the simulated system is another one'];
  return [...describeQuestionChanges(guide, original), ...system];
}
