/** Machines of patterns with modes: compiled from XState for the engine, and as a chart for the statechart view. */
export { compileMachine } from './compile';
export { changeOf, nextState } from './next-state';
export type { Change, CompiledMachine, MachineEvent, StateNameOf, MachineStep } from './table';
export { optionsOn } from './words';
