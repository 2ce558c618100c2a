/** The shared buttons of the page, with text or with an icon. */
import type { ButtonHTMLAttributes, ReactNode } from 'react';
import styles from './button.module.css';
import { classes } from './classes';
import { Kbd } from './kbd';
import { Tip } from './tip';

export interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  look?: 'plain' | 'primary' | 'chosen' | 'ghost' | 'live';
  size?: 'normal' | 'small';
  /** The key with the same effect. */
  shortcut?: string;
  /**
   * The reason why the button cannot be used now. The button can still get the focus, so that the user can read the
   * reason.
   */
  refusal?: string | null;
}

/** A button with text. */
export function Button(props: ButtonProps) {
  const { look = 'plain', size = 'normal', shortcut, refusal, className, children, onClick, ...rest } = props;
  const refused = typeof refusal === 'string';
  const button = (
    <button
      type="button"
      {...rest}
      className={classes(styles.button, styles[look], size === 'small' && styles.small, className)}
      aria-disabled={refused || undefined}
      onClick={refused ? undefined : onClick}
    >
      {children}
      {shortcut !== undefined && <Kbd>{shortcut}</Kbd>}
    </button>
  );
  return refused ? <Tip text={refusal}>{button}</Tip> : button;
}

export interface IconButtonProps extends Omit<ButtonProps, 'children'> {
  /** The action of the button: its name and its tooltip. */
  label: string;
  icon: ReactNode;
}

/** A button with an icon. Its name is read aloud by screen readers and shown on hover. */
export function IconButton({
  label,
  icon,
  shortcut,
  className,
  refusal,
  onClick,
  look = 'plain',
  size,
  ...rest
}: IconButtonProps) {
  const refused = typeof refusal === 'string';
  return (
    <Tip text={refused ? `${label}: ${refusal}` : label} shortcut={shortcut}>
      <button
        type="button"
        {...rest}
        aria-label={label}
        aria-disabled={refused || undefined}
        onClick={refused ? undefined : onClick}
        className={classes(
          styles.button,
          styles.icon,
          styles[look],
          size === 'small' && styles.small,
          className,
        )}
      >
        {icon}
      </button>
    </Tip>
  );
}
