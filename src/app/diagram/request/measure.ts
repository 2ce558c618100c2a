/** Reads from the page where the clients are drawn, and what is around them. */
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import { centreOf } from '../canvas/place-card';
import { boxOf, NODE_SELECTOR } from '../canvas/use-floating';
import { cardMarks } from '../detail/card-marks';
import { inflateBox } from '../../../drawing/layout/boxes';
import { around, flattenMarks } from '../../../drawing/widgets/marks';
import { boxOf as boxOfText } from '../../../drawing/widgets/text';
import { REACH } from './place';

/** The views that draw the running system. */
const SYSTEM_VIEWS = ['topology', 'ring', 'board', 'transactions'].map((id) => `[data-panel="${id}"]`).join();
const CONTROLS = 'button, a[href], input, select, summary, svg.lucide';
/** Text that is not seen, or that moves on in a moment. */
const IGNORED_TEXT = '.visually-hidden, [data-inside], [data-replay], [data-letter]';
/** Below its header, an expanded card may draw anywhere at any time. */
const HEADER_HEIGHT = 34;
const BORDER = 7;
const LINK_SAMPLE = 20;

export interface ClientAnchor {
  clients: string[];
  view: Element;
  /** Null where no view draws a client. */
  element: Element | null;
  card: Box;
}

/** The visible cards of clients. Without any, the lower right corner of the view stands for all clients. */
export function findClientAnchors(area: Element, clients: readonly string[]): ClientAnchor[] {
  const views = [...area.querySelectorAll(SYSTEM_VIEWS)].filter((view) =>
    view.querySelector('[data-draws], [data-selects]'),
  );
  const remaining = new Set(clients);
  const anchors = views.flatMap((view) =>
    [...view.querySelectorAll<HTMLElement>('[data-draws], [data-apart] > [data-selects]')].flatMap(
      (element): ClientAnchor[] => {
        const ids = (element.dataset.draws ?? element.dataset.selects ?? '')
          .split(' ')
          .filter((id) => remaining.has(id));
        const card = ids.length > 0 && boxOf(element);
        if (!card || card.width === 0 || !boxesOverlap(around(centreOf(card), 1), boxOf(view))) return [];
        for (const id of ids) remaining.delete(id);
        return [{ clients: ids, view, element, card }];
      },
    ),
  );
  const [view] = views;
  if (anchors.length > 0 || !view) return anchors;
  const { right, bottom } = view.getBoundingClientRect();
  return [
    {
      clients: [...clients],
      view,
      element: null,
      card: { x: right - 110, y: bottom - 28, width: 104, height: 0 },
    },
  ];
}

function textBoxes(view: Element): Box[] {
  const [walker, range] = [document.createTreeWalker(view, NodeFilter.SHOW_TEXT), new Range()];
  const boxes: Box[] = [];
  while (walker.nextNode()) {
    if (walker.currentNode.parentElement?.closest(IGNORED_TEXT)) continue;
    range.selectNode(walker.currentNode);
    boxes.push(...range.getClientRects());
  }
  return boxes;
}

function contentBoxes(drawing: SVGSVGElement): Box[] {
  const [outer, width, height] = [boxOf(drawing), drawing.width.baseVal.value, drawing.height.baseVal.value];
  const zoom = outer.width / width;
  const texts = flattenMarks(cardMarks.get(drawing) ?? []).flatMap((mark) =>
    mark.is === 'text' ? boxOfText(mark) : [],
  );
  const body = {
    x: BORDER,
    y: HEADER_HEIGHT,
    width: width - 2 * BORDER,
    height: height - HEADER_HEIGHT - BORDER,
  };
  return [body, ...texts].map((box) => ({
    x: outer.x + box.x * zoom,
    y: outer.y + box.y * zoom,
    width: box.width * zoom,
    height: box.height * zoom,
  }));
}

export function obstaclesIn(area: Element, view: Element): Box[] {
  const controls = [...area.querySelectorAll(`${CONTROLS}, [data-replay] p:not([style*="hidden"])`)].filter(
    (one) => !one.matches('[data-send-request], [data-selects]'),
  );
  const cards = [...view.querySelectorAll(`${NODE_SELECTOR}, [data-selects]`)].flatMap((card) => {
    const drawing = card.querySelector<SVGSVGElement>('svg[data-inside]');
    return drawing ? contentBoxes(drawing) : inflateBox(boxOf(card), -BORDER);
  });
  return [...textBoxes(view), ...controls.map(boxOf), ...cards].filter(({ width }) => width > 0);
}

/** The other cards and the links near a client. */
export function neighboursOf({ view, element, card }: ClientAnchor): Box[] {
  const isNear = (box: Box): boolean => boxesOverlap(box, inflateBox(card, REACH));
  const cards = [...view.querySelectorAll(NODE_SELECTOR)].filter((one) => !one.contains(element));
  const links = [...view.querySelectorAll<SVGPathElement>('.react-flow__edge path:first-of-type')]
    .filter((path) => isNear(boxOf(path)))
    .flatMap((path) => {
      const matrix = path.getScreenCTM() ?? undefined;
      return Array.from({ length: path.getTotalLength() / LINK_SAMPLE }, (_, i) => {
        const { x, y } = path.getPointAtLength((i + 0.5) * LINK_SAMPLE);
        return around(new DOMPoint(x, y).matrixTransform(matrix), LINK_SAMPLE);
      });
    });
  return [...cards.map(boxOf), ...links].filter(isNear);
}
