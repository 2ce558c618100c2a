/** Renders the detail view of expanded node cards, and the sampled messages on their links. */
import { ViewportPortal } from '@xyflow/react';
import { memo, useEffect, useLayoutEffect, type MouseEvent } from 'react';
import type { Glyph, DetailsRequest, DetailsView } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { GlyphMark } from '../../../ui/glyph';
import { cardSummary } from '../../../drawing/diagram/group-summary';
import { replaceLinks } from '../canvas/replaced';
import { useIsFlow } from '../canvas/summaries';
import type { Diagram } from '../../../drawing/layout/types';
import { replacedLinks, describeArrow } from '../../../drawing/widgets/arrows';
import type { Scene } from '../../../drawing/diagram/scene';
import type { Size } from '../../../drawing/geometry';
import { drawDetail, drawPhone, headY } from '../../../drawing/widgets/card';
import { flattenMarks, type Mark } from '../../../drawing/widgets/marks';
import { boxOf } from '../../../drawing/widgets/text';
import { inflateBox } from '../../../drawing/layout/boxes';
import { usePartitions } from '../canvas/use-partitions';
import { drawWires } from '../../../drawing/widgets/wires';
import { playsFast } from '../../state/run/plays-fast';
import { useLab } from '../../state/run/store';
import { replayRequest } from '../../state/why/ask-why';
import { useWhy } from '../../state/why/store';
import { Description } from './description';
import { Drawing } from './drawing';
import { requestAt } from './hit';
import { ArrowTargets, NodeTargets } from './targets';
import { PaintedMarks } from './painted';
import { useDetailsFeed, useDetails } from './feed';
import { setWireTexts } from './wire-texts';
import styles from './detail.module.css';

export interface OpenedCardProps extends Size {
  id: string;
  /** The nodes that the card represents. */
  members: readonly string[];
  glyph: Glyph;
  fault: string;
  /** Changes with the node's health, and so makes the memoised component render again. */
  condition: string;
}

const NO_DETAILS: DetailsView = { nowUs: 0, cards: {}, wires: [], arrows: [] };

/** The first click on a card selects it. After that, a click on a request's row starts its *Why?* replay. */
function replayClickedRequest(
  event: MouseEvent<SVGSVGElement>,
  marks: readonly Mark[],
  members: readonly string[],
): void {
  const { selection } = useLab.getState();
  if (selection?.kind !== 'node' || !members.includes(selection.id)) return;
  const point = new DOMPoint(event.clientX, event.clientY);
  const request = requestAt(marks, point.matrixTransform(event.currentTarget.getScreenCTM()?.inverse()));
  if (request === undefined || !useWhy.getState().canReplay) return;
  event.stopPropagation();
  void replayRequest(request);
}

/** The content of an expanded card. It renders when the details change, not on every update of the summary. */
export const OpenedDetail = memo(function OpenedDetail({ id, members, glyph, ...card }: OpenedCardProps) {
  const details = useDetails((state) => state.details) ?? NO_DETAILS;
  const isRunning = useLab(({ life }) => life === 'running');
  const isFast = useLab(playsFast);
  const summary = cardSummary(
    id,
    members.flatMap((one) => useLab.getState().summaries[one] ?? []),
  );
  if (!summary) return null;
  // When all members are down the summary is that of one of them, but the detail is still the group's.
  const cardInput = { ...card, summary: members.length > 1 ? { ...summary, id } : summary, details, isFast };
  const phone = drawPhone(cardInput);
  const marks = phone ?? drawDetail(cardInput);
  return (
    <>
      {!phone && (
        <span className={styles.glyph} style={{ top: headY(card) }}>
          <GlyphMark glyph={glyph} size={17} />
        </span>
      )}
      {isRunning && <PaintedMarks marks={marks} width={card.width} height={card.height} />}
      <svg
        className={styles.drawing}
        width={card.width}
        height={card.height}
        aria-hidden="true"
        data-inside={id}
        data-shown={details.cards[id]?.member}
        data-loading={details === NO_DETAILS || undefined}
        onClick={(event) => {
          replayClickedRequest(event, marks, members);
        }}
        data-phone={phone ? '' : undefined}
      >
        {!isRunning && <Drawing marks={marks} />}
        <NodeTargets marks={marks} />
      </svg>
      <Description card={cardInput} isPlaying={isRunning} condition={card.condition} />
    </>
  );
});

export interface WiresProps {
  cards: DetailsRequest['cards'];
  scene: Scene;
  diagram: Diagram;
}

/** Requests the details of the expanded cards, and draws the items and arrows on their links. */
export function Wires({ cards, scene, diagram }: WiresProps) {
  useDetailsFeed(cards);
  const { wires, arrows } = useDetails(({ details }) => details) ?? NO_DETAILS;
  const links = useLab(({ opened }) => opened?.links);
  const nodes = useLab(({ opened }) => opened?.nodes);
  // At high speed the links show their rates here instead.
  const isFlow = useIsFlow();
  const hasNextMessage = useLab(({ step }) => Boolean(step?.next?.letter));
  const tracedArrows = isFlow || hasNextMessage ? [] : arrows;
  const replaced = JSON.stringify(replacedLinks(tracedArrows, diagram.cards, nodes ?? [], links ?? []));
  useEffect(() => {
    replaceLinks(JSON.parse(replaced) as [number, boolean][]);
    return () => {
      replaceLinks([]);
    };
  }, [replaced]);
  const isPartitioned = usePartitions().length > 0;
  if (!links || isFlow) return null;
  // The next-message card is on the links too, and needs the space.
  const visibleWires = wires.filter(({ isOnIt }) => !(isOnIt && hasNextMessage));
  const marks = drawWires({ wires: visibleWires, arrows: tracedArrows }, links, scene, diagram);
  return (
    <ViewportPortal>
      <svg
        className={classes(styles.drawing, styles.wires)}
        width={diagram.width}
        height={diagram.height}
        aria-hidden="true"
      >
        <Drawing marks={marks} />
        <ArrowTargets marks={marks} cards={diagram.cards} cables={scene.cables} />
      </svg>
      {isPartitioned && <TextReport marks={marks} />}
      {tracedArrows.length > 0 && (
        <ol className="visually-hidden" aria-label="Messages of the traced example">
          {tracedArrows.map((arrow, i) => (
            <li key={i}>{describeArrow(arrow)}</li>
          ))}
        </ol>
      )}
    </ViewportPortal>
  );
}

const TEXT_MARGIN = 3;

function TextReport({ marks }: { marks: readonly Mark[] }): null {
  useLayoutEffect(() => {
    setWireTexts(
      flattenMarks(marks).flatMap((mark) => (mark.is === 'text' ? inflateBox(boxOf(mark), TEXT_MARGIN) : [])),
    );
    return () => {
      setWireTexts([]);
    };
  }, [marks]);
  return null;
}
