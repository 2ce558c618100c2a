/** The code that the page needs only for scenarios with user code. `load.ts` loads it on demand. */
export { alarmOf, forgetHung, noteHung } from './hung';
export { fittingWorkers } from './pool-limit';
export { Watchdog } from './watchdog';
