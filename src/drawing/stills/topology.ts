/**
 * Draws a static diagram of a run without a browser: the node cards and everything on and between them, as the page
 * shows them when a lesson step pauses. Pure.
 */
import type { SummaryView, DetailsView, Traffic } from '../../protocol/messages';
import { paletteOf } from '../pens/colours';
import { widthOf } from '../text/text-width';
import { faultLabelOf, activeClips } from '../diagram/active-clips';
import { statusOf } from '../diagram/card-text';
import { drawLinks, drawMessages } from '../diagram/draw';
import { boxesOverlap, type Box } from '../geometry';
import { cardSummary } from '../diagram/group-summary';
import { partitionLineOf } from '../diagram/partition-line';
import { sceneOf, type Scene } from '../diagram/scene';
import { drawArrows, replacedLinks } from '../widgets/arrows';
import { drawPhone, headY, describeDetail } from '../widgets/card';
import { widgetsOf } from '../widgets/renderers';
import { flattenMarks, box, ORIGIN, text, type Mark } from '../widgets/marks';
import { diamond } from '../widgets/icons';
import { boxOf, fitText } from '../widgets/text';
import { drawWires } from '../widgets/wires';
import type { Card, Diagram } from '../layout/types';
import { inflateBox } from '../layout/boxes';
import { nodesCutOffBy, wallsAround } from '../layout/walls';
import { drawCollapsed, cardMetricsOf } from './collapsed-card';
import { bodyMarks, PARTITION_LABEL, PARTITION_PAINT } from './condition';
import { glyphMarks } from './glyphs';
import { MarksPen } from '../pens/marks-pen';
import { nodeLook } from '../node-look';
import { drawExpanded } from './expanded-card';
import { boundsOf, legendMarks, polyline, type StillPart, type RunSnapshot } from './part';

export interface DiagramSnapshot extends RunSnapshot {
  details: DetailsView;
  traffic: Traffic;
}

/** The end of a widget's description that only counts its list, as in "It shows 3 entries." */
const LIST_INTRO_END = / entr(y|ies)\.$/;

function linkMarks(
  { opened, summaries, details, traffic }: DiagramSnapshot,
  diagram: Diagram,
  scene: Scene,
): Mark[] {
  const pen = new MarksPen();
  const options = {
    palette: paletteOf((name) => name),
    rates: new Float64Array(0),
    paused: true,
    isAtOutcome: true,
    chosen: null,
    down: new Set(summaries.flatMap(({ id, life }) => (life === 'down' ? [id] : []))),
    zoom: 1,
    lit: null,
    replaced: new Map(replacedLinks(details.arrows, diagram.cards, opened.nodes, opened.links)),
  };
  drawLinks(pen, scene, traffic, options);
  drawMessages(pen, scene, traffic, options);
  return pen.marks;
}

function summaryOf({ summaries }: DiagramSnapshot, { id, nodes }: Card): SummaryView | undefined {
  const summary = cardSummary(
    id,
    summaries.filter((one) => nodes.includes(one.id)),
  );
  // When all members are down the summary is that of one of them, but the card is still the group's.
  return summary && nodes.length > 1 ? { ...summary, id } : summary;
}

export function drawCard(snapshot: DiagramSnapshot, card: Card): StillPart {
  const { id, nodes, level, width, height } = card;
  const [summary, node] = [
    summaryOf(snapshot, card),
    snapshot.opened.nodes.find((one) => one.id === nodes[0]),
  ];
  if (!summary || !node) return { marks: [], says: [] };
  const fault = faultLabelOf(snapshot, id);
  const cardInput = {
    ...card,
    summary,
    fault,
    glyph: node.glyph,
    details: snapshot.details,
    nowUs: snapshot.position.us,
  };
  if (level !== 'opened') {
    const healthyPaint = { fill: 'raised', stroke: 'line2', thick: 1 } as const;
    const stackedCards = (nodes.length > 1 ? [6, 3] : []).map((by) =>
      box({ x: card.x + by, y: card.y + by, width: width - 2 * by, height }, 12, healthyPaint),
    );
    const [state, tone] = statusOf(summary, fault);
    const metrics = cardMetricsOf(cardInput).map(({ value, unit }) => `${value} ${unit}`.trim());
    const words = summary.life === 'down' ? [state] : [...(tone === 'muted' ? [] : [state]), ...metrics];
    return {
      marks: [
        ...stackedCards,
        ...bodyMarks(card, 12, summary, healthyPaint),
        ...flattenMarks(drawCollapsed(cardInput), card),
      ],
      says: [`${id}: ${words.join(', ')}`],
    };
  }
  const phone = drawPhone(cardInput);
  const { marks, lacks } = phone ? { marks: [], lacks: 0 } : drawExpanded(cardInput);
  const glyph = glyphMarks(node.glyph, { x: 21.5, y: headY(card) }, nodeLook(summary).icon);
  const body = phone
    ? bodyMarks(card, 28, summary, { fill: 'ground', stroke: 'link', thick: 3 })
    : bodyMarks(card, 14, summary, { fill: 'panel', stroke: 'link', thick: 1 });
  const [[head = ''] = [], ...widgets] = describeDetail(cardInput);
  // A card drawn as a phone has no header. A list's entries are more useful than the sentence that introduces them.
  const [sentence = '', ...entries] = widgets[0] ?? [];
  const parts = LIST_INTRO_END.test(sentence) ? entries.slice(0, 3) : sentence.split(/(?<=\.) /);
  const text = [...new Set(parts.map((part) => part.replace(/\.$/, '')))].join('; ');
  return {
    marks: [...body, ...flattenMarks(phone ?? [...glyph, ...marks], card)],
    lacks,
    says: [`${id}: ${[phone ? '' : head, text].filter(Boolean).join('; ')}`],
  };
}

