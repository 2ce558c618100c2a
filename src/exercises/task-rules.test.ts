/** Each sentence of a task is a rule that catches a wrong program, or is listed as asking nothing. */
import { describe, expect, it } from 'vitest';
import { inputsOf } from '../labs/testing/runs';
import { TASKS, type Task } from './shared/tasks';
import { firstFailure, runnerFor } from './testing/checks';
import { TASK_RULES } from './testing/rules/all';
import type { Breach } from './testing/rules/rule';
import { js } from './testing/solutions';
import { WRONG } from './testing/wrong';
import type { Failure } from './shared/types';

/** The notes on messages to a store or to the bank describe our code, not the learner's. */
function sentencesOf({ task, messages }: Task): string[] {
  const notes = messages.flatMap(({ note }) => note ?? []).filter((note) => !/^To (lin-kv|bank)/.test(note));
  return [task, ...notes].flatMap((text) => text.split(/(?<=\.)\s+/));
}

async function failureOf(exercise: string, { source, inputs, seed = 1 }: Breach): Promise<Failure | null> {
  if (!inputs) return firstFailure(exercise, js(source));
  return (await runnerFor(exercise, js(source)))({ seed, inputs: inputsOf(inputs) }).failure;
}

const tested = new Set<Breach>();

describe.each(TASK_RULES)('the task of $exercise', { timeout: 120_000 }, ({ exercise, rules, noRule }) => {
  const sentences = sentencesOf(TASKS[exercise]);
  const quotes = [...rules.map(({ words }) => words), ...noRule];
  const wrong = rules.flatMap((rule) => rule.wrong);

  it('has all the quoted words, and no sentence without a quote', () => {
    expect(quotes.filter((words) => !sentences.some((one) => one.includes(words)))).toEqual([]);
    expect(sentences.filter((one) => !quotes.some((words) => one.includes(words)))).toEqual([]);
  });

  it('has a wrong program for each rule', () => {
    const known = ['tempting', ...WRONG.filter(({ id }) => id === exercise).map(({ title }) => title)];
    expect(rules.filter((rule) => rule.wrong.length === 0)).toEqual([]);
    expect(wrong.filter((one) => typeof one === 'string' && !known.includes(one))).toEqual([]);
  });

  for (const breach of wrong) {
    if (typeof breach === 'string' || tested.has(breach)) continue;
    tested.add(breach);
    it(`fails a program that ${breach.does}${breach.isSlow ? ' @slow' : ''}`, async () => {
      const failure = await failureOf(exercise, breach);
      expect([failure?.says, failure?.cause?.says].join(' ').trim()).toMatch(breach.told);
    });
  }
});
