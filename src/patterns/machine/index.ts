/**
 * State machines: compiles an XState definition to a transition table for the simulator, and to a chart for the
 * statechart view.
 */
export { compileMachine } from './compile';
export { changeOf, nextState } from './next-state';
export type { Change, CompiledMachine, MachineEvent, StateNameOf, MachineStep } from './table';
export { optionsOn } from './words';
