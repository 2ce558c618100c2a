/** The store of the sequence diagram (zoom, scroll position, filters, selection, loaded trace) and its operations. */
import { create } from 'zustand';
import type { SpaceTimeData } from '../../../protocol/space-time';
import type { Mark } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { unusedNodes } from '../../state/lesson/unused';
import { isNodePresent } from '../../state/run/nodes';
import { NONE, useLab, type LabState } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { readSpaceTimePalette } from './colours';
import {
  clampTopUs,
  clampZoom,
  followingTopUs,
  HEADER_PX,
  lanesOf,
  fitTimes,
  maxPanX,
  zoomedTopUs,
  type Viewport,
} from './geometry';
import type { SpaceTimeScene } from './scene';
import {
  downtimeSpansOf,
  longestFlightUs,
  stateSpansOf,
  type DowntimeSpan,
  type StateSpan,
  type LifelineEvent,
} from './rows';

interface SpaceTimeState {
  labId: string;
  width: number;
  height: number;
  usPerPx: number;
  topUs: number;
  /** The diagram follows the current time. */
  follows: boolean;
  panX: number;
  /** The hidden message types and nodes. */
  types: ReadonlySet<string>;
  nodes: ReadonlySet<number>;
  /** Consecutive local events on one lifeline are drawn as one. */
  collapsed: boolean;
  hover: LifelineEvent | null;
  /** The selected event. */
  chosen: LifelineEvent | null;
  data: SpaceTimeData | null;
  /** The longest time that a message in `data` was in flight. */
  longestUs: number;
  /** The worker is computing an older part of the trace again, because it was no longer stored. */
  rebuilding: boolean;
}

export const useSpaceTime = create<SpaceTimeState>(() => ({
  labId: '',
  width: 0,
  height: 0,
  usPerPx: 2_000,
  topUs: 0,
  follows: true,
  panX: 0,
  types: new Set(),
  nodes: new Set(),
  collapsed: true,
  hover: null,
  chosen: null,
  data: null,
  longestUs: 0,
  rebuilding: false,
}));

/** The initial visible time range, in multiples of the longest link latency. */
const INITIAL_RANGE_IN_LATENCIES = 12;
const ASSUMED_HEIGHT_PX = 500;

/** Resets the view for a new lab. The initial zoom is chosen so that the lines of messages are visibly slanted. */
export function resetForLab({ labId, lab }: LabState): void {
  if (useSpaceTime.getState().labId === labId) return;
  const longestMs = Math.max(1, ...(lab?.scenario.links ?? []).map(({ latencyMs = 0 }) => latencyMs));
  useSpaceTime.setState({
    labId,
    usPerPx: clampZoom((longestMs * 1_000 * INITIAL_RANGE_IN_LATENCIES) / ASSUMED_HEIGHT_PX),
    topUs: 0,
    follows: true,
    panX: 0,
    types: new Set(),
    nodes: new Set(),
    hover: null,
    chosen: null,
    data: null,
    longestUs: 0,
  });
}

/** The newest known simulated time. */
export function nowUs(): number {
  return (controller.frames.latest?.position ?? useLab.getState().position).us;
}

let spanCache: {
  marks: readonly Mark[];
  opened: LabState['opened'];
  downtimes: DowntimeSpan[][];
  stateSpans: StateSpan[][];
  everPresent: Set<string>;
} = {
  marks: NONE,
  opened: null,
  downtimes: [],
  stateSpans: [],
  everPresent: new Set(),
};

/** When each node was down, paused or outside its initial state. Cached until the marks or the run change. */
function currentNodeSpans({ marks, opened }: LabState): typeof spanCache {
  if (spanCache.marks === marks && spanCache.opened === opened) return spanCache;
  const lifecycleMarks = marks.filter(({ kind }) => kind === 'life');
  const downtimes = (opened?.nodes ?? []).map(({ id, present }) =>
    downtimeSpansOf(lifecycleMarks, id, present),
  );
  const stateSpans = (opened?.nodes ?? []).map(({ id }) => stateSpansOf(marks, id));
  spanCache = {
    marks,
    opened,
    downtimes,
    stateSpans,
    everPresent: new Set(lifecycleMarks.map(({ node }) => node)),
  };
  return spanCache;
}

/** The indices of the nodes that the user has hidden, or that the variant does not use. */
function hiddenNodes(state: LabState): ReadonlySet<number> {
  const unused = unusedNodes(state);
  const indices = (state.opened?.nodes ?? []).flatMap(({ id }, i) => (unused.includes(id) ? i : []));
  return new Set([...useSpaceTime.getState().nodes, ...indices]);
}

