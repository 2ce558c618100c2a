/** The sentences about a check. */
import type { Exercise } from '../../exercises/list';
import type { Checking, Trial } from '../../exercises/types';
import { US_PER_S } from '../../kernel/time';
import { FAULT_SETS } from '../../nodes/own-code/rules';
import type { ToldPart } from '../../protocol/messages';
import { counted } from '../../scenario/wording';
import { isCalm, type Check, type Finding, type Watched } from './store';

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
  return isCalm(failure) ? 'It fails without a fault:' : `Seed ${failure.seed} breaks it:`;
}

/** The cause for a place that is neither its line nor its moment. */
export function causeWords({ says, atUs }: NonNullable<Finding['cause']>): string {
  return `At ${(atUs / US_PER_S).toFixed(2)} s, ${says.replace(/ here\b/, '')}`;
}

/** The sentence, in which the nodes that it is about are links. */
export function partsOf({ says, nodes }: Finding): ToldPart[] {
  const parts: ToldPart[] = [];
  for (const text of says.split(/(?<=^| )(n\d+)(?![\w-])/)) {
    const last = parts.at(-1);
    if (nodes.includes(text)) parts.push({ text, link: { node: text } });
    else if (last && !last.link) last.text += text;
    else parts.push({ text });
  }
  return parts;
}

export const faultsOf = ({ inputs }: Trial): string =>
  inputs.length === 0 ? 'no fault' : counted(inputs.length, 'fault');

/** Below the strip. */
export function captionOf({ now, isRunning }: Check, watched: Watched | null): string {
  const failure = now?.failure;
  if (failure && isRunning && now.phase === 'shrinking')
    return `Looking for a simpler run that fails. So far: ${faultsOf(failure)} of ${now.drawnFaults}…`;
  const gone = failure && now.gone > 0 ? 'The last failing run passes now, but this one fails. ' : '';
  const shown =
    watched && !isCalm(watched.trial)
      ? `On screen: seed ${watched.trial.seed}, with ${faultsOf(watched.trial)}. `
      : '';
  return `${gone || shown}Each seed is another run. Click one to watch it.`;
}
