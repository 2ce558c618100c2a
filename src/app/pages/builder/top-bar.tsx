/** The builder's top bar: title, undo, redo and *Run*. */
import { Play, Redo2, Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { Button, IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { BrandMark } from '../shell/brand-mark';
import { HelpButton } from '../shell/help-button';
import { Notices } from '../shell/notices';
import bar from '../shell/top-bar.module.css';
import styles from './builder.module.css';
import { useBuilder } from './context';
import type { History } from '../../state/undo';

export interface BarProps {
  /** In place of the title of the scenario. */
  title?: ReactNode;
  /** Further buttons, before *Run*. */
  actions?: ReactNode;
  onRun?: () => void;
}

export function TopBar({ title, actions, onRun, history: { undo, redo } }: BarProps & { history: History }) {
  const { scenario, isPhone } = useBuilder();
  return (
    <header className={classes(bar.bar, styles.top)}>
      <Link href="/" className={bar.brand} aria-label="Faultline: all labs">
        <BrandMark />
      </Link>
      <h1 className={bar.name}>{title ?? scenario.title}</h1>
      <Notices />
      <Button
        look="ghost"
        aria-label="Undo"
        refusal={undo ? null : 'There is nothing to undo.'}
        onClick={undo}
      >
        <Undo2 size={16} aria-hidden="true" /> {!isPhone && 'Undo'}
      </Button>
      <IconButton
        look="ghost"
        label="Redo"
        icon={<Redo2 size={16} />}
        refusal={redo ? null : 'Nothing was undone.'}
        onClick={redo}
      />
      {!isPhone && <span className={bar.rule} />}
      {actions}
      {!isPhone && <HelpButton />}
      {onRun && (
        <span className={styles.run}>
          <Button
            refusal={scenario.nodes.length === 0 ? 'Add a component first.' : null}
            onClick={() => {
              onRun();
            }}
          >
            <Play size={16} aria-hidden="true" /> Run
          </Button>
        </span>
      )}
    </header>
  );
}
