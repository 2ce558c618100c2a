/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { FanOutState } from './fan-out/state';
import type { LeafState } from './leaf/state';

export const FAN_OUT = kindName<FanOutState>('fan-out');
export const LEAF = kindName<LeafState>('leaf');