function frameMarks({ frames, headings = [] }: Diagram): Mark[] {
  return [
    ...frames.flatMap((frame) =>
      frame.shape === 'ring' ? [] : box(frame, 18, { stroke: 'line2', thick: 1 }),
    ),
    ...headings.flatMap(({ x, y, width, title, says }) => {
      const textStyle = { size: 17, ink: 'ink', isBold: true } as const;
      const taken = widthOf(title, textStyle) + 8;
      return [
        text(title, { x, y: y + 12 }, textStyle),
        ...fitText([says], { x: x + taken, y: y + 14 }, width - taken, { size: 12 }),
      ];
    }),
  ];
}

/**
 * Draws each partition as a straight line if one separates the sides, and otherwise as a wall around the smaller side.
 */
function wallMarks(snapshot: DiagramSnapshot, diagram: Diagram): Mark[] {
  const boxes = new Map(diagram.cards.flatMap((card) => card.nodes.map((id): [string, Box] => [id, card])));
  return activeClips(snapshot).flatMap(({ input }) => {
    const partition = input.action === 'partition' && partitionLineOf(input.target, boxes);
    if (!partition) return [];
    if (!partition.isHorizontal && partition.tinted.length > 0)
      return wallsAround(nodesCutOffBy(input), diagram).map((wall) =>
        box(wall, 18, { ...PARTITION_PAINT, dash: [9, 7] }),
      );
    const { x1, y1, x2, y2 } = partition.line;
    const wall = polyline([Math.max(0, x1), y1, Math.min(diagram.width, x2), y2], PARTITION_PAINT);
    const textStyle = { ink: 'you', isBold: true, align: 'middle' } as const;
    const above = { x: x2 - 30, y: y2 - 10 };
    return [
      wall,
      partition.isHorizontal
        ? text(PARTITION_LABEL, above, { ...textStyle, size: 12, align: 'end' })
        : text(PARTITION_LABEL, { x: x2, y: y2 + 12 }, textStyle),
    ];
  });
}

/** 1 for a card that shows errors, a fault or a fix, which is described first; otherwise 0. */
function importanceOf({ marks }: StillPart): number {
  return Number(marks.some((mark) => mark.is === 'text' && ['bad', 'you', 'ok'].includes(mark.ink ?? '')));
}

function textBoxesIn(marks: readonly Mark[]): Box[] {
  return flattenMarks(marks).flatMap((mark) => (mark.is === 'text' ? boxOf(mark) : []));
}

/** A legend for the diamond symbols, since a static image has no tooltips. */
function diamondLegend({ details }: DiagramSnapshot, marks: readonly Mark[]): Mark[] {
  const rows = widgetsOf(details).flatMap((one) =>
    one.is === 'attempts' && 'rows' in one ? [...one.rows] : [],
  );
  const [stopReason] = rows.flatMap((row) => ('why' in row ? (row.why ?? []) : []));
  const legendEntries = [
    { sign: diamond(ORIGIN, false, 6), says: 'failed' },
    {
      sign: diamond(ORIGIN, true, 6),
      says: stopReason === undefined ? 'rejected' : `not retried: ${stopReason} was left`,
    },
  ];
  const styleKeyOf = (mark?: Mark): string =>
    mark?.is === 'shape' ? [mark.legs.length, mark.fill, mark.stroke].join() : '';
  const styleKeys = new Set(flattenMarks(marks).map(styleKeyOf));
  const { x, y, width, height } = boundsOf(marks);
  const used = legendEntries.filter(({ sign }) => styleKeys.has(styleKeyOf(sign[0])));
  return legendMarks(used, { x: x + 8, y: y + height + 6 }, width - 8)[0];
}

/** @param placedArrows arrows that the caller has placed */
export function drawTopology(
  snapshot: DiagramSnapshot,
  diagram: Diagram,
  placedArrows: readonly Mark[] = [],
): StillPart {
  const { links } = snapshot.opened;
  const scene = sceneOf(links, diagram);
  const cards = diagram.cards.map((card) => drawCard(snapshot, card));
  const walls = wallMarks(snapshot, diagram);
  const arrows = textBoxesIn([...placedArrows, ...drawArrows(snapshot.details.arrows, diagram.cards)]);
  const covered = [...(scene.covered ?? []), ...arrows];
  const wires = [...placedArrows, ...drawWires(snapshot.details, links, { ...scene, covered }, diagram)];
  // No link, wall or label may run through the labels of the traced request.
  const textBoxes = textBoxesIn(wires);
  const isClear = (mark: Mark): boolean =>
    mark.is !== 'text' || !textBoxes.some((one) => boxesOverlap(inflateBox(one, 5), boxOf(mark)));
  const marks = [
    ...frameMarks(diagram),
    ...[...walls, ...linkMarks(snapshot, diagram, scene)].filter(isClear),
    ...textBoxes.map((place) => box(inflateBox(place, 1), 0, { fill: 'ground' })),
    ...cards.flatMap((card) => card.marks),
    ...wires,
  ];
  const says = cards.toSorted((a, b) => importanceOf(b) - importanceOf(a)).flatMap((card) => card.says);
  return {
    marks: [...marks, ...diamondLegend(snapshot, marks)],
    lacks: cards.reduce((sum, { lacks = 0 }) => sum + lacks, 0),
    says: [...(walls.length > 0 ? [`A ${PARTITION_LABEL}`] : []), ...says],
  };
}
