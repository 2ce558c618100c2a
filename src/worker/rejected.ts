/** The error for rejected requests, and validation of request arguments. */
import type { HostedRun } from './hosted-run';

/** A request that cannot be fulfilled. The message is for the user, and the run continues. */
export class Rejected extends Error {
  override readonly name = 'Rejected';
}

export function requireNode({ session }: HostedRun, id: string) {
  const index = session.model.nodeIndex.get(id);
  if (index === undefined) throw new Rejected(`There is no node called ${id}.`);
  return session.sim.world.nodes[index];
}

/** Without a finite target the run would never stop. */
export function requireFinite(value: number): number {
  if (!Number.isFinite(value)) throw new Rejected(`There is no moment ${value}.`);
  return value;
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
