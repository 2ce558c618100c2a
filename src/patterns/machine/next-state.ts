import type { Change, CompiledMachine, MachineEvent, MachineStep } from './table';

/**
 * The step of a machine from a state on an event. It follows the first edge whose guard agrees, as in XState. The
 * function creates no new objects. @throws Error when the machine has no such state
 */
export function nextState<Mode extends string, Event extends MachineEvent>(
  machine: CompiledMachine<Mode, Event>,
  mode: Mode,
  event: Event,
): MachineStep<Mode> {
  const row = machine.rows.get(mode)?.get(event.type);
  if (row === undefined) return stay(machine, mode);
  const { guards, steps } = row;
  let edge = 0;
  while (edge < guards.length && !guards[edge](event)) edge++;
  return steps[edge];
}

function stay<Mode extends string>(machine: CompiledMachine<Mode, never>, mode: Mode): MachineStep<Mode> {
  const step = machine.stays.get(mode);
  if (step === undefined) throw new Error(`The machine ${machine.chart.id} has no state called ${mode}.`);
  return step;
}

/** A separate record of a step, which may be stored in a world and shown. */
export function changeOf(from: string, event: MachineEvent, step: MachineStep): Change {
  return {
    event: event.type,
    from,
    to: step.to,
    guard: step.guard,
    refused: step.refused.map(({ guard, to }) => ({ guard, to })),
  };
}
