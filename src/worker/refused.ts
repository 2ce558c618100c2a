/** The error for rejected requests, and validation of request arguments. */
import type { ShownRun } from './shown-run';

/** A request that cannot be fulfilled. The message is for the user, and the run continues. */
export class Refused extends Error {
  override readonly name = 'Refused';
}

export function nodeIn({ session }: ShownRun, id: string) {
  const index = session.model.nodeIndex.get(id);
  if (index === undefined) throw new Refused(`There is no node called ${id}.`);
  return session.sim.world.nodes[index];
}

/** Without a finite target the run would never stop. */
export function finite(value: number): number {
  if (!Number.isFinite(value)) throw new Refused(`There is no moment ${value}.`);
  return value;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
