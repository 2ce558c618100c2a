/** The buttons of the action bar, which inject faults into a node or a link. */
import { ChevronLeft, Ellipsis } from 'lucide-react';
import { useState, type MouseEvent, type ReactNode } from 'react';
import type { ActionName } from '../../../kernel/shared/input';
import { Tip } from '../../../ui/tip';
import { classes } from '../../../ui/classes';
import { inputHandler } from '../../state/actions/action';
import { serverRequestActions } from '../../state/actions/requests';
import { CRASH_HELP, KILL_HELP } from '../../../drawing/diagram/down-labels';
import { hasIsolateFault } from '../../state/run/active-faults';
import { useLab } from '../../state/run/store';
import { askWhy } from '../../state/why/ask-why';
import styles from './action-bar.module.css';
import type { NodeOrLink } from './anchor';
import { MemberMenu } from './member-menu';
import { openActionMenu } from './open-menu';

interface Choice {
  title: string;
  /** What the action hits, as in "Kill process". */
  object?: string;
  help?: string;
  /** Why the action is unavailable now. */
  refusal?: string | null;
  isProminent?: boolean;
  run: () => void;
}

/** The actions are always in the same order. One that needs a value replaces the buttons with its choices. */
export function NodeButtons({ id }: { id: string }) {
  const summary = useLab((state) => state.summaries[id]);
  const isIsolated = useLab((state) => hasIsolateFault(state, id));
  const [choosingFactorOf, setChoosingFactorOf] = useState<string | null>(null);
  if (!summary) return null;
  const isDown = summary.life === 'down';
  const downReason = isDown ? `${id} is down.` : null;
  if (choosingFactorOf === id && !isDown) {
    const slowdownChoice = (factor: number): Choice => ({
      title: `×${factor}`,
      run: () => {
        inputHandler('slow', id, factor)();
        setChoosingFactorOf(null);
      },
    });
    return (
      <ButtonBar
        about={`How slow is ${id}?`}
        name={<b>Slow {id} by</b>}
        choices={[slowdownChoice(2), slowdownChoice(5), slowdownChoice(20)]}
        onBack={() => {
          setChoosingFactorOf(null);
        }}
      />
    );
  }
  const choices: Choice[] = [
    isDown
      ? {
          title: 'Restart',
          help: 'The node restarts from the state on its disk.',
          run: inputHandler('restart', id),
        }
      : { title: 'Crash', object: 'host', help: CRASH_HELP, run: inputHandler('crash', id) },
    {
      title: 'Kill',
      object: 'process',
      help: KILL_HELP,
      refusal: downReason,
      run: inputHandler('kill', id),
    },
    summary.slow > 1
      ? { title: 'Full speed', refusal: downReason, run: inputHandler('heal', id) }
      : {
          title: 'Slow',
          refusal: downReason,
          run: () => {
            setChoosingFactorOf(id);
          },
        },
    isIsolated
      ? { title: 'Reconnect', run: inputHandler('heal', id) }
      : { title: 'Isolate', run: inputHandler('isolate', id) },
    ...serverRequestActions(useLab.getState(), id).map((action) => ({ ...action, isProminent: true })),
    { title: 'Why?', run: () => void askWhy({ about: 'node', node: id }) },
  ];
  return (
    <ButtonBar
      about={id}
      name={<MemberMenu id={id} />}
      choices={choices}
      onMore={menuOpenerFor({ kind: 'node', id })}
    />
  );
}

export function LinkButtons({ from, to }: { from: string; to: string }) {
  const isBidirectional = useLab(
    (state) => state.opened?.links.some((link) => link.from === to && link.to === from) === true,
  );
  const [submenu, setSubmenu] = useState<'slow' | 'lose' | null>(null);
  const target = isBidirectional ? `${from}<->${to}` : `${from}->${to}`;
  const closeSubmenu = (): void => {
    setSubmenu(null);
  };
  const choose = (title: string, action: ActionName, value: number): Choice => ({
    title,
    run: () => {
      inputHandler(action, target, value)();
      closeSubmenu();
    },
  });
  if (submenu === 'slow') {
    const choices = [50, 200, 1000].map((ms) => choose(`+${ms} ms`, 'latency', ms * 1000));
    return (
      <ButtonBar
        about="How much latency is added?"
        name={<b>Add latency</b>}
        choices={choices}
        onBack={closeSubmenu}
      />
    );
  }
  if (submenu === 'lose') {
    const choices = [5, 20, 50].map((percent) => choose(`${percent} %`, 'loss', percent / 100));
    return (
      <ButtonBar
        about="What fraction of messages is lost?"
        name={<b>Loss rate</b>}
        choices={choices}
        onBack={closeSubmenu}
      />
    );
  }
  const name = `${from} ${isBidirectional ? '↔' : '→'} ${to}`;
  return (
    <ButtonBar
      about={name}
      name={<b>{name}</b>}
      choices={[
        { title: 'Cut', run: inputHandler('cut', target) },
        {
          title: 'Slow',
          run: () => {
            setSubmenu('slow');
          },
        },
        {
          title: 'Packet loss',
          run: () => {
            setSubmenu('lose');
          },
        },
        { title: 'Restore', run: inputHandler('restore', target) },
      ]}
      onMore={menuOpenerFor({ kind: 'link', from, to })}
    />
  );
}

function menuOpenerFor(selection: NodeOrLink) {
  return (event: MouseEvent): void => {
    const { left, bottom } = event.currentTarget.getBoundingClientRect();
    openActionMenu(selection, left, bottom);
  };
}

interface ButtonBarProps {
  /** The accessible name: that of the node or link, or the question that the bar asks. */
  about: string;
  /** Shown before the buttons: what they act on, or the question that they answer. */
  name?: ReactNode;
  choices: readonly Choice[];
  onMore?: (event: MouseEvent) => void;
  onBack?: () => void;
}

export function ButtonBar({ about, name, choices, onMore, onBack }: ButtonBarProps) {
  return (
    <div className={styles.bar} data-action-bar role="toolbar" aria-label={about}>
      {name !== undefined && <span className={styles.name}>{name}</span>}
      <span className={styles.choices}>
        {onBack && (
          <button type="button" className={styles.icon} aria-label="Back" title="Back" onClick={onBack}>
            <ChevronLeft size={16} aria-hidden="true" />
          </button>
        )}
        {choices.map(({ title, object, help, refusal, isProminent, run }, i) => {
          const isFirst = i === 0 && !onBack;
          const tip = refusal ?? help;
          const isDisabled = typeof refusal === 'string';
          const button = (
            <button
              // Keyed by position, so that the button keeps the focus when Crash becomes Restart.
              key={i}
              type="button"
              className={classes(isFirst && styles.primary, isProminent && styles.prominent)}
              aria-disabled={isDisabled || undefined}
              onClick={isDisabled ? undefined : run}
            >
              {title}
              {object !== undefined && <span className={styles.object}> {object}</span>}
            </button>
          );
          return tip !== undefined ? (
            <Tip key={i} text={tip}>
              {button}
            </Tip>
          ) : (
            button
          );
        })}
        {onMore && (
          <button
            type="button"
            className={styles.icon}
            aria-label={`More actions: ${about}`}
            title="More actions"
            aria-haspopup="menu"
            onClick={onMore}
          >
            <Ellipsis size={20} aria-hidden="true" />
          </button>
        )}
      </span>
    </div>
  );
}
