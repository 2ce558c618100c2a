import { Zap } from 'lucide-react';
import { useMemo } from 'react';
import { breaksOf, nameOf, type Break } from '../../scenario/first-break';
import { Button } from '../../ui/button';
import { useAimAt } from '../canvas/aimed';
import { controller } from '../run/controller';
import { select, useLab } from '../run/store';
import styles from './speaking-line.module.css';

/**
 * Breaks the next thing that is worth it: the first of the lab's breaks that this run has not had.
 * @param isFirst the invitation speaks of the first one, whatever the run has had later
 */
export function BreakButton({ isFirst = false }: { isFirst?: boolean }) {
  const lab = useLab((state) => state.lab);
  const clips = useLab((state) => state.clips);
  const breaks = useMemo(() => (lab ? breaksOf(lab) : []), [lab]);
  const done = new Set(clips.map(({ input }) => nameOf(input)));
  const next = isFirst ? breaks[0] : breaks.find((one) => !done.has(nameOf(one)));
  useAimAt(next?.target ?? null);
  if (!next) return null;
  return (
    <Button
      className={styles.break}
      onClick={() => {
        doBreak(next);
      }}
    >
      <Zap size={18} aria-hidden="true" /> {titleOf(next)}
    </Button>
  );
}

/** Breaks a thing and selects it, so that its actions are at hand. */
function doBreak(next: Break): void {
  const { life, opened } = useLab.getState();
  if (life !== 'running') controller.play();
  void controller.act(next);
  if (opened?.nodes.some(({ id }) => id === next.target)) select({ kind: 'node', id: next.target });
}

function titleOf({ action, target, args }: Break): string {
  const by = typeof args[0] === 'number' ? ` ×${String(args[0])}` : '';
  const titles: Readonly<Record<string, string>> = {
    isolate: `Cut off ${target}`,
    spike: `Spike${by}`,
    slow: `Slow ${target}${by}`,
    partition: 'Split the network',
    cut: `Cut ${target.replace('<->', ' ↔ ').replace('->', ' → ')}`,
  };
  return titles[action] ?? `${action.charAt(0).toUpperCase()}${action.slice(1)} ${target}`;
}
