import { WAIT_SEC } from '../exercises/shared/terms';
import { extentText } from '../exercises/shared/extent';
import { triedText } from '../exercises/shared/faults';
import { counted } from '../scenario/text/wording';
import type { SimulateResult } from './types';
import { wayLines } from './way-to';

/** The result of a check, for a terminal. @param start the command that serves the playground of its link */
export function simulatedText(result: SimulateResult, start: string | null): string {
  const warnings = result.warnings.map((text) => `Warning: ${text}`).join('\n');
  return [verdictText(result, start), warnings].filter(Boolean).join('\n\n');
}

function inputsHeading(inputs: readonly string[]): string {
  const { length } = inputs.filter((words) => !words.includes(' do '));
  const faults = length > 0 ? `with ${counted(length, 'fault')}` : 'without a fault';
  if (length < inputs.length) return `${faults}, and with further requests:`;
  return `${faults}${length > 0 ? ':' : '.'}`;
}

function verdictText(result: SimulateResult, start: string | null): string {
  const { says, cause, atUs, figures, hints, printed, doubted } = result;
  const { seed, faults } = doubted ?? result;
  const section = (head: string, lines: readonly string[]): string[] => [
    '',
    head,
    ...lines.map((line) => `  ${line}`),
  ];
  const amount = (value: number, unit: string): string => `${Number(value.toFixed(2))} ${unit}`.trim();
  if (seed === null) {
    const rows = figures.map(
      ({ title, value, unit, limit, isMinimum }) =>
        `  ${title}: ${amount(value, unit)} (at ${isMinimum ? 'least' : 'most'} ${amount(limit, unit)})`,
    );
    return [says, extentText(result.extent), triedText(result.tried), ...rows].filter(Boolean).join('\n');
  }
  if (atUs === null && !doubted) return `${says}\n\nSeed ${seed}.`;
  const when = atUs === null ? '' : ` at ${(atUs / 1e6).toFixed(2)} s,`;
  const terms = [
    ...(result.without.length > 0 ? [`--without ${result.without.join(',')}`] : []),
    ...(result.waitSec > WAIT_SEC.least ? [`--wait ${result.waitSec}s`] : []),
    ...(result.limits ? [`--limits ${result.limits}`] : []),
  ];
  const way = wayLines(doubted ?? result, start);
  return [
    says,
    ...(cause === null ? [] : [cause]),
    ...section(`Seed ${seed},${when} ${inputsHeading(faults)}`, faults),
    ...(terms.length > 0 ? [`Checked with ${terms.join(' ')}`] : []),
    ...(hints.length > 0 ? ['', ...hints] : []),
    ...(printed.length > 0 ? section('Printed last:', printed) : []),
    ...(way.length > 0 ? ['', ...way] : []),
  ].join('\n');
}
