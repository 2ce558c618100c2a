/** The picture of the system for the room that the canvas has, with what the user has moved. */
import { useCallback, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Size } from '../charts/use-size';
import { orderOfDrop } from '../picture/drop';
import { placePicture } from '../picture/place';
import type { Picture, Room } from '../picture/types';
import { useLab, type Selection } from '../run/store';
import { WIDE } from '../shell/sheet';
import type { Box, Point } from './geometry';
import { storedPlaces, storePlaces } from './layout';
import { useAbsent } from './side';

/** In narrower rooms lanes are rows, as on a phone. */
const NARROW = 560;
const NARROW_HEIGHT = 320;
/** Kept free between the cards and what covers the corner. */
const CLEAR = 14;
const NOTHING: Picture = {
  cards: [],
  frames: [],
  lines: [],
  ways: [],
  width: 0,
  height: 0,
  pans: false,
};

function roomFor(size: Size, corner: Size | null, lane?: readonly string[]): Room {
  if (lane && size.width < NARROW)
    return matchMedia(WIDE).matches ? { ...size, isPhone: false, lane } : { ...roomFor(size, corner), lane };
  // A narrow canvas is as high as its picture, so its own height must not decide about that.
  if (size.width < NARROW) return { width: size.width, height: NARROW_HEIGHT, isPhone: true };
  if (!corner) return { ...size, isPhone: false };
  return { ...size, isPhone: false, corner: { width: corner.width + CLEAR, height: corner.height + CLEAR } };
}

function selectedNodes(selection: Selection | null): string[] {
  if (selection?.kind === 'node') return [selection.id];
  return selection?.kind === 'link' ? [selection.from, selection.to] : [];
}

/**
 * @param corner what the picture leaves free at its lower left
 * @param cards ids of the nodes and groups that the picture is limited to
 */
export function usePicture(
  labId: string,
  size: Size | null,
  corner: Size | null,
  cards: readonly string[] | null,
) {
  const lab = useLab((state) => state.lab);
  const opened = useLab((state) => state.opened);
  const absent = useAbsent();
  const [places, setPlaces] = useState({ labId: '', places: storedPlaces('') });
  const [dragged, setDragged] = useState<({ id: string } & Point) | null>(null);
  if (places.labId !== labId) setPlaces({ labId, places: storedPlaces(labId) });
  const nodes = useMemo(() => {
    const gone = new Set(absent.split(' '));
    const known = new Map(lab?.scenario.nodes.map((node) => [node.id, node]));
    return (opened?.nodes ?? []).map(({ id, group, isSource }) => {
      const moved = places.places[id];
      const at: readonly [number, number] = moved ? [moved.x, moved.y] : (known.get(id)?.at ?? [0, 0]);
      const isWanted = !cards || cards.includes(id) || cards.includes(group);
      return { id, group, isSource, at, present: isWanted && !gone.has(id) };
    });
  }, [lab, opened, absent, places, cards]);
  const lane = lab?.opening?.isColumn && cards === lab.opening.cards ? cards : undefined;
  // The groups of the selected node or link are open.
  const open = useLab(
    useShallow(({ selection }) => {
      const ids = selectedNodes(selection);
      return lab?.folded?.filter((one) => nodes.some(({ id, group }) => group === one && ids.includes(id)));
    }),
  );
  const picture = useMemo(
    () =>
      opened && size && size.width > 0
        ? placePicture(nodes, opened.links, roomFor(size, corner, lane), lab ?? {}, open)
        : NOTHING,
    [lab, nodes, opened, size, corner, lane, open],
  );
  /** A card goes where its new neighbours say: the picture is made anew, and the order is kept. */
  const drop = useCallback(
    (id: string, point: Point) => {
      setDragged(null);
      const order = orderOfDrop(id, point, picture.cards, nodes);
      storePlaces(labId, { [id]: order });
      setPlaces(({ places: known }) => ({ labId, places: { ...known, [id]: order } }));
    },
    [labId, nodes, picture],
  );
  return { picture, dragged, drag: setDragged, drop };
}

/** The card of each node that is drawn. Members of a folded team share one. */
export function boxesOf({ cards }: Picture): Map<string, Box> {
  return new Map(cards.flatMap((card) => card.nodes.map((id): [string, Box] => [id, card])));
}
