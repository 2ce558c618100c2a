/** The incident log as plain text, for the command line, the library and screen readers. */
import { US_PER_S } from '../../kernel/shared/time';
import type { IncidentLine, IncidentLog } from '../incident/log';
import { textOf } from './narration-parts';

/** What each action of a run did. */
export interface IncidentReport {
  /** The state at the end: failing requests, work that piles up, and the active faults. */
  now: string;
  /** One for each action, the oldest first. `failed` counts the requests that failed because of it. */
  actions: { atSec: number; title: string; failed: number; lines: string[] }[];
  /** What no evidence ties to one action, such as the errors that the system has anyway. */
  unattributed: { title: string; failed: number; lines: string[] };
}

export function lineText({ lead, rest, interval }: IncidentLine): string {
  return `${textOf([...lead, ...rest])}${interval === '' ? '' : ` (${interval})`}`;
}

export function presentText({ now }: IncidentLog): string {
  return now.map(({ parts }) => textOf(parts)).join(' · ');
}

export function reportOf(log: IncidentLog): IncidentReport {
  const { blocks, unattributed } = log;
  return {
    now: presentText(log),
    actions: blocks.map(({ atUs, title, failed, lines }) => ({
      atSec: atUs / US_PER_S,
      title: textOf(title),
      failed,
      lines: lines.map(lineText),
    })),
    unattributed: { ...unattributed, lines: unattributed.lines.map(lineText) },
  };
}

export function reportText({ now, actions, unattributed }: IncidentReport): string {
  const block = (title: string, lines: readonly string[]): string[] => [
    title,
    ...lines.map((line) => `  ${line}`),
  ];
  return [
    ...actions.flatMap(({ atSec, title, lines }) => block(`${atSec.toFixed(1)} s ${title}`, lines)),
    ...(unattributed.lines.length > 0 ? block(unattributed.title, unattributed.lines) : []),
    ...(now === '' ? [] : [`Now: ${now}`]),
  ].join('\n');
}
