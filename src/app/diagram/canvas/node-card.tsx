/** The React Flow node that renders the card of a simulated node, or of a collapsed group. */
import { Handle, Position as Side, useViewportStore, type Node, type NodeProps } from '@xyflow/react';
import { Maximize2, Minimize2 } from 'lucide-react';
import { memo, use, useMemo } from 'react';
import { standInRoleOf } from '../../../scenario/cards/stands-for';
import type { Glyph, SummaryView } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { GlyphMark } from '../../../ui/glyph';
import { Slots } from '../../../ui/meter';
import { Tip } from '../../../ui/tip';
import { useLessonStepFault } from '../../state/lesson/step-nodes';
import { afterNumber } from '../../../drawing/text/format';
import { CanExpand, toggleCard, useExpandedGroupOf } from '../detail/open-cards';
import { OpenedDetail } from '../detail/parts';
import { useIsHighlighted } from '../../state/hovered-link';
import type { Level, Diagram } from '../../../drawing/layout/types';
import { presentMembers } from '../../state/run/nodes';
import { faultLabelOf } from '../../../drawing/diagram/active-clips';
import { faultOf } from '../../../drawing/diagram/fault-labels';
import { NONE, useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { usePreviewedTarget } from './previewed-target';
import { useBlamed } from './blamed';
import {
  slotsPlacement,
  downLabel,
  fitsGlyph,
  fitsStatus,
  needsSmallerFont,
  stuckRequestCount,
  formatReading,
  statusOf,
  tooltipOf,
  type CardSpace,
} from '../../../drawing/diagram/card-text';
import { ClientSignals } from './client-signals';
import { signalLabels } from '../../../drawing/diagram/client-labels';
import { nodeStyle } from '../../../drawing/node-look';
import styles from './node-card.module.css';
import { NodeDetail } from './parts';
import { useCardSummary, useSummaries } from './summaries';
import { placeTag } from './tag-place';

export type CardNode = Node<
  {
    glyph: Glyph;
    title: string;
    level: Level;
    members: readonly string[];
    hasDetail: boolean;
    /** The layout of the whole diagram. */
    picture: Diagram;
  },
  'card'
>;

/** Above this zoom a card also shows its node's internal state. */
const DETAIL_ZOOM = 1.7;
/** A client card taller than this has its metrics below its name, even when the layout uses one-line cards. */
const MAX_LINE_HEIGHT = 80;

const STAND_INS = {
  driver: {
    tag: 'driver, not a server',
    tip: 'Not one of your servers: it stands for the database driver inside each caller.',
  },
  'managed service': {
    tag: 'managed service',
    tip: 'Not one of your servers: a provider runs it redundantly, so the report does not break it.',
  },
};

/** One component for all node kinds: it shows the node's summary and its faults. */
export const NodeCard = memo(function NodeCard({
  id,
  data,
  selected,
  width = 0,
  height = 0,
  positionAbsoluteY,
}: NodeProps<CardNode>) {
  const summary = useCardSummary(id, data.members);
  const isGroup = data.members.length > 1;
  const drawnIds = data.members.join(' ');
  const fault = useLab((state) => faultLabelOf(state, id));
  const highlights = useHighlightClasses(id, data.members);
  const isBlamed = useBlamed(({ blamed }) => data.members.some((one) => blamed?.nodes.has(one)));
  const lessonFault = useLessonStepFault([id, ...data.members], membersShownSeparately(data));
  const standIn = useLab(({ spec }) => {
    const node = spec?.scenario.nodes.find((one) => one.id === id);
    return node && standInRoleOf(node);
  });
  // While a fault is active the card's status shows it, so the tag is not needed.
  const tag =
    lessonFault !== '' && summary?.life === 'up' && statusOf(summary, fault)[1] !== 'chosen' ? (
      <FaultTag id={id} label={lessonFault} diagram={data.picture} />
    ) : (
      standIn && <span className={styles.standInTag}>{STAND_INS[standIn].tag}</span>
    );
  const tip =
    summary && data.level !== 'team'
      ? tooltipOf(data.title, summary, statusOf(summary, fault)[0])
      : data.title;
  const isZoomedIn = useViewportStore((store) => store.transform[2] > DETAIL_ZOOM);
  const level = data.level === 'line' && height > MAX_LINE_HEIGHT ? 'plain' : data.level;
  const space = { id, level, width };
  const expandButton = use(CanExpand) && data.hasDetail && !isGroup && (
    <ExpandButton id={id} isOpened={level === 'opened'} roomAbove={positionAbsoluteY} />
  );
  const classNames = classes(
    styles.card,
    standIn && styles.standIn,
    summary && conditionClasses(summary),
    selected && styles.selected,
    isBlamed && styles.blamed,
    highlights,
  );
  const nodeFault = faultOf(summary);
  const cardProps = {
    style: nodeStyle(summary, selected),
    'data-draws': drawnIds,
    'data-fault': nodeFault || undefined,
  };
  if (level === 'opened') {
    return (
      <>
        <div className={classes(classNames, styles.opened)} {...cardProps}>
          <Handles />
          <OpenedDetail
            id={id}
            members={data.members}
            glyph={data.glyph}
            {...{ fault, width, height }}
            condition={
              summary ? `${nodeFault} ${conditionClasses(summary)} ${summary.chip?.text ?? ''}` : 'unknown'
            }
          />
          {expandButton}
        </div>
        {tag}
      </>
    );
  }
  return (
    <>
      {isGroup && <span className={styles.groupStack} />}
      <Tip text={standIn ? `${STAND_INS[standIn].tip} ${tip}` : tip} isPassive>
        <div className={classNames} {...cardProps}>
          <Handles />
          <div className={styles.content} data-level={level}>
            <header className={styles.head}>
              <span className={styles.name}>
                {fitsGlyph(space, summary?.signals !== undefined) && <GlyphMark glyph={data.glyph} />}
                {id}
              </span>
              {summary && level !== 'team' && <Status {...{ summary, space, fault, isGroup }} />}
            </header>
            {level === 'team' ? (
              <GroupHealth members={data.members} width={width} />
            ) : (
              summary && <Body summary={summary} space={space} />
            )}
            {isZoomedIn && !isGroup && summary?.life !== 'down' && <NodeDetail id={id} />}
          </div>
        </div>
      </Tip>
      {expandButton}
      {tag}
    </>
  );
});

function membersShownSeparately({ level, members }: CardNode['data']): readonly string[] {
  return level === 'opened' ? members : NONE;
}

/** Names the fault of a lesson step. Omitted when there is no room, since the chart names the fault too. */
function FaultTag({ id, label, diagram }: { id: string; label: string; diagram: Diagram }) {
  const box = useMemo(() => placeTag(diagram, id, label), [diagram, id, label]);
  return (
    box && (
      <span
        className={styles.faultTag}
        data-above={box.y < 0}
        style={{ left: box.x, top: box.y, width: box.width }}
      >
        {label}
      </span>
    )
  );
}

function Handles() {
  return (
    <>
      <Handle type="target" position={Side.Left} className={styles.handle} isConnectable={false} />
      <Handle type="source" position={Side.Right} className={styles.handle} isConnectable={false} />
    </>
  );
}

interface ExpandButtonProps {
  id: string;
  isOpened: boolean;
  /** The distance from the card to the upper edge of the diagram, in pixels. */
  roomAbove: number;
}

/** The expand or collapse button in a card's corner. The key `O` does the same, so it is not a tab stop. */
function ExpandButton({ id, isOpened, roomAbove }: ExpandButtonProps) {
  // Members that collapse together need only one button, on the first of them.
  const group = useExpandedGroupOf(id);
  const first = useLab((state) => (group === undefined ? undefined : presentMembers(state, group).at(0)));
  if (isOpened && first !== undefined && first !== id) return null;
  const label = `${isOpened ? 'Hide' : 'Show'} internals`;
  const Icon = isOpened ? Minimize2 : Maximize2;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={classes(isOpened ? styles.collapseButton : styles.expandButton, 'nodrag')}
      style={{ ['--room-above' as string]: `${Math.max(0, roomAbove)}px` }}
      aria-label={label}
      title={`${label} (O)`}
      data-opener
      onClick={(event) => {
        event.stopPropagation();
        toggleCard(id);
      }}
      onDoubleClick={(event) => {
        event.stopPropagation();
      }}
    >
      <Icon size={isOpened ? 14 : 11} aria-hidden="true" />
    </button>
  );
}

