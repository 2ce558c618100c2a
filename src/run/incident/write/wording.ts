/** Words that several sorts of lines share: nodes, intervals, and the earlier action that a line also needs. */
import { US_PER_S } from '../../../kernel/shared/time';
import { nodes, say, withLinks, type NarrationPart } from '../../shared/narration-parts';
import { formatSeconds } from '../../shared/quantities';
import { isHealingAction, type UserAction } from '../actions';
import type { IncidentLine } from '../log';
import { union, type Template } from '../record/tally';
import { countOf, type Finding, type Incident } from './findings';

const MAX_NAMED = 3;

/** `s1, s2 and s3`, or `s1, s2 and 3 more`. */
export function nodeList(ids: readonly string[]): NarrationPart[] {
  if (ids.length <= MAX_NAMED + 1) return nodes(ids);
  return withLinks(`{${ids.slice(0, MAX_NAMED).join('}, {')}} and ${ids.length - MAX_NAMED} more`);
}

/** The text of some rows that share it. A reason is about one node at a time, so its nodes are joined by `or`. */
export function fillNodes(
  { session: { model }, visibility }: Incident,
  rows: readonly Template[],
  conjunction: 'and' | 'or',
): NarrationPart[] {
  const name = (indices: readonly number[]): string => {
    const ids = indices.map((index) => `{${model.nodes[index].id}}`);
    if (ids.length > MAX_NAMED + 1)
      return conjunction === 'or' ? `one of ${ids.length} nodes` : `${ids.length} nodes`;
    if (ids.length !== 1) return `${ids.slice(0, -1).join(', ')} ${conjunction} ${ids.at(-1) ?? ''}`;
    const { id, kind } = model.nodes[indices[0]];
    const hasRole = !visibility.isDrawn(id) && model.nodes.filter((one) => one.kind === kind).length === 1;
    return hasRole
      ? `the ${kind.title.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}`
      : ids[0];
  };
  return withLinks(
    rows[0].text.replaceAll(/( ?)\{(me|it)\}/g, (_, space: string, role: 'me' | 'it') => {
      const indices = rows
        .map((row) => row[role])
        .reduce(union)
        .filter((index) => index >= 0);
      return indices.length > 0 ? space + name(indices) : '';
    }),
  );
}

/** The time of some findings, and the earlier action that most of them also need, unless the reason names its target. */
export function frameOf(
  findings: readonly Finding[],
  reason: readonly NarrationPart[] = [],
): Pick<IncidentLine, 'interval' | 'isCombined'> & { atUs: number; toUs: number; suffix: NarrationPart[] } {
  const atUs = Math.min(...findings.map(({ row }) => row.fromUs));
  const toUs = Math.max(...findings.map(({ row }) => row.toUs));
  const from = (atUs / US_PER_S).toFixed(1);
  const to = formatSeconds(toUs);
  const interval = to.startsWith(from) ? to : `${from}–${to}`;
  const combined = findings.filter(({ accomplices }) => accomplices.length > 0);
  const accomplice = combined.at(0)?.accomplices.findLast((action) => !isHealingAction(action));
  if (!accomplice || 2 * countOf(combined) <= countOf(findings)) return { interval, atUs, toUs, suffix: [] };
  const { owner } = combined[0];
  const noun = actionNoun(accomplice);
  const isNamed = reason.some(({ text, link }) => link && text === accomplice.inputs[0].target);
  const words =
    owner && isHealingAction(owner) ? say`, as an after-effect of ${noun}` : say`; ${noun} contributed`;
  return { interval, atUs, toUs, isCombined: true, suffix: isNamed ? [] : words };
}

const NOUNS: Readonly<Partial<Record<string, string>>> = {
  crash: 'the crash of @',
  kill: 'the kill of @',
  isolate: 'the isolation of @',
  pause: 'the pause of @',
  slow: 'the slowdown of @',
  partition: 'the partition',
  spike: 'the spike',
};

export function actionNoun({ inputs, atUs }: UserAction): NarrationPart[] {
  const [{ action, target }] = inputs;
  const noun = NOUNS[action];
  if (noun === undefined || (inputs.length > 1 && noun.includes('@')))
    return say`the action at ${formatSeconds(atUs)}`;
  return withLinks(noun.replace('@', `{${target}}`));
}

export function joinParts(items: readonly (readonly NarrationPart[])[], separator: string): NarrationPart[] {
  return items.reduce<NarrationPart[]>((all, item, i) => say`${all}${i > 0 ? separator : ''}${item}`, []);
}
