import { transition, type AnyStateMachine } from 'xstate';
import { nextState, type CompiledMachine, type MachineEvent } from '../index';

/** Each state and event for which the compiled table and XState go to different states. */
export function differences<Mode extends string, Event extends MachineEvent>(
  machine: AnyStateMachine,
  compiled: CompiledMachine<Mode, Event>,
  events: readonly Event[],
): string[] {
  return [...compiled.stays.keys()].flatMap((mode) =>
    events.flatMap((event) => {
      const [{ value }] = transition(machine, machine.resolveState({ value: mode, context: {} }), event) as [
        { value: unknown },
        unknown,
      ];
      return value === nextState(compiled, mode, event).to ? [] : [`${mode} ${JSON.stringify(event)}`];
    }),
  );
}

/** An event of each type for each way in which these facts can be true and false. */
export function withFacts<Event extends MachineEvent>(
  types: readonly string[],
  facts: readonly string[],
): Event[] {
  let events: MachineEvent[] = [...new Set(types)].map((type) => ({ type }));
  for (const fact of facts)
    events = events.flatMap((event) => [true, false].map((is) => ({ ...event, [fact]: is })));
  return events as Event[];
}
