/** The store of the sequence diagram (zoom, scroll position, filters, selection, loaded trace) and its operations. */
import { create } from 'zustand';
import type { SpaceTimeData } from '../../../protocol/space-time';
import type { Mark } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { isNodePresent } from '../../state/run/nodes';
import { NONE, useLab, type LabState } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { readInk } from './colours';
import {
  clampTopUs,
  clampZoom,
  followed,
  HEAD_PX,
  lanesOf,
  spanned,
  widestPan,
  zoomedTopUs,
  type Lens,
} from './geometry';
import type { Picture } from './picture';
import { lifeOf, longestFlightUs, modesOf, type LifeSpan, type StateSpan, type Stop } from './rows';

interface Stage {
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
  collapsed: boolean;
  hover: Stop | null;
  chosen: Stop | null;
  data: SpaceTimeData | null;
  longestUs: number;
  /** The worker is computing an older part of the trace again, because it was no longer stored. */
  rebuilding: boolean;
}

export const useStage = create<Stage>(() => ({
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
const WAYS_IN_SIGHT = 12;
const FIRST_HEIGHT_PX = 500;

/** Resets the view for a new lab. The initial zoom is chosen so that the lines of messages are visibly slanted. */
export function startStage({ labId, lab }: LabState): void {
  if (useStage.getState().labId === labId) return;
  const longestMs = Math.max(1, ...(lab?.scenario.links ?? []).map(({ latencyMs = 0 }) => latencyMs));
  useStage.setState({
    labId,
    usPerPx: clampZoom((longestMs * 1_000 * WAYS_IN_SIGHT) / FIRST_HEIGHT_PX),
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

let told: {
  marks: readonly Mark[];
  opened: LabState['opened'];
  lives: LifeSpan[][];
  modes: StateSpan[][];
  named: Set<string>;
} = {
  marks: NONE,
  opened: null,
  lives: [],
  modes: [],
  named: new Set(),
};

/** When each node was down, paused or outside its initial state. Cached until the marks or the run change. */
function livesNow({ marks, opened }: LabState): typeof told {
  if (told.marks === marks && told.opened === opened) return told;
  const life = marks.filter(({ kind }) => kind === 'life');
  const lives = (opened?.nodes ?? []).map(({ id, present }) => lifeOf(life, id, present));
  const modes = (opened?.nodes ?? []).map(({ id }) => modesOf(marks, id));
  told = { marks, opened, lives, modes, named: new Set(life.map(({ node }) => node)) };
  return told;
}

/** The nodes with a lifeline: all that are or were present and are not hidden. */
export function shownNodes(state: LabState): number[] {
  const { named } = livesNow(state);
  const { nodes } = useStage.getState();
  return (state.opened?.nodes ?? []).flatMap(({ id }, i) =>
    !nodes.has(i) && (isNodePresent(state, id) || named.has(id)) ? [i] : [],
  );
}

/** The current viewport. */
export function lensNow(): Lens {
  const state = useLab.getState();
  const { width, height, usPerPx, topUs, panX } = useStage.getState();
  const lanes = lanesOf(state.opened?.nodes.length ?? 0, shownNodes(state), width, panX);
  return { topUs, usPerPx, width, height, ...lanes };
}

let ink: Picture['palette'] | null = null;

/** Clears the cached colours. Call it when the theme changes. */
export function forgetInk(): void {
  ink = null;
}

/** The current content of the diagram. */
export function pictureNow(): Picture {
  const state = useLab.getState();
  const { data, longestUs, types, nodes, collapsed, hover, chosen } = useStage.getState();
  const all = state.opened?.nodes ?? NONE;
  const { selection } = state;
  ink ??= readInk();
  return {
    data,
    longestUs,
    nowUs: nowUs(),
    nodes: all,
    lives: livesNow(state).lives,
    modes: livesNow(state).modes,
    clips: state.clips,
    filter: { types, nodes, collapsed },
    lit: useWhy.getState().lit,
    focus: selection?.kind === 'node' ? all.findIndex(({ id }) => id === selection.id) : -1,
    hover,
    chosen,
    palette: ink,
  };
}

/** Stores trace data that the worker has returned. */
export function takeData(data: SpaceTimeData | null): void {
  useStage.setState({ data, longestUs: data ? longestFlightUs(data) : 0 });
}

/**
 * Updates the position when time has passed or the size has changed. If the diagram follows the current time, this
 * time stays visible.
 */
export function keepInSight(): void {
  const { follows, topUs, usPerPx, height } = useStage.getState();
  if (!follows || height <= HEAD_PX) return;
  const next = followed(topUs, nowUs(), usPerPx, height);
  if (next !== topUs) useStage.setState({ topUs: next });
}

/** Moves the diagram by a number of pixels. Afterwards it no longer follows the current time. */
export function panBy(dx: number, dy: number): void {
  const { topUs, usPerPx, height, width, panX } = useStage.getState();
  const lanes = shownNodes(useLab.getState()).length;
  useStage.setState({
    topUs: clampTopUs(topUs - dy * usPerPx, usPerPx, height, nowUs()),
    panX: Math.min(widestPan(lanes, width), Math.max(0, panX - dx)),
    follows: dy === 0 && useStage.getState().follows,
  });
}

/**
 * Zooms by a factor; above 1, less time is visible. The time at `y` keeps its position, or the current time when the
 * diagram follows it.
 */
export function zoomBy(factor: number, y?: number): void {
  const { usPerPx, height } = useStage.getState();
  const lens = lensNow();
  const next = clampZoom(usPerPx / factor);
  const topUs = zoomedTopUs(lens, y ?? HEAD_PX + (height - HEAD_PX) / 2, next);
  useStage.setState({ usPerPx: next, topUs: clampTopUs(topUs, next, height, nowUs()) });
  keepInSight();
}

/** Scrolls to a time. */
export function show(us: number): void {
  const { topUs, usPerPx, height } = useStage.getState();
  const span = (height - HEAD_PX) * usPerPx;
  if (us >= topUs + span * 0.04 && us <= topUs + span * 0.96) return;
  useStage.setState({ topUs: clampTopUs(us - span / 2, usPerPx, height, nowUs()), follows: false });
}

/** Scrolls so that all given times, such as those of a causal chain, are visible. Zooms out if necessary. */
export function showSpan(times: readonly number[]): void {
  const { topUs, usPerPx, height } = useStage.getState();
  if (times.length === 0 || height <= HEAD_PX) return;
  const next = spanned(times, { topUs, usPerPx, height });
  if (next) useStage.setState({ ...next, follows: false });
}

/** Selects an event and seeks to it, without scrolling the diagram. */
export function goTo(stop: Stop): void {
  useStage.setState({ chosen: stop });
  void controller.seek(stop.atUs, stop.event);
}
