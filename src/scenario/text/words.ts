/**
 * Inputs in words, the same on the command line, in experiments and in menus: `10s crash s1`, `2s..5s loss lb->s1
 * 20%`, `spike clients 10x 5s`. Reading an input after writing it gives the same input.
 */
import { actionSpec, type Input } from '../../kernel/shared/input';
import type { ParamValue } from '../../kernel/shared/params';
import { formatDuration } from '../../kernel/shared/time';
import { parseDurationUs } from './number';

/** The word for an empty value, such as a reference to no node: `5s set orders.broker ""`. */
export const EMPTY_VALUE = '""';

function timeWord(us: number): string {
  return formatDuration(us).replace(' ', '');
}

/** An input in words. Times are written so exactly that reading gives the same microsecond. */
export function formatInput(input: Input): string {
  const exact = (us: number): string => (parseDurationUs(timeWord(us)) === us ? timeWord(us) : `${us}us`);
  const times = input.untilUs === null ? exact(input.atUs) : `${exact(input.atUs)}..${exact(input.untilUs)}`;
  const spec = actionSpec(input.action);
  const args = input.args.map((arg) => {
    if (spec.arg?.unit === 'duration') return Number(arg) < 0 ? exact(Number(arg)) : `+${exact(Number(arg))}`;
    return arg === '' && input.action === 'set' ? EMPTY_VALUE : String(arg);
  });
  return [times, input.action, input.target, ...args].filter((word) => word !== '').join(' ');
}

/**
 * A word for a shell, in quotes when a shell would change or split it. sh, PowerShell and cmd all know double quotes.
 * Single ones, which cmd lacks, are for the signs that act between double quotes.
 */
export function quoted(word: string): string {
  if (/^[\w.=:/-][\w.=:/@-]*$/.test(word)) return word;
  return /["“”„$`!]|\\(\\|$)/.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`;
}

/**
 * An input without its time, as the results of a class quote it: `s3 slow ×5`, `heal everything`. That wording is
 * released. Anything else takes `inputLabel`.
 */
export function inputWords({ action, target, args }: Pick<Input, 'action' | 'target' | 'args'>): string {
  if (action === 'traffic') return `traffic ${target}`;
  if (action === 'set') return `${target} = ${String(args[0])}`;
  if (action === 'heal' && (target === '' || target === '*')) return 'heal everything';
  const where = target
    .replace('<->', ' ↔ ')
    .replace('->', ' → ')
    .replace('#', ' #')
    .replaceAll(',', ', ')
    .replace(/\s*\|\s*/, ' | ');
  // The names of both sides may be too long for the available space.
  if (action === 'partition') return `partition ${where}`;
  if (action === 'spike' && args[0] === 0) return `${where} no traffic`;
  const verb = action === 'do' ? '' : action;
  return [where, verb, ...args.map((arg) => argWords(actionSpec(action).arg?.unit, arg))]
    .filter((word) => word !== '')
    .join(' ');
}

function argWords(unit: string | undefined, arg: ParamValue): string {
  if (typeof arg !== 'number') return String(arg);
  if (unit === 'factor') return `×${arg}`;
  if (unit === 'duration') return `${arg < 0 ? '' : '+'}${formatDuration(arg)}`;
  if (unit === 'ratio') return `${Number((100 * arg).toFixed(2))} %`;
  return String(arg);
}
