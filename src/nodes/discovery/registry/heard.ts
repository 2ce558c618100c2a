/** The last heartbeats that a registry got, as an observer notes them. Under load the recent trace is too short. */
import type { Context, SeenWorld } from '../../../kernel/index';

type Heard = Map<string, number[]>;

/** For each instance. They fill its lane at intervals from 100 ms. */
const KEPT = 120;

const nameOf = (registry: string): string => `heartbeats at ${registry}`;

export function noteHeard(ctx: Pick<Context, 'id' | 'nowUs' | 'observer'>, instance: string): void {
  const all = ctx.observer.notes<Heard>(nameOf(ctx.id), () => new Map());
  all.set(instance, [...(all.get(instance) ?? []).slice(1 - KEPT), ctx.nowUs]);
}

/** The times of arrival, oldest first. */
export function heardAt({ notes }: SeenWorld, registry: string, instance: string): readonly number[] {
  return (notes.get(nameOf(registry)) as Heard | undefined)?.get(instance) ?? [];
}
