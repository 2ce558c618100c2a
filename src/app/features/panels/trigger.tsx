/** The wide button with which the *More* panel opens a tool. */
import { ChevronRight } from 'lucide-react';
import type { ButtonHTMLAttributes, ReactNode } from 'react';
import styles from './more.module.css';

interface TriggerProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  title: string;
  icon: ReactNode;
  /** The tool that the button opens, in a few words. */
  children: ReactNode;
}

export function Trigger({ title, icon, children, ...rest }: TriggerProps) {
  return (
    <button type="button" className={styles.trigger} aria-label={title} {...rest}>
      {icon}
      <span>
        <b>{title}</b>
        <small>{children}</small>
      </span>
      <ChevronRight size={16} aria-hidden="true" />
    </button>
  );
}
