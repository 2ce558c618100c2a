/** One line of feedback on a prediction, task or goal, with an icon for its outcome. */
import { Check, Minus, X } from 'lucide-react';
import { classes } from '../../../ui/classes';
import styles from './guide-card.module.css';
import type { GuideVerdict } from './result';

const ICONS = { good: Check, bad: X, skipped: Minus };

export function VerdictLine({ verdict: { outcome, says } }: { verdict: GuideVerdict }) {
  const Icon = ICONS[outcome];
  return (
    <p className={classes(styles.verdict, styles[outcome])}>
      <Icon size={18} aria-hidden="true" /> {says}
    </p>
  );
}
