/** What no healing undoes: violated invariants and permanent losses. */
import { findingIn } from '../../../kernel/invariants/invariant';
import { US_PER_S } from '../../../kernel/shared/time';
import type { NarrationContext } from '../context';
import type { Fact, Violation } from '../facts';
import { hasPermanentLoss, measureLosses } from './harm';

/** A violation is news for this long. */
const NEWS_US = 6 * US_PER_S;

/** The violated invariants and the permanent losses since the first fault; null when there are none. */
export function measureDamage(context: NarrationContext): Fact | null {
  const { session, world, startUs, actionUs, nowUs } = context;
  const finding = findingIn({ model: session.model, world });
  if (finding && finding.atUs >= startUs) {
    const told: Violation = {
      atUs: finding.atUs,
      event: finding.event,
      says: finding.says,
      title: '',
      isFinding: true,
    };
    return { kind: 'violation', violations: [told], told, losses: [], isNew: true, isOwn: true };
  }
  const violations = violationsOf(context).filter(({ atUs }) => atUs >= startUs);
  const losses = measureLosses(context);
  if (violations.length + losses.length === 0) return null;
  const news = violations.find(({ atUs }) => atUs >= actionUs && nowUs - atUs < NEWS_US);
  const told = news ?? violations.find(({ atUs }) => atUs >= actionUs) ?? violations.at(0);
  const metrics = [
    ...losses.map(({ harm }) => harm.metric),
    ...(told?.metric === undefined ? [] : [told.metric]),
  ];
  const isNew = (told?.atUs ?? -1) >= actionUs || losses.some((loss) => loss.isNew);
  const isOwn =
    !context.followsRejection &&
    (violations.some(({ atUs }) => atUs >= context.action.input.atUs) || losses.some(({ own }) => own > 0));
  return { kind: news ? 'violation' : 'loss', violations, told, losses, metrics, isNew, isOwn };
}

/** Whether an invariant was violated, or something was lost, at any time of the run. */
export function hasAnyDamage(context: NarrationContext): boolean {
  return violationsOf(context).length > 0 || hasPermanentLoss(context);
}

/** The earliest first, since it has often caused the others. */
function violationsOf({ world, session, visibility }: NarrationContext): Violation[] {
  const violations = world.invariants.flatMap(({ brokenAtUs: atUs, brokenAtEvent: event, memo }, index) => {
    if (atUs < 0) return [];
    const { violatedIn, headline, says, title, brief, metric } = session.model.invariants[index];
    if (!visibility.isRelated(violatedIn?.(memo) ?? '')) return [];
    // An invariant's message is free text. Its first sentence tells the violation.
    const [text] = (headline ?? says(memo)).split(/(?<=\.) (?=[A-Z])/);
    const hidden = visibility.hiddenIn([{ text }]);
    if (hidden.some((id) => !visibility.isRelated(id))) return [];
    return [{ atUs, event, title, says: hidden.length > 0 ? null : text, brief, metric }];
  });
  return violations.sort((a, b) => a.atUs - b.atUs);
}
