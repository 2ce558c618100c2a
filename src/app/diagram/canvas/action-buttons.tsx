/** The buttons of the action bar, which inject faults into a node or a link. */
import {
  ChevronLeft,
  CircleQuestionMark,
  Ellipsis,
  Hourglass,
  Link2,
  MailX,
  OctagonX,
  Power,
  Unplug,
  Zap,
  type LucideIcon,
} from 'lucide-react';
import { useState, type MouseEvent } from 'react';
import { Tip } from '../../../ui/tip';
import { classes } from '../../../ui/classes';
import { inputHandler } from '../../state/actions/action';
import { CRASH_HELP, KILL_HELP } from '../../state/down-labels';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useLab, type Selection } from '../../state/run/store';
import { askWhy } from '../../state/why/ask-why';
import styles from './action-bar.module.css';
import { openActionMenu } from './open-menu';
import { showsMainValues } from './shows-main-values';

type NodeOrLink = Exclude<Selection, { kind: 'message' }>;

const MainValues = lazyComponent('The state', async () => (await import('./main-values')).MainValues, {
  waiting: null,
});

interface Choice {
  title: string;
  /** Shown on a phone, where the buttons are sized for touch. */
  Icon: LucideIcon;
  /** What the action hits, as in "Kill process". */
  object?: string;
  help?: string;
  /** Why the action is unavailable now. */
  refusal?: string | null;
  run: () => void;
}

/**
 * The actions of a node or a link, always in the same order. An action that needs a value replaces the bar's buttons
 * with its choices.
 */
export function ActionButtons({ about: selection }: { about: NodeOrLink }) {
  const hasValues = useLab(showsMainValues);
  return selection.kind === 'node' ? (
    <>
      {hasValues && <MainValues id={selection.id} />}
      <NodeButtons key={selection.id} id={selection.id} />
    </>
  ) : (
    <LinkButtons key={`${selection.from} ${selection.to}`} from={selection.from} to={selection.to} />
  );
}

function NodeButtons({ id }: { id: string }) {
  const summary = useLab((state) => state.summaries[id]);
  const [isChoosingFactor, setIsChoosingFactor] = useState(false);
  if (!summary) return null;
  const isDown = summary.life === 'down';
  const downReason = isDown ? `${id} is down.` : null;
  if (isChoosingFactor && !isDown) {
    const slowdownChoice = (factor: number): Choice => ({
      title: `×${factor}`,
      Icon: Hourglass,
      run: () => {
        inputHandler('slow', id, factor)();
        setIsChoosingFactor(false);
      },
    });
    return (
      <ButtonBar
        about={`How slow is ${id}?`}
        question="How slow?"
        choices={[slowdownChoice(2), slowdownChoice(5), slowdownChoice(20)]}
        onBack={() => {
          setIsChoosingFactor(false);
        }}
      />
    );
  }
  const choices: Choice[] = [
    isDown
      ? {
          title: 'Restart',
          Icon: Power,
          help: 'The node restarts from the state on its disk.',
          run: inputHandler('restart', id),
        }
      : { title: 'Crash', object: 'host', Icon: Zap, help: CRASH_HELP, run: inputHandler('crash', id) },
    {
      title: 'Kill',
      object: 'process',
      Icon: OctagonX,
      help: KILL_HELP,
      refusal: downReason,
      run: inputHandler('kill', id),
    },
    summary.slow > 1
      ? { title: 'Full speed', Icon: Hourglass, refusal: downReason, run: inputHandler('heal', id) }
      : {
          title: 'Slow',
          Icon: Hourglass,
          refusal: downReason,
          run: () => {
            setIsChoosingFactor(true);
          },
        },
    summary.isolated
      ? { title: 'Reconnect', Icon: Link2, run: inputHandler('heal', id) }
      : { title: 'Isolate', Icon: Unplug, run: inputHandler('isolate', id) },
    { title: 'Why?', Icon: CircleQuestionMark, run: () => void askWhy({ about: 'node', node: id }) },
  ];
  return <ButtonBar about={id} choices={choices} onMore={menuOpenerFor({ kind: 'node', id })} />;
}

function LinkButtons({ from, to }: { from: string; to: string }) {
  const isBidirectional = useLab(
    (state) => state.opened?.links.some((link) => link.from === to && link.to === from) === true,
  );
  const [submenu, setSubmenu] = useState<'slow' | 'lose' | null>(null);
  const target = isBidirectional ? `${from}<->${to}` : `${from}->${to}`;
  const closeSubmenu = (): void => {
    setSubmenu(null);
  };
  const choose = (title: string, action: string, value: number): Choice => ({
    title,
    Icon: action === 'loss' ? MailX : Hourglass,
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
        question="Add latency"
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
        question="Loss rate"
        choices={choices}
        onBack={closeSubmenu}
      />
    );
  }
  return (
    <ButtonBar
      about={`${from} ${isBidirectional ? '↔' : '→'} ${to}`}
      choices={[
        { title: 'Cut', Icon: Unplug, run: inputHandler('cut', target) },
        {
          title: 'Slow',
          Icon: Hourglass,
          run: () => {
            setSubmenu('slow');
          },
        },
        {
          title: 'Packet loss',
          Icon: MailX,
          run: () => {
            setSubmenu('lose');
          },
        },
        { title: 'Restore', Icon: Link2, run: inputHandler('restore', target) },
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
  /** The name of the node or link, or the question that the bar asks. */
  about: string;
  label?: string;
  choices: readonly Choice[];
  /** The question that the choices answer, in a few words. */
  question?: string;
  onMore?: (event: MouseEvent) => void;
  onBack?: () => void;
}

export function ButtonBar({ about, label = about, choices, question, onMore, onBack }: ButtonBarProps) {
  return (
    <div className={styles.bar} data-action-bar role="toolbar" aria-label={label}>
      {onBack && (
        <button type="button" className={styles.icon} aria-label="Back" title="Back" onClick={onBack}>
          <ChevronLeft size={16} aria-hidden="true" />
        </button>
      )}
      {question !== undefined && <span className={styles.question}>{question}</span>}
      {choices.map(({ title, Icon, object, help, refusal, run }, i) => {
        const isFirst = i === 0 && !onBack;
        const tip = refusal ?? help;
        const isDisabled = typeof refusal === 'string';
        const button = (
          <button
            // Keyed by position, so that the button keeps the focus when Crash becomes Restart.
            key={i}
            type="button"
            className={classes(isFirst && styles.primary)}
            aria-disabled={isDisabled || undefined}
            onClick={isDisabled ? undefined : run}
          >
            <Icon size={20} aria-hidden="true" />
            <span>
              {title}
              {object !== undefined && <span className={styles.object}> {object}</span>}
              {isFirst && <span className={styles.touchLabel}> {about}</span>}
            </span>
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
          <span className={styles.touchLabel}>More</span>
        </button>
      )}
    </div>
  );
}
