/** The commands `exercises` and `test`. */
import { exercises, type Exercise } from '../exercises/shared/list';
import { INVARIANTS, scenarioOf } from '../exercises/shared/scenario';
import { LONG_RUNS_NOTE } from '../exercises/shared/tasks';
import type { Host } from '../library/host';
import { exerciseCalled, simulateSolution } from '../library/simulate';
import { simulatedText } from '../library/simulated-text';
import { solutionAt } from '../library/solution';
import { UsageError } from '../library/usage-error';
import { loadParts } from '../scenario/model/parts';
import { COMMAND, isPackage, PLAYGROUND_COMMAND } from './command';
import { write } from './note';

const asJson = (data: unknown): string => `${JSON.stringify(data, null, 2)}\n`;
const headOf = ({ number, id, title, summary }: Exercise) => ({ number, id, title, summary });

function taskText({ number, id, title, task, paper, messages, hints }: Exercise, withHints: boolean): string {
  return [
    `${number}. ${title}`,
    '',
    task,
    '',
    LONG_RUNS_NOTE,
    ...(paper ? [`${paper.title}: ${paper.url}`] : []),
    '',
    'Messages, and their responses',
    ...messages.map(({ ask, answer, note = '' }) => `  ${ask} → ${answer}  ${note}`.trimEnd()),
    '',
    ...(withHints ? hints.map((hint, i) => `Hint ${i + 1}: ${hint}`) : ['--hints adds two hints.']),
    `The API is in ${isPackage ? 'node_modules/faultline/' : ''}docs/reference/node-api.md. To begin:`,
    `  ${COMMAND} exercises ${id} --starter > ${id}.js`,
    `  ${COMMAND} test ${id} ${id}.js\n`,
  ].join('\n');
}

export function showExercises(
  word: string | undefined,
  options: { json?: boolean; starter?: boolean; hints?: boolean },
): void {
  if (options.starter && options.hints)
    throw new UsageError('exercises takes --starter or --hints, not both.');
  if (word === undefined) {
    if (options.starter ?? options.hints)
      throw new UsageError(
        `Name the exercise: ${COMMAND} exercises echo --${options.starter ? 'starter' : 'hints'}`,
      );
    const lines = exercises.map(
      ({ number, id, title, summary }) =>
        `${String(number).padStart(2)}  ${id.padEnd(11)}${title}. ${summary}\n`,
    );
    write(options.json ? asJson(exercises.map(headOf)) : lines.join(''));
    return;
  }
  const exercise = exerciseCalled(word);
  const { task, messages, hints, starter, seeds, lab } = exercise;
  if (options.json) write(asJson({ ...headOf(exercise), task, messages, hints, starter, seeds, lab }));
  else write(options.starter ? starter : taskText(exercise, options.hints === true));
}

/** The exit code is 1 unless the code has passed. */
export async function testFile(
  host: Host,
  words: readonly string[],
  options: {
    seeds?: string;
    without?: string[];
    wait?: string;
    limits?: string;
    workers?: string;
    json?: boolean;
  },
): Promise<void> {
  if (words.length < 2)
    throw new UsageError(`test needs an exercise and a file, as in: ${COMMAND} test echo echo.js`);
  const exercise = exerciseCalled(words[0]);
  const solution = await solutionAt(words[1]);
  await loadParts(scenarioOf(exercise, solution.program), INVARIANTS);
  const result = await simulateSolution(host, exercise, solution, {
    ...options,
    folder: '.',
    onWay: showWay,
  }).finally(() => {
    showWay('');
  });
  write(options.json ? asJson(result) : `${simulatedText(result, PLAYGROUND_COMMAND)}\n`);
  process.exitCode = Number(result.verdict !== 'passed');
}

/** One line of a terminal, which the next replaces. */
function showWay(says: string): void {
  const { stderr } = process;
  if (!stderr.isTTY) return;
  stderr.cursorTo(0);
  stderr.write(says.slice(0, stderr.columns - 1));
  stderr.clearLine(1);
}
