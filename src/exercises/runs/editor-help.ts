/** What the editor asks of the guest, so that it marks and completes just what a check would find. */
import { withAdvice } from '../../nodes/own-code/guest/advice';
import { readEffects } from '../../nodes/own-code/guest/effects';
import { GuestStopped, reasonOf } from '../../nodes/own-code/guest/limits';
import { begin, tell } from '../../nodes/own-code/guest/past';
import { stoppedAt, syntaxProblemOf } from '../../nodes/own-code/guest/syntax/problem';
import { ASYNC, startOfLine, tokenAt } from '../../nodes/own-code/guest/syntax/text';
import type { Program } from '../../scenario/system/types';

export interface SyntaxMark {
  /** Code stands between backticks. */
  says: string;
  from: number;
  to: number;
  /** A word whose insertion is the cure. */
  fix?: { from: number; insert: string };
}

/** The first syntax error, with the sentences that a check gives for it. */
export function syntaxMarkOf(program: Program): SyntaxMark | null {
  const problem = syntaxProblemOf(program);
  if (!problem) return null;
  const stopped = stoppedAt(problem, program);
  const advised = withAdvice(stopped, program);
  const says = reasonOf(advised).replace(/^[a-z]/, (letter) => letter.toUpperCase());
  if (advised.line !== stopped.line) {
    const from = startOfLine(program.source, advised.line);
    return { says, from, to: from + tokenAt(program.source, from).length };
  }
  const { from, to, asyncAt } = problem;
  return { says, from, to, ...(asyncAt !== undefined && { fix: { from: asyncAt, insert: ASYNC } }) };
}

const listing = (path: string): string => `const $names = [];
for (let $one = ${path}; $one && $one !== Object.prototype && $one !== Function.prototype; ) {
  const $hidden = typeof $one === 'function' ? /^(length|name|prototype)$/ : /^constructor$/;
  $names.push(...Object.getOwnPropertyNames($one).filter((name) => !$hidden.test(name)));
  $one = Object.getPrototypeOf($one);
}
node.disk.set('names', [...new Set($names)].filter((name) => /^[a-z][\\w$]*$/i.test(name)));`;

/** The properties of a global of the guest, such as `Math` or `process.stdin`. None if there is no such global. */
export function membersOf(path: string): string[] {
  if (!/^\w+(\.\w+)*$/.test(path)) return [];
  const start = JSON.stringify({ id: 'n1', ids: ['n1'], seed: 1, starts: 0, stored: [] });
  try {
    const { effects } = tell(begin('n1', { language: 'js', source: listing(path) }), `b0 ${start}`, false);
    const stored = readEffects(effects).find((effect) => effect.does === 'store');
    return stored ? (JSON.parse(stored.value) as string[]) : [];
  } catch (error) {
    if (error instanceof GuestStopped) return [];
    throw error;
  }
}
