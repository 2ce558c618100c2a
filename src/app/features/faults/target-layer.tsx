/** The layer over the views on which an armed tool's nodes are chosen. It keeps clicks from the views' own controls. */
import { Check, Power, RotateCw, Scissors, type LucideIcon } from 'lucide-react';
import { useRef, type ComponentProps, type ReactNode, type WheelEvent } from 'react';
import { Tip } from '../../../ui/tip';
import { toggleSide, useFaultTool } from '../../state/actions/fault-tool';
import { useLab } from '../../state/run/store';
import styles from './armed-tool.module.css';
import { nodeFaultAction } from './node-fault';
import { nodesAt, type Target } from './targets';
import { splitByLine, useLine, type Line } from './use-line';

/** A target below this width or height gets a small badge. */
const SMALL_PX = 64;
/** A badge juts out of its target by this much, except at the edge of the views. */
const BADGE_OVERHANG_PX = 9;
/** Longer than any window. */
const EXTENSION_PX = 4000;
/** The share of a phone's height that its pinned bars leave to the views. */
const FREE_HEIGHT_SHARE = 0.6;

interface LayerProps {
  targets: readonly Target[];
}

export function CrashLayer({ targets }: LayerProps): ReactNode {
  const fault = useFaultTool((tool) => tool.fault);
  const summaries = useLab((state) => state.summaries);
  return (
    <Layer onChoose={(ids) => nodeFaultAction(summaries, ids, fault)?.run()}>
      {targets.map((target) => {
        const action = nodeFaultAction(summaries, target.ids, fault);
        return (
          action && (
            <Tip key={keyOf(target)} text={`${action.title}. ${action.help}`} isPassive>
              <TargetButton
                target={target}
                Icon={action.isRestart ? RotateCw : Power}
                aria-label={action.title}
                onClick={action.run}
              />
            </Tip>
          )
        );
      })}
    </Layer>
  );
}

export function PartitionLayer({ targets }: LayerProps): ReactNode {
  const chosen = useFaultTool((tool) => tool.side);
  const [line, handlers] = useLine(targets);
  const side = line ? splitByLine(targets, line).reduce((a, b) => (a.length <= b.length ? a : b)) : chosen;
  const tops = targets.filter(({ view }) => view === targets[0]?.view).map(({ box }) => box.y);
  // Where the nodes do not fit the screen, a finger must still be able to scroll to them.
  const touchAction =
    Math.max(...tops) - Math.min(...tops) > innerHeight * FREE_HEIGHT_SHARE ? 'pan-y' : 'none';
  return (
    <Layer onChoose={toggleSide} style={{ cursor: 'crosshair', touchAction }} {...handlers}>
      {targets.map((target) => {
        const isChosen = target.ids.every((id) => side.includes(id));
        return (
          <TargetButton
            key={keyOf(target)}
            target={target}
            Icon={isChosen ? Check : Scissors}
            aria-label={target.ids.join(', ')}
            aria-pressed={isChosen}
            onClick={() => {
              toggleSide(target.ids);
            }}
          />
        );
      })}
      {line && <DrawnLine {...line} />}
    </Layer>
  );
}

function keyOf({ view, ids }: Target): string {
  return [view, ...ids].join();
}

/** The layer lies outside the views, so the wheel does not reach one that scrolls by itself. */
function scrollViewBelow({ clientX, clientY, deltaX, deltaY }: WheelEvent): void {
  document
    .elementsFromPoint(clientX, clientY)
    .find(
      (element) =>
        element.closest('[data-fit] > *') && /auto|scroll/.test(getComputedStyle(element).overflow),
    )
    ?.scrollBy(deltaX, deltaY);
}

/** @param onChoose called for a click beside the targets, with the nodes that are drawn there */
function Layer({
  onChoose,
  ...props
}: ComponentProps<'div'> & { onChoose: (ids: string[]) => void }): ReactNode {
  const pressed = useRef<string[]>([]);
  return (
    <div
      {...props}
      className={styles.layer}
      role="group"
      aria-label="Nodes to choose"
      data-armed="targets"
      onWheel={scrollViewBelow}
      onPointerDownCapture={({ clientX: x, clientY: y }) => {
        pressed.current = nodesAt({ x, y });
      }}
      onClick={({ target, currentTarget, clientX: x, clientY: y }) => {
        // The end of a drag is a click too.
        if (target === currentTarget)
          onChoose(nodesAt({ x, y }).filter((id) => pressed.current.includes(id)));
      }}
    />
  );
}

function TargetButton({
  target,
  Icon,
  ...props
}: ComponentProps<'button'> & { target: Target; Icon: LucideIcon }): ReactNode {
  const { x, y, width, height } = target.box;
  const isSmall = Math.min(width, height) < SMALL_PX;
  const overhang = target.isRound && isSmall ? 0 : BADGE_OVERHANG_PX;
  return (
    <button
      type="button"
      {...props}
      className={styles.target}
      // A node that is drawn inside a card lies above that card.
      style={{ left: x, top: y, width, height, zIndex: Math.round(EXTENSION_PX - width) }}
      data-round={target.isRound || undefined}
      data-small={isSmall || undefined}
    >
      <Icon aria-hidden="true" style={{ left: -Math.min(x, overhang), top: -Math.min(y, overhang) }} />
    </button>
  );
}

/** The segment that was drawn, and its dotted extension, which splits the nodes too. */
function DrawnLine({ from, to }: Line): ReactNode {
  const factor = EXTENSION_PX / Math.hypot(to.x - from.x, to.y - from.y);
  const [dx, dy] = [(to.x - from.x) * factor, (to.y - from.y) * factor];
  return (
    <svg className={styles.line} aria-hidden="true">
      <line x1={from.x - dx} y1={from.y - dy} x2={to.x + dx} y2={to.y + dy} strokeDasharray="2 6" />
      <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} strokeWidth={3} />
    </svg>
  );
}
