/** The badge that reports violated invariants. A click on it seeks to the violation and shows its causes. */
import { CircleAlert } from 'lucide-react';
import { formatSince } from '../../drawing/text/format';
import { violationsToShow } from '../state/lesson/violations';
import { currentLessonStep, lessonFor } from '../state/lesson/store';
import { awaitsPrediction, useGuide } from '../state/guide';
import { hoverHandlers } from '../state/hovered-link';
import { MenuButton } from '../state/loading/menus';
import { useShownCards } from '../state/open-views';
import { controller } from '../state/run/controller';
import { NONE, notify, useLab } from '../state/run/store';
import { showChain } from '../state/why/store';
import styles from './view-area.module.css';

interface ViolationMoment {
  brokenAtUs: number;
  brokenAtEvent: number;
}

/** Seeks to the event that violated an invariant and highlights its causal chain. A notification offers to go back. */
async function showViolation({ brokenAtUs, brokenAtEvent }: ViolationMoment): Promise<void> {
  const { us } = useLab.getState().position;
  notify('This is the moment at which the invariant was violated.', 'calm', {
    title: `Back to ${formatSince(us)}`,
    run: () => void controller.seek(us),
  });
  await controller.seek(brokenAtUs, brokenAtEvent);
  await showChain({ about: 'event', event: brokenAtEvent });
}

/** A button for one violation, or a menu for several. Hidden while a guide waits for the user's prediction. */
export function InvariantBadge() {
  const definitions = useLab((state) => state.opened?.invariants) ?? NONE;
  const lesson = useLab(lessonFor);
  const step = useLab((state) => {
    const lessonStep = currentLessonStep(state);
    return lessonStep && state.position.us <= lessonStep.toldUs ? lessonStep.index : null;
  });
  const statuses = useLab((state) => state.invariants);
  const cards = useShownCards((state) => state.cards);
  const violations = violationsToShow(statuses, lesson, step, cards);
  const isAwaitingPrediction = useGuide(awaitsPrediction);
  const firstViolation = violations.at(0);
  if (!firstViolation || isAwaitingPrediction) return null;
  const titleOf = (id: string): string => definitions.find((one) => one.id === id)?.title ?? id;
  const labelOf = (id: string): string => lesson?.broken?.[id] ?? `“${titleOf(id)}”`;
  const icon = <CircleAlert size={16} aria-hidden="true" />;
  if (violations.length === 1) {
    return (
      <button
        type="button"
        className={styles.badge}
        title={`${titleOf(firstViolation.id)}: ${firstViolation.says} Click to see how it was violated.`}
        onClick={() => void showViolation(firstViolation)}
        {...hoverHandlers({ event: firstViolation.brokenAtEvent })}
      >
        {icon}{' '}
        <span>
          Invariant violated
          <span>
            {/* A lesson step's chart shows when the damage was done. The check may detect it later. */}
            {step === null && ` at ${formatSince(firstViolation.brokenAtUs)}`}: {labelOf(firstViolation.id)}
          </span>
        </span>
      </button>
    );
  }
  return (
    <MenuButton
      button={
        <button type="button" className={styles.badge}>
          {icon}{' '}
          <span>
            Invariants violated
            <span>
              : {labelOf(firstViolation.id)}, and {violations.length - 1} more
            </span>
          </span>
        </button>
      }
      side="bottom"
      align="end"
      groups={() => [
        {
          title: 'See how it was violated',
          items: violations.map((one) => ({
            id: one.id,
            title: `${lesson?.broken?.[one.id] ?? titleOf(one.id)}, ${formatSince(one.brokenAtUs)}`,
            note: one.says,
            run: () => void showViolation(one),
          })),
        },
      ]}
    />
  );
}
