/** Edits of a guide, as an author makes them between two versions, or a student who wants more points. */
import * as fc from 'fast-check';
import { runStartOf, type Stop } from '../../../scenario/formats/guides/guide';

type Stops = readonly Stop[];
/** @param pick any whole number, which chooses the slide */
type Edit = (stops: Stops, pick: number) => Stops;

/** Replaces one of the slides that fit. */
const editing =
  (fits: (stop: Stop, index: number, stops: Stops) => unknown, edit: (stop: Stop) => Stop[]): Edit =>
  (stops, pick) => {
    const fitting = stops.filter(fits);
    return stops.flatMap((stop) => (stop === fitting[pick % fitting.length] ? edit(stop) : stop));
  };

type Question = NonNullable<Stop['question']>;

const editingQuestion = (edit: (question: Question) => Question | undefined): Edit =>
  editing(
    ({ question }) => question,
    (stop) => [{ ...stop, question: stop.question && edit(stop.question) }],
  );

/** Moves one of the runs to the front. */
const reorder: Edit = (stops, pick) => {
  const first = runStartOf({ id: '', title: '', stops }, pick % stops.length);
  const all = stops.map((stop, index) => (index === 0 ? { run: {}, ...stop } : stop));
  return [...all.slice(first), ...all.slice(0, first)];
};

export const EDITS = {
  'caption reworded': editing(
    () => true,
    (stop) => [{ ...stop, caption: 'Other words.' }],
  ),
  'question reworded': editingQuestion((question) => ({ ...question, asks: `Well? ${question.asks}` })),
  'slide added': (stops) => [{ atSec: 1, caption: 'Welcome.' }, { run: {}, ...stops[0] }, ...stops.slice(1)],
  'slide removed': editing(
    ({ run }, index, stops) => index > 0 && !run && !(stops[index - 1].question ?? stops[index - 1].task),
    () => [],
  ),
  'question removed': editingQuestion(() => undefined),
  'runs reordered': reorder,
  'time moved': (stops) => stops.map((stop) => ({ ...stop, atSec: stop.atSec + 0.04 })),
  'options reversed': editingQuestion((question) => ({
    ...question,
    answers: question.answers.toReversed(),
  })),
  'option added': editingQuestion((question) => ({
    ...question,
    answers: [{ text: 'Who knows?', when: [{ isRight: false }] }, ...question.answers.slice(0, 8)],
  })),
  'every option right': editingQuestion((question) => ({
    ...question,
    answers: question.answers.map((answer) => ({ ...answer, when: [{ isRight: true }] })),
  })),
  'goal loosened': editing(
    ({ goal }) => goal,
    ({ goal, ...stop }) => [
      { ...stop, goal: goal && { ...goal, aims: goal.aims.map((aim) => ({ ...aim, atMost: 1e9 })) } },
    ],
  ),
  'faults removed': editing(
    ({ run, inputs }) => run?.inputs ?? inputs,
    (stop) => [{ ...stop, run: stop.run && { ...stop.run, inputs: [] }, inputs: undefined }],
  ),
  'outage always over': editing(
    ({ onCall }) => onCall,
    ({ onCall, ...stop }) => [{ ...stop, onCall: onCall && { ...onCall, over: [] } }],
  ),
} satisfies Record<string, Edit>;

/** One to three edits in a row. */
export const someEdits = fc.array(
  fc.tuple(fc.constantFrom(...(Object.keys(EDITS) as (keyof typeof EDITS)[])), fc.nat(20)),
  { minLength: 1, maxLength: 3 },
);

export function applyEdits(stops: Stops, edits: readonly [keyof typeof EDITS, number][]): Stops {
  return edits.reduce((edited, [name, pick]): Stops => EDITS[name](edited, pick), stops);
}
