/** The sentences about a check. */
import type { Exercise } from '../../../exercises/list';
import type { Checking, Trial } from '../../../exercises/types';
import { FAULT_SETS } from '../../../nodes/own-code/rules';
import type { NarrationPart } from '../../../protocol/messages';
import { counted } from '../../../scenario/wording';
import { isBaseline, type Check, type Finding, type WatchedRun } from '../../state/exercise';

export const runsMade = (now: Checking | null): number =>
  now?.seeds.filter((is) => is !== 'waits').length ?? 0;

/** A check that has found no failure, or none yet. */
export function standingOf(check: Check | null, { seeds, nodes, faults }: Exercise): string {
  if (!check)
    return `Check runs your code ${seeds} times on ${counted(nodes, 'node')}, with ${FAULT_SETS[faults].title}.`;
  const { now, problem, isRunning } = check;
  if (problem !== null) return problem;
  if (now?.verdict === 'passed') {
    const says = now.firstSeed > 1 ? now.says.replace(' runs', ' more runs') : now.says;
    return now.gone > 0 ? `That failure is gone. ${says}` : says;
  }
  if (!isRunning && now?.phase !== 'done')
    return `Stopped after ${counted(runsMade(now), 'run')}. There is no verdict.`;
  return now?.says ?? 'Starting…';
}

export function leadOf(failure: Finding): string {
  if (failure.atUs === 0) return 'Your code does not start:';
  return isBaseline(failure) ? 'It fails without a fault:' : `Seed ${failure.seed} breaks it:`;
}

/** A number stays in one row with its unit, with the word *line*, or with the type of its message. */
export const unbroken = (text: string): string =>
  text.replace(/(?<=\d) (?=(m?s|[KM]B)\b|%)|(?<=\bline) (?=\d)| (?=\d+”)/g, '\u00a0');

export const withoutAside = ({ says, aside = '' }: NonNullable<Finding['cause']>): string =>
  says.slice(0, says.length - aside.length).trim();

const NAMED = /((?<=^| )n\d+(?![\w-])|(?<=the (?:value|id) )(?:"[^" ]{1,20}"|\d{1,20})(?=[,.]? ))/;

/** The sentence, in which the nodes that it is about are links, and its value stands out. */
export function partsOf({ says, nodes }: Pick<Finding, 'says' | 'nodes'>): NarrationPart[] {
  const parts: NarrationPart[] = [];
  for (const [index, text] of unbroken(says).split(NAMED).entries()) {
    const last = parts.at(-1);
    if (nodes.includes(text)) parts.push({ text, link: { node: text } });
    else if (index % 2 === 1 && !text.startsWith('n')) parts.push({ text, mark: 'harm' });
    else if (last && !last.link && !last.mark) last.text += text;
    else parts.push({ text });
  }
  return parts;
}

export const faultsOf = ({ inputs }: Trial): string =>
  inputs.length === 0 ? 'no fault' : counted(inputs.length, 'fault');

/** Above the strip. */
export function captionOf({ now, isRunning }: Check, watched: WatchedRun | null): string {
  const failure = now?.failure;
  if (failure && isRunning && now.phase === 'shrinking')
    return `Shrinking: ${faultsOf(failure)} of ${now.drawnFaults} left…`;
  if (failure && now.gone > 0) return 'The last failing run passes now.';
  if (watched && !watched.failure && !isBaseline(watched.trial))
    return `On screen: seed ${watched.trial.seed}, with ${faultsOf(watched.trial)}.`;
  if (now?.verdict === 'passed' && now.trials.some((trial) => trial?.inputs.length))
    return 'Click a seed to watch it with its faults.';
  return 'Click a seed to watch its run.';
}
