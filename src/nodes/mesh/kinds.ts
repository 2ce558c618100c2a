/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { ControlState } from './control-plane/state';

export const CONTROL_PLANE = kindName<ControlState>('control-plane');
