/** What no healing undoes: violated invariants and permanent losses. */
import { findingIn } from '../../kernel/invariant';
import { US_PER_S } from '../../kernel/time';
import type { NarrationContext } from './context';
import { describeLosses, hasPermanentLoss } from './losses';
import type { NarrationPart, Statement } from './narration';
import { link, node, say } from './parts';

/** A violation is news for this long. */
const NEWS_US = 6 * US_PER_S;

interface Violation {
  atUs: number;
  parts: NarrationPart[];
  firstCase: NarrationPart;
}

/** The violated invariant or the permanent loss since the first fault; null when there is none. */
export function describeDamage(context: NarrationContext): Statement | null {
  const { session, world, startUs, nowUs, action } = context;
  // The counterexample of user code is quoted in full.
  const finding = findingIn({ model: session.model, world });
  if (finding && finding.atUs >= startUs) {
    const parts = say`${finding.says.replace(/\.$/, '')} ${link('(see why)', { event: finding.event })}`;
    return { rule: 'invariant', tone: 'bad', parts };
  }
  const violations = violationsOf(context).filter(({ atUs }) => atUs >= startUs);
  const news = violations.find(({ atUs }) => atUs >= action.input.atUs && nowUs - atUs < NEWS_US);
  // The count of a loss is on the chart, whereas its first case may be a request or a key that nothing shows.
  const loss = describeLosses(context);
  if (news) {
    // Among several violations, the loss may belong to another one.
    const words = (violations.length === 1 ? loss : null) ?? news.parts;
    return { rule: 'invariant', tone: 'bad', parts: say`${words} ${news.firstCase}` };
  }
  const [first] = violations.map(({ parts, firstCase }) => say`${parts} ${firstCase}`);
  const parts = loss ?? (violations.length > 0 ? first : null);
  return parts ? { rule: 'loss', tone: 'bad', parts } : null;
}

/** Whether an invariant was violated, or something was lost, at any time of the run. */
export function hasAnyDamage(context: NarrationContext): boolean {
  return violationsOf(context).length > 0 || hasPermanentLoss(context);
}

/** The violated invariants, each with the first sentence of its message. The earliest often caused the others. */
function violationsOf({ world, session, visibility }: NarrationContext): Violation[] {
  const violations = world.invariants.flatMap(({ brokenAtUs: atUs, brokenAtEvent: event, memo }, index) => {
    if (atUs < 0) return [];
    const invariant = session.model.invariants[index];
    if (!visibility.isRelated(invariant.violatedIn?.(memo) ?? '')) return [];
    const [first] = (invariant.headline ?? invariant.says(memo)).split(/(?<=\.) (?=[A-Z])/);
    const hidden = visibility.hiddenIn(say`${first}`);
    if (hidden.some((id) => !visibility.isRelated(id))) return [];
    const words =
      hidden.length > 0 ? `the invariant “${invariant.title}” is violated` : first.replace(/\.$/, '');
    // As a link, a node's id keeps its small letter at the start of the sentence.
    const [subject] = words.split(' ');
    const clause = session.model.nodeIndex.has(subject)
      ? say`${node(subject)}${words.slice(subject.length)}`
      : words;
    return [{ atUs, parts: say`${clause}`, firstCase: link('(see the first case)', { event }) }];
  });
  return violations.sort((a, b) => a.atUs - b.atUs);
}