/** The CSS classes for a node's health and role. */
function conditionClasses(summary: SummaryView): string {
  return classes(
    summary.leads === true && styles.leader,
    summary.isBlamed && styles.blamed,
    stuckRequestCount(summary) > 0 && styles.stuck,
  );
}

/** The CSS classes with which other parts of the page highlight a card. */
function useHighlightClasses(id: string, members: readonly string[]): string {
  const isNextNode = useLab((state) => members.includes(state.step?.next?.node ?? ''));
  const isStepNode = useLab(({ step }) => members.includes(step?.nodes?.at(0) ?? ''));
  const lit = useWhy((state) => state.lit && members.some((one) => state.lit?.nodes.has(one)));
  const isHovered = useIsHighlighted(id);
  const isPreviewed = usePreviewedTarget(({ target }) => members.includes(target ?? ''));
  return classes(
    lit === null ? isPreviewed && styles.aimed : lit ? styles.lit : styles.unlit,
    isNextNode ? styles.next : isStepNode && styles.currentStep,
    isHovered && styles.mentioned,
  );
}

interface CardContentProps {
  summary: SummaryView;
  space: CardSpace;
}

function Status({ summary, space, fault, isGroup }: CardContentProps & { fault: string; isGroup: boolean }) {
  const [text, tone] = statusOf(summary, fault);
  // The smallest cards show only roles, abnormal states and the size of a group.
  const isSmall = space.level === 'tile' || space.level === 'name';
  const showsSize = isGroup && !summary.signals;
  const isUsual = tone === 'muted' && summary.life === 'up' && summary.leads === undefined && !showsSize;
  // If `primary · term 2` does not fit, its first part is better than nothing.
  const fittingText = [text, text.replace(/ · .*/, '')].find((label) => fitsStatus(space, summary, label));
  if (isSmall && isUsual) return space.level === 'name' && <SignalsLine summary={summary} space={space} />;
  if (!fittingText) return summary.life === 'down' && <span className="visually-hidden">{text}</span>;
  return <span className={classes(styles.state, styles[tone])}>{fittingText}</span>;
}

