/**
 * The interactive diagram of a system, built on React Flow: nodes, links and messages in flight, and all actions on
 * them by pointer and keyboard.
 */
import '@xyflow/react/dist/base.css';
import {
  ReactFlow,
  ReactFlowProvider,
  useReactFlow,
  useViewportStore,
  type EdgeChangeset,
  type NodeChangeset,
} from '@xyflow/react';
import { use, useCallback, useEffect, useMemo, useRef, type MouseEvent, type RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Clip } from '../../../protocol/messages';
import type { Opening } from '../../../scenario/lab/types';
import { CanExpand, toggleCard } from '../detail/open-cards';
import { OpenedWires } from '../detail/opened-wires';
import { useLayoutOptions } from '../detail/use-layout-options';
import { activeClips } from '../../../drawing/diagram/active-clips';
import { NONE, select, useLab } from '../../state/run/store';
import { LARGE_SCREEN, WIDE_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import styles from './canvas.module.css';
import { fitArea, useFitRequests, type FittedArea } from './fit';
import type { Diagram } from '../../../drawing/layout/types';
import { ARIA_LABELS, makeReadable, spokenName } from './accessibility';
import { selectElement, selectSpot } from './anchor';
import { isLinkBetween } from './previewed-target';
import { HasOwnAttribution } from './has-own-attribution';
import { Backdrop } from './backdrop';
import { useBlameOnHover } from './blamed';
import type { Point, Size } from '../../../drawing/geometry';
import { isFromPointer, linkOf, nearestMessage, menuPosition, toLocalPoint, selectionAt } from './hit';
import { NextMessage } from './letter';
import type { DiagramOverlayProps } from './letter/props';
import { selectMessage } from './letter/select-message';
import { LinkEdgeView, type LinkEdge } from './link-edge';
import { MessageLayer } from './message-layer';
import { NodeCard, type CardNode } from './node-card';
import { nodeOfCard } from '../../state/run/nodes';
import { openActionMenu } from './open-menu';
import { Faults } from './faults';
import { useOverlay } from './overlay';
import { IsWorkbench } from './is-workbench';
import { pickCablesByCards, sceneOf, type Scene, type Cable } from '../../../drawing/diagram/scene';
import { Scroller } from './scroller';
import { standInRoleOf } from '../../../scenario/cards/stands-for';
import { useSize } from '../../../ui/use-size';
import { useLongPress } from './use-long-press';
import { boxesOf, overflowOf, useDiagram } from './use-diagram';
import { WayBack } from './way-back';

const nodeTypes = { card: NodeCard };
const edgeTypes = { link: LinkEdgeView };
/** The page has its own shortcuts. */
const NO_KEYS = {
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
};
/** A click selects a message within this distance, in pixels of the screen. */
const MESSAGE_HIT_RADIUS = 14;

interface CanvasProps {
  /** Ids of the nodes and groups to show; null for all. */
  cards?: readonly string[] | null;
  /** Set when cards can be expanded. `opening` is the lab's initial view, while that is shown. */
  opens?: { opening: Opening | null };
  /** Called with the diagram's layout, and the space that it was placed in. */
  onPlaced?: (diagram: Diagram, area: Size) => void;
}

export function Canvas(props: CanvasProps) {
  return (
    <ReactFlowProvider>
      <CanExpand value={props.opens !== undefined}>
        <Topology {...props} />
      </CanExpand>
    </ReactFlowProvider>
  );
}

function Topology(props: CanvasProps) {
  const { cards = null, opens, onPlaced } = props;
  const labId = useLab((state) => state.labId);
  const area = useRef<HTMLDivElement>(null);
  const areaSize = useSize(area);
  const size = useMemo(() => areaSize && fitArea(areaSize), [areaSize]);
  const options = useLayoutOptions(cards, opens);
  const { diagram: laidOut, dragged, drag, drop } = useDiagram(labId, size, options);
  const diagram = useOverlay(({ instead }) => (instead?.of === laidOut ? instead.picture : laidOut));
  const boxes = useMemo(() => boxesOf(diagram), [diagram]);
  const paused = useLab((state) => state.life === 'paused' || state.life === 'seeking');
  const flow = useReactFlow();
  // In a small window, touch and wheel gestures scroll the page instead of panning or zooming.
  const isWide = useMedia(WIDE_SCREEN);
  const isLargeScreen = useMedia(LARGE_SCREEN);
  const whole = useRef<HTMLElement>(null);
  useViewportReset(area, size, useSize(whole));
  useBlameOnHover();
  const { scene, nodes, edges } = useGraph(diagram, dragged);
  const onNodesChange = useCallback(
    (changes: NodeChangeset<CardNode>) => {
      for (const change of changes) {
        if (change.type === 'position' && change.position) {
          if (change.dragging === false) drop(change.id, change.position);
          else drag({ id: change.id, ...change.position });
        } else if (change.type === 'select' && change.selected)
          select({ kind: 'node', id: nodeToSelect(diagram, change.id) });
      }
    },
    [drag, drop, diagram],
  );
  const messageAt = (at: Point) => {
    if (!whole.current) return null;
    const [{ x, y }, view] = [toLocalPoint(whole.current, at), flow.getViewport()];
    const found = { x: (x - view.x) / view.zoom, y: (y - view.y) / view.zoom };
    return nearestMessage(scene, found, MESSAGE_HIT_RADIUS / view.zoom);
  };
  const onClick = (event: MouseEvent): boolean => {
    const at = { x: event.clientX, y: event.clientY };
    const found = messageAt(at);
    if (found) void selectMessage(found, at);
    return found !== null;
  };
  useEffect(() => {
    if (size) onPlaced?.(diagram, size);
  }, [onPlaced, diagram, size]);
  // The workbench has the attribution in its footer.
  const hideAttribution = use(IsWorkbench) || use(HasOwnAttribution);
  const menus = useMenus(diagram, messageAt, paused);
  const overflow = isWide ? overflowOf(diagram, size) : null;
  const canvas = (
    <section
      ref={whole}
      className={styles.canvas}
      aria-label={opens?.opening ? 'Diagram' : 'Topology'}
      {...menus}
    >
      <MessageLayer diagram={diagram} scene={scene} boxes={boxes} />
      <div className={styles.flow}>
        <ReactFlow
          ref={makeReadable}
          ariaLabelConfig={ARIA_LABELS}
          nodes={nodes}
          edges={edges}
          nodeTypes={nodeTypes}
          edgeTypes={edgeTypes}
          onNodesChange={onNodesChange}
          onEdgesChange={selectLink}
          onEdgeClick={(event, { id }) => {
            if (!onClick(event)) selectSpot(linkOf(id), event.currentTarget, event);
          }}
          onNodeClick={(event, { id }) => {
            selectElement(nodeToSelect(diagram, id), event.currentTarget, event);
          }}
          onPaneClick={(event) => {
            if (!onClick(event)) select(null);
          }}
          proOptions={{ hideAttribution }}
          minZoom={0.5}
          maxZoom={3}
          nodesConnectable={false}
          elevateEdgesOnSelect={false}
          nodesDraggable={
            isWide &&
            !diagram.headings &&
            !diagram.isSparse &&
            !(options.opening?.columns ?? options.opening?.rows)
          }
          panOnDrag={isWide || diagram.width > (size?.width ?? 0) + 1}
          preventScrolling={isLargeScreen && !overflow}
          nodeDragThreshold={4}
          {...NO_KEYS}
          zoomOnDoubleClick={false}
          onNodeDoubleClick={(_, { id }) => {
            if (opens) toggleCard(id);
          }}
        >
          <Backdrop diagram={diagram} />
        </ReactFlow>
      </div>
      {diagram === laidOut && <TransformedNextMessage scene={scene} boxes={boxes} diagram={diagram} />}
      <Faults placed={laidOut} boxes={boxes} scene={scene} />
      <OpenedWires diagram={diagram} scene={scene} opened={options.opened} />
      <WayBack cards={diagram.cards} />
    </section>
  );
  return (
    <Scroller area={area} overflow={overflow}>
      {canvas}
    </Scroller>
  );
}

/** `NextMessage` under pan and zoom. It avoids the headings. */
function TransformedNextMessage({ diagram, ...props }: DiagramOverlayProps & { diagram: Diagram }) {
  return (
    <NextMessage
      {...props}
      avoid={diagram.headings ?? NONE}
      transform={useViewportStore((state) => state.transform)}
    />
  );
}

/** Handlers that open the context menu of a node, a link or a message, on a right-click or a long press. */
function useMenus(
  diagram: Diagram,
  messageAt: (at: Point) => ReturnType<typeof nearestMessage>,
  paused: boolean,
) {
  const openMenu = (target: Element, at: Point, message: ReturnType<typeof messageAt>): void => {
    const hit = selectionAt(target, paused ? message : null) ?? message;
    if (hit)
      openActionMenu(hit.kind === 'node' ? { ...hit, id: nodeToSelect(diagram, hit.id) } : hit, at.x, at.y);
  };
  const longPress = useLongPress((target, at) => {
    openMenu(target, at, messageAt(at));
  });
  const onContextMenu = (event: MouseEvent): void => {
    const at = menuPosition(event);
    event.preventDefault();
    openMenu(event.target as Element, at, isFromPointer(event) ? messageAt(at) : null);
  };
  return { onContextMenu, ...longPress };
}

/** The node that a click on a card selects. */
function nodeToSelect({ cards }: Diagram, id: string): string {
  return nodeOfCard(useLab.getState(), cards.find((card) => card.id === id)?.nodes ?? []) ?? id;
}

function selectLink(changes: EdgeChangeset<LinkEdge>): void {
  for (const change of changes) {
    if (change.type === 'select' && change.selected) select(linkOf(change.id));
  }
}

/** The path of every link, and the nodes and edges in React Flow's format. */
function useGraph(diagram: Diagram, dragged: ({ id: string } & Point) | null) {
  const opened = useLab((state) => state.opened);
  const selection = useLab((state) => state.selection);
  const faults = useLab(useShallow(activeClips));
  const standIns = useLab(
    useShallow(({ spec }) => spec?.scenario.nodes.filter((node) => standInRoleOf(node)).map(({ id }) => id)),
  );
  const scene = useMemo<Scene>(
    () => sceneOf(opened?.links ?? [], diagram, standIns),
    [opened, diagram, standIns],
  );
  const nodes = useMemo(() => {
    const nodesById = new Map(opened?.nodes.map((node) => [node.id, node]));
    return diagram.cards.flatMap(({ id, level, nodes: members, x, y, width, height }): CardNode[] => {
      const node = nodesById.get(members[0] ?? id);
      if (!node) return [];
      const { glyph, title, hasDetail = false } = node;
      const selected = selection?.kind === 'node' && members.includes(selection.id);
      const position = dragged?.id === id ? { x: dragged.x, y: dragged.y } : { x, y };
      const data = { glyph, title, level, members, hasDetail, picture: diagram };
      // Without `measured`, React Flow removes all links until it has measured the cards again: they lose the focus.
      const size = { width, height, measured: { width, height } };
      const card = { id, type: 'card', position, ...size, selected, data } as const;
      return members.length > 1
        ? [{ ...card, draggable: false, ariaLabel: `Group ${id} of ${members.length}` }]
        : [{ ...card, ariaLabel: spokenName(title, id) }];
    });
  }, [opened, diagram, dragged, selection]);
  const edges = useMemo(() => {
    const cardOf = new Map(nodes.flatMap(({ id, data }) => data.members.map((member) => [member, id])));
    const isSelected = ({ a, b }: Cable): boolean =>
      selection?.kind === 'link' && selection.from === a && selection.to === b;
    const linkFaults = faults.filter(({ input }) => input.target.includes('>'));
    const rank = (cable: Cable): number =>
      isSelected(cable) ? 2 : Math.min(1, faultsOn(linkFaults, cable.a, cable.b).length);
    return pickCablesByCards(scene.cables, cardOf, rank).map(({ cable, links }): LinkEdge => {
      const { a, b, curves } = cable;
      return {
        id: `${a} ${b}`,
        type: 'link',
        source: cardOf.get(a) ?? a,
        target: cardOf.get(b) ?? b,
        selected: isSelected(cable),
        data: { curves, links },
        ariaLabel: [`Link between ${a} and ${b}`, ...faultsOn(faults, a, b)].join(': '),
      };
    });
  }, [scene, nodes, selection, faults]);
  return { scene, nodes, edges };
}

/** Descriptions of the faults on the link between two nodes, in either direction. */
function faultsOn(faults: readonly Clip[], a: string, b: string): string[] {
  return faults.filter(({ input }) => isLinkBetween(input.target, a, b)).map(({ words }) => words);
}

/**
 * Resets pan and zoom whenever the available space changes, and on `requestFit`.
 * @param outer the size including margins, which can change while the inner size stays the same
 */
function useViewportReset(area: RefObject<HTMLElement | null>, size: FittedArea | null, outer: Size | null) {
  const { setViewport } = useReactFlow();
  const fitRequests = useFitRequests((requests) => requests.count);
  useEffect(() => {
    if (!area.current || !size) return;
    void setViewport({ x: area.current.offsetLeft + size.left, y: area.current.offsetTop, zoom: size.zoom });
  }, [area, setViewport, size, outer, fitRequests]);
}
