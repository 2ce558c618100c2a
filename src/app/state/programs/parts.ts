export { alarmOf, forgetHung, noteHung } from './hung';
export { fittingWorkers } from './pool-limit';
export { Watchdog } from './watchdog';
