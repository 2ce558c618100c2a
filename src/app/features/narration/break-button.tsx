/** The button that injects the next of a lab's suggested faults (its `breaks`). */
import { Zap } from 'lucide-react';
import { useMemo } from 'react';
import { breaksOf, nameOf, type Break } from '../../../scenario/first-break';
import type { Lab } from '../../../scenario/types';
import { Button } from '../../../ui/button';
import { usePreviewTarget } from '../../diagram/canvas/previewed-target';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { runUntilFaultCondition, faultTitleOf } from './breaks';
import styles from './narration-bar.module.css';

/**
 * Offers the first suggested fault that this run has not had yet.
 * @param isFirst always offer the first fault, because the introductory text refers to it
 */
export function BreakButton({ isFirst = false }: { isFirst?: boolean }) {
  // Until the run is open, a click would have no effect.
  const lab = useLab((state) => state.opened && state.lab);
  const clips = useLab((state) => state.clips);
  const breaks = useMemo(() => (lab ? breaksOf(lab) : []), [lab]);
  const injected = new Set(clips.map(({ input }) => nameOf(input)));
  // A role such as leader moves between nodes, so a fault on the first fault's target goes to the role's current
  // holder.
  const roleOf = (one?: Break) => (one?.target === breaks[0]?.target ? lab?.firstBreakRole : undefined);
  const isDone = (one: Break): boolean =>
    one === breaks[0] || roleOf(one) === undefined
      ? injected.has(nameOf(one))
      : clips.some(({ input }) => input.action === one.action);
  const next = isFirst ? breaks[0] : breaks.find((one) => !isDone(one));
  const role = roleOf(next);
  const target = useLab(({ summaries }) =>
    role === undefined
      ? next?.target
      : Object.values(summaries).find(({ life, chip }) => life === 'up' && chip?.text === role)?.id,
  );
  const customTitle = useLab(({ opened }) => {
    const actions = opened?.nodes.find(({ id }) => next?.action === 'do' && id === next.target)?.actions;
    return actions?.find(({ name }) => name === next?.args[0])?.title;
  });
  // Only the first target is outlined: after a heal, an outline would look like another fault.
  usePreviewTarget(isFirst ? (target ?? null) : null);
  if (!next) return null;
  return (
    <Button
      className={styles.mainButton}
      data-main-button
      refusal={target === undefined ? `There is no ${role ?? 'target'} yet.` : null}
      onClick={() => {
        if (target !== undefined)
          void injectFault({ ...next, target }, next === breaks[0] ? lab?.firstBreakWhen : undefined);
      }}
    >
      <Zap size={18} aria-hidden="true" />{' '}
      {customTitle ?? faultTitleOf(role === undefined ? next : { ...next, target: `the ${role}` })}
    </Button>
  );
}

async function injectFault(next: Break, when: Lab['firstBreakWhen']): Promise<void> {
  await runUntilFaultCondition(when);
  await controller.act(next);
}
