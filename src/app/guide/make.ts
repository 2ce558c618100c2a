/** Makes the stops of a guide from the bookmarks and inputs of a run, without changing the run. Pure. */
import { US_PER_S } from '../../kernel/time';
import type { Bookmark, Clip, InputLog, Mark, Opened } from '../../protocol/messages';
import { currentBranch, sharedUntilUs } from '../../run/log';
import type { Stop } from '../../scenario/guide';
import { GUIDE_LIMITS } from '../../scenario/guide-file';
import type { Moment } from '../../scenario/moment';
import { formatInput, inputWords } from '../../scenario/words';
import { formatSince } from '../format';

type Input = Clip['input'];
export type Question = NonNullable<Stop['question']>;

/** A time at which a guide can stop: at a bookmark, right before an input, or both. */
export interface Place {
  us: number;
  bookmark?: Bookmark;
  input?: Input;
}

/** What the author has chosen for a place. */
export interface Choice {
  caption?: string;
  /** The words of the task, when the visitor is to do the input. */
  task?: string;
  question?: Question;
}

/** Choices by the time of their place. */
export type Choices = Readonly<Record<number, Choice>>;

/** The visitor waits at most this many real seconds for the next stop. */
const LONGEST_WAY_SEC = 12;

function inputsOf(log: InputLog): Input[] {
  return currentBranch(log).inputs.filter(({ muted }) => !muted);
}

/** The places of the current branch, up to its last bookmark. */
export function placesOf(log: InputLog): Place[] {
  const marks = (log.bookmarks ?? []).filter(
    ({ branch, us }) => us <= sharedUntilUs(log, branch, log.current),
  );
  const places = new Map<number, Place>(
    marks.map((bookmark) => [bookmark.us, { us: bookmark.us, bookmark }]),
  );
  const lastUs = Math.max(...places.keys());
  const inputs = inputsOf(log);
  for (const input of inputs) {
    const us = input.atUs - 1;
    // The words of a task have no end, except for a spike. Inputs of one time would change their order.
    const fits =
      (input.untilUs === null || input.action === 'spike') &&
      inputs.every((one) => one === input || one.atUs !== input.atUs);
    if (fits && us >= 0 && us < lastUs) places.set(us, { ...places.get(us), us, input });
  }
  return [...places.values()].sort((a, b) => a.us - b.us);
}

/** The places that are stops. */
export function chosenPlaces(log: InputLog, choices: Choices): Place[] {
  return placesOf(log).filter(
    ({ us, bookmark }) => bookmark !== undefined || choices[us]?.task !== undefined,
  );
}

/** An input as an order: `Crash s2`. */
export function orderOf(input: Input): string {
  const { action, target } = input;
  const said = inputWords(input);
  if (action === 'do') return said;
  if (action === 'set') return `Set ${target} to ${String(input.args[0])}`;
  const rest = said.split(' ').filter((word) => word !== action);
  return [action.charAt(0).toUpperCase() + action.slice(1), ...rest].join(' ');
}

function taskOf(input: Input, says: string): Stop['task'] {
  const lasts = input.untilUs === null ? '' : ` ${String(input.untilUs - input.atUs)}us`;
  return { says: says.trim() || orderOf(input), does: formatInput(input).replace(/^\S+ /, '') + lasts };
}

export function stopsOf(
  { log, knobs, seed, views, speed }: Pick<Moment, 'log' | 'knobs' | 'seed' | 'views' | 'speed'>,
  choices: Choices,
): Stop[] {
  const places = chosenPlaces(log, choices);
  const tasks = new Set(places.map(({ us, input }) => choices[us]?.task !== undefined && input));
  const lastUs = places.at(-1)?.us ?? 0;
  const inputs = inputsOf(log)
    .filter((input) => !tasks.has(input) && input.atUs <= lastUs)
    .map(formatInput);
  return places.map(({ us, bookmark, input }, i) => {
    const { caption = bookmark?.note ?? '', task, question } = choices[us] ?? {};
    const next = places[i + 1];
    const least = ((next?.us ?? us) - us) / US_PER_S / LONGEST_WAY_SEC;
    return {
      ...(i === 0 && { run: { knobs, seed, inputs } }),
      atSec: us / US_PER_S,
      caption: caption.trim() || `The run at ${formatSince(us)}.`,
      ...(views.length > 0 && { look: { views } }),
      ...(next && { pace: Number(Math.max(speed, least).toPrecision(2)) }),
      ...(input && task !== undefined && { task: taskOf(input, task) }),
      ...(next && question && { question }),
    };
  });
}

/** The predictions that a stop can ask for: about requests, promises, and the modes that the run has had. */
export function questionsAt(us: number, { nodes, invariants }: Opened, marks: readonly Mark[]): Question[] {
  const errors = { metric: 'errorsPerSec', stat: 'count', fromSec: us / US_PER_S } as const;
  const questions: Question[] = [
    {
      asks: 'Will any request fail?',
      answers: [
        { text: 'Yes', when: [{ ...errors, atLeast: 1 }] },
        { text: 'No', when: [{ ...errors, atMost: 0 }] },
      ],
    },
  ];
  for (const group of new Set(nodes.map((node) => node.group))) {
    const members = nodes.filter((node) => node.group === group && node.present);
    const ids = members.map(({ id }) => id);
    const entered = marks.filter(({ node }) => ids.includes(node)).map(({ moved }) => moved?.change.to ?? '');
    const modes = [...new Set([...members.map(({ mode }) => mode), ...entered])].filter(
      (mode) => mode !== '',
    );
    if (modes.length < 2) continue;
    for (const mode of modes)
      questions.push({
        asks: `Which of the ${group} will be ${mode}?`,
        answers: ids.map((node) => ({ text: node, node, when: [{ node, mode }] })),
      });
    for (const node of ids)
      questions.push({
        asks: `In which state will ${node} be?`,
        answers: modes.map((mode) => ({ text: mode, when: [{ node, mode }] })),
      });
  }
  for (const { id, title } of invariants)
    questions.push({
      asks: `Will “${title}” hold?`,
      answers: [true, false].map((held) => ({ text: held ? 'Yes' : 'No', when: [{ promise: id, held }] })),
    });
  return questions.filter(({ answers }) => answers.length > 1 && answers.length <= GUIDE_LIMITS.answers);
}
