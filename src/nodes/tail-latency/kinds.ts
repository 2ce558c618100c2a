/** The names of node kinds, with the types of their state: for those who look at nodes from outside. */
import { kindName } from '../../kernel/index';
import type { FanOutState } from './fan-out/state';
import type { LeafState } from './leaf/state';

export const FAN_OUT = kindName<FanOutState>('fan-out');
export const LEAF = kindName<LeafState>('leaf');
