/** The circuit breaker. Rules [CB1] … in `SPEC.md`. */
export {
  admitCall,
  changeSettings,
  countResult,
  createBreaker,
  disable,
  endMode,
  forceOpen,
  forgetCall,
  modeTimeLeftUs,
  reset,
} from './breaker';
export type { Admission, Breaker, Counted } from './breaker';
export { breakerChart } from './machine';
export type { BreakerStateName } from './machine';
export { playground as PLAYGROUND_BREAKER, PRESETS as BREAKER_PRESETS } from './presets';
export type { BreakerSettings } from './settings';
export { nextTripTally, tripTallyOf } from './tally';
export type { TripTally } from './tally';
export { failuresInARow, viewBreaker } from './view';
export type { BreakerView, WindowSlot } from './view';
