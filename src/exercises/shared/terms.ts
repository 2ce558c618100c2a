/**
 * The options `--wait`, `--without` and `--limits` of a check. They travel as a comment in the last line of the code, so links and
 * recordings hold them, and the page obeys them.
 */
import { US_PER_S } from '../../kernel/shared/time';
import { RECOVERY_US } from '../../nodes/own-code/shared/rules';
import type { Program } from '../../scenario/system/types';

/** With `thrift`, `glomers` is challenge 3e. */
export const LIMITS_NAMES = ['glomers', 'glomers-3d'] as const;
export type LimitsName = (typeof LIMITS_NAMES)[number];

export interface Terms {
  /** From the end of the faults to the last question. */
  waitSec: number;
  without: readonly string[];
  /** Missing for the limits of the exercise itself. */
  limits?: LimitsName;
}

/** With the longest wait a run ends before 60 s, where the page stops. */
export const WAIT_SEC = { least: RECOVERY_US / US_PER_S, most: 50 };

const LINE =
  /\n\/\/ faultline test(?: --wait (\d+(?:\.\d+)?)s)?(?: --without ([a-z,]+))?(?: --limits (glomers(?:-3d)?))?\n*$/;

export function termsOf({ source }: Program): Terms {
  const line: readonly (string | undefined)[] = LINE.exec(source) ?? [];
  const waitSec = Math.min(Math.max(Number(line[1] ?? 0), WAIT_SEC.least), WAIT_SEC.most);
  return { waitSec, without: line[2]?.split(',') ?? [], limits: LIMITS_NAMES.find((one) => one === line[3]) };
}

/** The program with these terms in place of its own. Those that are not given are the usual ones. */
export function withTerms(
  program: Program,
  { waitSec = WAIT_SEC.least, without = [], limits }: Partial<Terms>,
): Program {
  const flags = [
    waitSec > WAIT_SEC.least ? ` --wait ${waitSec}s` : '',
    without.length > 0 ? ` --without ${without.join(',')}` : '',
    limits ? ` --limits ${limits}` : '',
  ].join('');
  const source = program.source.replace(LINE, '') + (flags && `\n// faultline test${flags}\n`);
  return { language: program.language, source };
}

/** For a verdict; empty for the usual wait. */
export function waitText(program: Program): string {
  const { waitSec } = termsOf(program);
  return waitSec > WAIT_SEC.least
    ? `The nodes had ${waitSec} s to converge at the end, not ${WAIT_SEC.least} s.`
    : '';
}