/** The nodes with a lifeline: all that are or were present and are not hidden. */
export function shownNodes(state: LabState): number[] {
  const { everPresent } = currentNodeSpans(state);
  const nodes = hiddenNodes(state);
  return (state.opened?.nodes ?? []).flatMap(({ id }, i) =>
    !nodes.has(i) && (isNodePresent(state, id) || everPresent.has(id)) ? [i] : [],
  );
}

/** The current viewport. */
export function currentViewport(): Viewport {
  const state = useLab.getState();
  const { width, height, usPerPx, topUs, panX } = useSpaceTime.getState();
  const lanes = lanesOf(state.opened?.nodes.length ?? 0, shownNodes(state), width, panX);
  return { topUs, usPerPx, width, height, ...lanes };
}

let cachedPalette: SpaceTimeScene['palette'] | null = null;

/** Clears the cached colours. Call it when the theme changes. */
export function clearPaletteCache(): void {
  cachedPalette = null;
}

/** The current content of the diagram. */
export function currentScene(): SpaceTimeScene {
  const state = useLab.getState();
  const { data, longestUs, types, collapsed, hover, chosen } = useSpaceTime.getState();
  const all = state.opened?.nodes ?? NONE;
  const { selection } = state;
  cachedPalette ??= readSpaceTimePalette();
  return {
    data,
    longestUs,
    nowUs: nowUs(),
    nodes: all,
    downtimes: currentNodeSpans(state).downtimes,
    stateSpans: currentNodeSpans(state).stateSpans,
    clips: state.clips,
    filter: { types, nodes: hiddenNodes(state), collapsed },
    lit: useWhy.getState().lit,
    focus: selection?.kind === 'node' ? all.findIndex(({ id }) => id === selection.id) : -1,
    hover,
    chosen,
    palette: cachedPalette,
  };
}

/** Stores trace data that the worker has returned. */
export function setTraceData(data: SpaceTimeData | null): void {
  useSpaceTime.setState({ data, longestUs: data ? longestFlightUs(data) : 0 });
}

/**
 * Updates the position when time has passed or the size has changed. If the diagram follows the current time, this
 * time stays visible.
 */
export function followPlayhead(): void {
  const { follows, topUs, usPerPx, height } = useSpaceTime.getState();
  if (!follows || height <= HEADER_PX) return;
  const next = followingTopUs(topUs, nowUs(), usPerPx, height);
  if (next !== topUs) useSpaceTime.setState({ topUs: next });
}

/** Moves the diagram by a number of pixels. Afterwards it no longer follows the current time. */
export function panBy(dx: number, dy: number): void {
  const { topUs, usPerPx, height, width, panX } = useSpaceTime.getState();
  const lanes = shownNodes(useLab.getState()).length;
  useSpaceTime.setState({
    topUs: clampTopUs(topUs - dy * usPerPx, usPerPx, height, nowUs()),
    panX: Math.min(maxPanX(lanes, width), Math.max(0, panX - dx)),
    follows: dy === 0 && useSpaceTime.getState().follows,
  });
}

/**
 * Zooms by a factor; above 1, less time is visible. The time at `y` keeps its position, or the current time when the
 * diagram follows it.
 */
export function zoomBy(factor: number, y?: number): void {
  const { usPerPx, height } = useSpaceTime.getState();
  const viewport = currentViewport();
  const next = clampZoom(usPerPx / factor);
  const topUs = zoomedTopUs(viewport, y ?? HEADER_PX + (height - HEADER_PX) / 2, next);
  useSpaceTime.setState({ usPerPx: next, topUs: clampTopUs(topUs, next, height, nowUs()) });
  followPlayhead();
}

/** Scrolls to a time. */
export function scrollToTime(us: number): void {
  const { topUs, usPerPx, height } = useSpaceTime.getState();
  const span = (height - HEADER_PX) * usPerPx;
  if (us >= topUs + span * 0.04 && us <= topUs + span * 0.96) return;
  useSpaceTime.setState({ topUs: clampTopUs(us - span / 2, usPerPx, height, nowUs()), follows: false });
}

/** Scrolls so that all given times, such as those of a causal chain, are visible. Zooms out if necessary. */
export function scrollToTimes(times: readonly number[]): void {
  const { topUs, usPerPx, height } = useSpaceTime.getState();
  if (times.length === 0 || height <= HEADER_PX) return;
  const next = fitTimes(times, { topUs, usPerPx, height });
  if (next) useSpaceTime.setState({ ...next, follows: false });
}

/** Selects an event and seeks to it, without scrolling the diagram. */
export function seekToEvent(target: LifelineEvent): void {
  useSpaceTime.setState({ chosen: target });
  void controller.seek(target.atUs, target.event);
}
