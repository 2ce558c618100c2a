/** Formats the status and the failures of a check as text. */
import type { Exercise } from '../../../exercises/shared/list';
import type { Checking, Trial } from '../../../exercises/shared/types';
import { FAULT_SETS } from '../../../nodes/own-code/shared/rules';
import type { NarrationPart } from '../../../protocol/messages';
import { faultsAmong } from '../../../exercises/shared/faults';
import { counted } from '../../../scenario/text/wording';
import { isBaseline, type Check, type Finding, type WatchedRun } from '../../state/exercise';

export const countFinishedRuns = (progress: Checking | null): number =>
  progress?.seeds.filter((status) => status !== 'waits').length ?? 0;

/** The status text while there is no failure to show: before, during or after a check. */
export function checkStatusText(check: Check | null, { seeds, nodes, faults }: Exercise): string {
  if (!check)
    return `Check runs your code ${seeds} times on ${counted(nodes, 'node')}, with ${FAULT_SETS[faults].title}.`;
  const { now, problem, isRunning } = check;
  if (problem !== null) return problem;
  if (now?.verdict === 'passed') {
    const says = now.firstSeed > 1 ? now.says.replace(' runs', ' more runs') : now.says;
    return now.gone > 0 ? `That failure is gone. ${says}` : says;
  }
  if (!isRunning && now?.phase !== 'done')
    return `Stopped after ${counted(countFinishedRuns(now), 'run')}. There is no result.`;
  return now?.says ?? 'Starting…';
}

export function failureHeadline(failure: Finding): string {
  if (failure.atUs === 0) return 'Your code does not start:';
  return isBaseline(failure) ? 'It fails without a fault:' : `Seed ${failure.seed} breaks it:`;
}

/** Inserts non-breaking spaces between a number and its unit, the word *line*, or the type of its message. */
export const withNonBreakingSpaces = (text: string): string =>
  text.replace(/(?<=\d) (?=(m?s|[KM]B)\b|%)|(?<=\bline) (?=\d)| (?=\d+”)/g, '\u00a0');

export const withoutAside = ({ says, aside = '' }: NonNullable<Finding['cause']>): string =>
  says.slice(0, says.length - aside.length).trim();

const NODE_OR_VALUE = /((?<=^| )n\d+(?![\w-])|(?<=the (?:value|id) )(?:"[^" ]{1,20}"|\d{1,20})(?=[,.]? ))/;

/** Splits a failure message into parts, with node names as links and the offending value highlighted. */
export function failureParts({ says, nodes }: Pick<Finding, 'says' | 'nodes'>): NarrationPart[] {
  const parts: NarrationPart[] = [];
  for (const [index, text] of withNonBreakingSpaces(says).split(NODE_OR_VALUE).entries()) {
    const last = parts.at(-1);
    if (nodes.includes(text)) parts.push({ text, link: { node: text } });
    else if (index % 2 === 1 && !text.startsWith('n')) parts.push({ text, mark: 'harm' });
    else if (last && !last.link && !last.mark) last.text += text;
    else parts.push({ text });
  }
  return parts;
}

export function faultCountText({ inputs }: Trial): string {
  const { length } = faultsAmong(inputs);
  return length === 0 ? 'no fault' : counted(length, 'fault');
}

/** The caption above the grid of seeds. */
export function captionOf({ now, isRunning }: Check, watched: WatchedRun | null): string {
  const failure = now?.failure;
  if (failure && isRunning && now.phase === 'shrinking')
    return `Shrinking: ${faultCountText(failure)} of ${now.drawnFaults} left…`;
  if (failure && now.gone > 0) return 'The last failing run passes now.';
  if (watched && !watched.failure && !isBaseline(watched.trial))
    return `On screen: seed ${watched.trial.seed}, with ${faultCountText(watched.trial)}.`;
  if (now?.verdict === 'passed' && now.trials.some((trial) => trial && faultsAmong(trial.inputs).length > 0))
    return 'Click a seed to watch it with its faults.';
  return 'Click a seed to watch its run.';
}
