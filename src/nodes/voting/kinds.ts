/** Names of the node kinds with the types of their state, for other code that reads the nodes. */
import { kindName } from '../../kernel/index';
import type { StoreState } from './tally-store/state';
import type { DisplayState } from './vote-display/state';
import type { IntakeState } from './vote-intake/state';
import type { TallyState } from './vote-tally/counting';

export const TALLY_STORE = kindName<StoreState>('tally-store');
export const VOTE_DISPLAY = kindName<DisplayState>('vote-display');
export const VOTE_INTAKE = kindName<IntakeState>('vote-intake');
export const VOTE_TALLY = kindName<TallyState>('vote-tally');
