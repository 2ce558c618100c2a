/**
 * The features that a compiled machine may use. Any other feature is refused with a sentence, so no feature is silently
 * ignored.
 */
import type { AnyStateMachine } from 'xstate';

/** A state as it is declared in the machine. */
export type Mode = NonNullable<AnyStateMachine['config']['states']>[string];

const MACHINE_MAY_HAVE = ['id', 'initial', 'states', 'description', 'meta', 'version', 'schemas'];
const STATE_MAY_HAVE = ['on', 'type', 'meta', 'description'];
const EDGE_MAY_HAVE = ['guard', 'target'];

function fail({ config }: AnyStateMachine, what: string): never {
  throw new Error(`The machine ${String(config.id)} cannot be compiled: ${what}.`);
}

/** @throws Error when a part of the machine has a field that is not supported */
function requireOnly(machine: AnyStateMachine, where: string, part: object, fields: readonly string[]): void {
  for (const [field, value] of Object.entries(part)) {
    if (value !== undefined && !fields.includes(field)) {
      fail(machine, `${where} has ${field}; only ${fields.join(', ')} are supported`);
    }
  }
}

/** The states of a machine with their names, in the order of their declaration. */
export function modesOf({ config }: AnyStateMachine): [string, Mode][] {
  return Object.entries(config.states ?? {});
}

/** Checks that a machine has only states. @throws Error otherwise */
export function requireFlat(machine: AnyStateMachine): void {
  requireOnly(machine, 'it', machine.config, MACHINE_MAY_HAVE);
  if (typeof machine.config.initial !== 'string') fail(machine, 'it has no initial state');
}

/** Checks that a state has only edges and texts. @throws Error otherwise */
export function requireBare(machine: AnyStateMachine, name: string, mode: Mode): void {
  const { type = 'atomic', on, description } = mode;
  requireOnly(machine, `the state ${name}`, mode, STATE_MAY_HAVE);
  if (type !== 'atomic' && type !== 'final') fail(machine, `the state ${name} is of type ${type}`);
  if (type === 'final' && on !== undefined) {
    fail(machine, `the state ${name} is final and yet has transitions; XState would never follow them`);
  }
  const title: unknown = (mode.meta as { title?: unknown } | undefined)?.title;
  if (typeof title !== 'string' || title === '') fail(machine, `the state ${name} needs a meta.title`);
  if (description === undefined || description === '') fail(machine, `the state ${name} needs a description`);
}

/**
 * The guard (empty for none) and the target of an edge. An edge is declared as a target alone, or as a target with a
 * guard. `where` names its place. @throws Error when the edge has more
 */
export function readEdge(
  machine: AnyStateMachine,
  where: string,
  written: string | { guard?: unknown; target?: unknown } | undefined,
): { guard: string; to: string } {
  if (where.includes('*')) fail(machine, `${where} is a wildcard; name each event`);
  const edge = typeof written === 'object' ? written : { target: written };
  requireOnly(machine, where, edge, EDGE_MAY_HAVE);
  const { target } = edge;
  if (typeof target !== 'string') {
    fail(machine, `${where} must lead to exactly one state; write the state itself to stay in it`);
  }
  if (!modesOf(machine).some(([name]) => name === target)) {
    fail(machine, `${where} leads to ${target}, which is not a state`);
  }
  return { guard: guardName(machine, where, edge.guard), to: target };
}

function guardName(machine: AnyStateMachine, where: string, guard: unknown): string {
  if (guard === undefined) return '';
  if (typeof guard !== 'string') {
    fail(machine, `${where} has a guard without a name; name it in setup({ guards }) and give no params`);
  }
  const guards = machine.implementations.guards as Readonly<Record<string, unknown>>;
  const implementation = guards[guard];
  if (typeof implementation !== 'function')
    fail(machine, `${where} uses ${guard}, which setup does not have`);
  if ('check' in implementation) {
    fail(machine, `${where} uses ${guard}, which is made with and, or, not or stateIn; write a function`);
  }
  return guard;
}
