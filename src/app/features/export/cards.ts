/** Draws the widgets of the diagram's expanded cards, and the marks on their links, into an exported image. */
import type { RunDescription, SummaryView, DetailsView } from '../../../protocol/messages';
import { cardSummary } from '../../../drawing/diagram/group-summary';
import type { Scene } from '../../../drawing/diagram/scene';
import { drawDetail } from '../../../drawing/widgets/card';
import { drawWires } from '../../../drawing/widgets/wires';
import type { Diagram } from '../../../drawing/layout/types';
import { drawMarks, type Tokens } from '../../../drawing/widgets/paint';
import type { Pen } from '../../../drawing/pens/pen';

export interface PlacedDiagram {
  /** The positioned cards of the diagram. */
  picture: Diagram;
  scene: Scene;
  links: RunDescription['links'];
}

interface CardContent {
  summaries: readonly SummaryView[];
  details: DetailsView;
  /** The label of the fault that the user has injected on a card; empty if there is none. */
  faultOn: (id: string) => string;
  /** See `DrawContext`. */
  isFast?: boolean;
  /** The links show their rates, in the place of their recent messages. */
  isFlow: boolean;
}

export function drawDetails(
  pen: Pen,
  { picture: diagram, scene, links }: PlacedDiagram,
  { summaries, details, faultOn, isFast, isFlow }: CardContent,
  tokens: Tokens,
): void {
  for (const card of diagram.cards.filter(({ level }) => level === 'opened')) {
    const summary = cardSummary(
      card.id,
      summaries.filter(({ id }) => card.nodes.includes(id)),
    );
    if (!summary) continue;
    const input = { ...card, summary, fault: faultOn(card.id), details, isFast };
    drawMarks(pen, drawDetail(input), tokens, card);
  }
  if (!isFlow) drawMarks(pen, drawWires(details, links, scene, diagram), tokens);
}
