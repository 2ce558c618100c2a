/** The functions that the Code panel shows, as the build describes them. `docs/internals/code-panel.md` says how to add one. */
import type { CodeLine } from './story';

/** A range of a shown function's text that reports when it runs. Offsets count from the start of that text. */
export interface Probe {
  /**
   * A `part` is a block, or a piece of an expression that can be skipped. An `operand` and a `result` report their
   * value, and a `test` whether its value is truthy.
   */
  role: 'statement' | 'part' | 'operand' | 'result' | 'test';
  from: number;
  to: number;
  /** The variable or field that holds the value. */
  name?: string;
  /** For a statement: the probe of the innermost condition that guards it. */
  guardedBy?: number;
  /** For a `return`: whether it gives a verdict of its own, or hands on a value that was decided earlier. */
  returns?: 'verdict' | 'value';
  /** From `@decides` tags: its rank among them, and the value with which it decides, unless any does. */
  decides?: { rank: number; when?: string }[];
}

export interface ShownFunction {
  /** The file from `src/` and the name, as in `patterns/raft/election.ts#requestVote`. */
  key: string;
  name: string;
  file: string;
  /** Its documentation comment, without tags. */
  summary: string;
  /** The number of its first line in the file. */
  firstLine: number;
  lines: readonly CodeLine[];
  probes: readonly Probe[];
}

export function functionKey(file: string, name: string): string {
  return `${file}#${name}`;
}