/** Client metrics on a card that has no room for a large number. */
function SignalsLine({ summary, space }: CardContentProps) {
  const { signals } = summary;
  const label = signals && signalLabels(signals).find((one) => fitsStatus(space, summary, one));
  return (
    label && (
      <span className={classes(styles.state, signals.errors > 0 ? styles.bad : styles.muted)}>{label}</span>
    )
  );
}

function Body({ summary, space }: CardContentProps) {
  const { headline, slots, signals } = summary;
  if (space.level === 'name') return null;
  if (summary.life === 'down') return <Downtime sinceUs={summary.sinceUs} />;
  if (signals) return <ClientSignals signals={signals} />;
  const value = formatReading(headline.value, headline.unit);
  const placement = slotsPlacement(space, summary);
  return (
    <div className={classes(styles.row, placement === 'below' && styles.stacked)}>
      <p
        className={classes(
          styles.headline,
          needsSmallerFont(space, value, headline.unit) && styles.longValue,
        )}
      >
        {value}
        {headline.unit !== '' && <small> {afterNumber(value, headline.unit)}</small>}
      </p>
      {slots && placement && <Slots {...slots} />}
    </div>
  );
}

/** A collapsed group: how many members are up, and which are down. */
function GroupHealth({ members, width }: { members: readonly string[]; width: number }) {
  const down = useSummaries(members).flatMap(({ id, life }) => (life === 'up' ? [] : id));
  return (
    <div>
      <p className={styles.headline}>
        {members.length - down.length} <small>of {members.length} up</small>
      </p>
      {down.length > 0 && <p className={classes(styles.state, styles.bad)}>{downLabel(down, width)}</p>}
    </div>
  );
}

/** The time since a node went down, rounded so that it stays readable during playback. */
function Downtime({ sinceUs }: { sinceUs: number }) {
  const tenths = useLab((state) => Math.max(0, Math.round((state.position.us - sinceUs) / 100_000)));
  return (
    <div className={styles.row}>
      <p className={styles.headline}>
        {`${(tenths / 10).toFixed(tenths < 100 ? 1 : 0)} s `}
        <small>down</small>
      </p>
    </div>
  );
}
