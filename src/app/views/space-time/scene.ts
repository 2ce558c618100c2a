/** The input of the functions that draw the sequence diagram. */
import type { Clip } from '../../../protocol/messages';
import type { SpaceTimeData } from '../../../protocol/space-time';
import type { ChainHighlights } from '../../../drawing/diagram/highlights';
import type { SpaceTimePalette } from './colours';
import type { Filter, DowntimeSpan, StateSpan, LifelineEvent } from './rows';

/** Everything that is drawn, independent of the viewport. */
export interface SpaceTimeScene {
  data: SpaceTimeData | null;
  /** The longest time that a message in `data` was in flight. */
  longestUs: number;
  nowUs: number;
  nodes: readonly { id: string }[];
  /** The times at which each node was down or paused, by the index of the node. */
  downtimes: readonly (readonly DowntimeSpan[])[];
  stateSpans: readonly (readonly StateSpan[])[];
  /** The faults and other inputs of the run, with their durations. */
  clips: readonly Clip[];
  filter: Filter;
  /** The causal chain that *Why?* highlights; null for none. */
  lit: ChainHighlights | null;
  /** The index of the selected node, or −1. */
  focus: number;
  hover: LifelineEvent | null;
  /** The selected event. */
  chosen: LifelineEvent | null;
  palette: SpaceTimePalette;
}
