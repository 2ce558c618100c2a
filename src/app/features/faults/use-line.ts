/** The gesture that partitions the network by a line across the views. */
import { useState, type DOMAttributes, type PointerEvent } from 'react';
import { sideOfLine, type Point } from '../../../drawing/geometry';
import { toLocalPoint } from '../../diagram/canvas/hit';
import { middleOf } from '../../../drawing/diagram/partition-line';
import { partition } from '../../state/actions/actions';
import { disarmTool } from '../../state/actions/fault-tool';
import { notify, useLab } from '../../state/run/store';
import { assignHiddenNodes, withCounterparts } from './partition-sides';
import { viewAt, type Target } from './targets';

/** A shorter drag is a click. */
const MIN_LENGTH_PX = 20;

export interface Line {
  from: Point;
  to: Point;
  /** The view in which it began. It decides the side of a node that several views draw. */
  view: string;
}

/** The nodes on the two sides of the infinite line. */
export function splitByLine(targets: readonly Target[], { from, to, view }: Line): [string[], string[]] {
  const isLeft = new Map<string, boolean>();
  for (const target of targets) {
    for (const id of target.ids) {
      if (target.view === view || !isLeft.has(id))
        isLeft.set(id, sideOfLine(from, to, middleOf(target.box)) > 0);
    }
  }
  const ids = [...isLeft.keys()];
  return [ids.filter((id) => isLeft.get(id)), ids.filter((id) => !isLeft.get(id))];
}

function partitionAlong(targets: readonly Target[], line: Line): void {
  const sides = splitByLine(targets, line);
  if (sides.some((side) => side.length === 0)) {
    notify('A partition needs nodes on both sides of its line.', 'warn');
    return;
  }
  const { opened, lab } = useLab.getState();
  partition(
    ...assignHiddenNodes(withCounterparts(sides, lab?.stacks), opened?.nodes ?? [], opened?.links ?? []),
  );
  disarmTool();
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent<HTMLElement>): Point {
  return toLocalPoint(currentTarget, { x: clientX, y: clientY });
}

/** @returns the line that is being drawn, and the handlers of the element on which it is drawn */
export function useLine(targets: readonly Target[]): [Line | null, DOMAttributes<HTMLElement>] {
  const [start, setStart] = useState<Omit<Line, 'to'> | null>(null);
  const [line, setLine] = useState<Line | null>(null);
  const lineTo = (to: Point): Line | null =>
    start && Math.hypot(to.x - start.from.x, to.y - start.from.y) >= MIN_LENGTH_PX ? { ...start, to } : null;
  const end = (): void => {
    setStart(null);
    setLine(null);
  };
  const handlers: DOMAttributes<HTMLElement> = {
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      (event.target as Element).setPointerCapture(event.pointerId);
      setStart({ from: pointOf(event), view: viewAt({ x: event.clientX, y: event.clientY }) });
    },
    onPointerMove: (event) => {
      const drawn = event.buttons === 1 ? lineTo(pointOf(event)) : null;
      // Once it is a line, the node on which it began must not get a click.
      if (drawn) event.currentTarget.setPointerCapture(event.pointerId);
      setLine(drawn);
    },
    onPointerUp: (event) => {
      const drawn = lineTo(pointOf(event));
      if (drawn) partitionAlong(targets, drawn);
      end();
    },
    onPointerCancel: end,
  };
  return [line, handlers];
}
