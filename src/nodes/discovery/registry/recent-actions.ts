/** What has happened to the answer of a registry, as an observer notes it for the picture. */
import type { RegistryContext } from './state';

export type RegistryAction = {
  does: 'writes' | 'fails' | 'waits' | 'overwrites' | 'refuses' | 'deletes' | 'repairs';
  plan: number;
};

const KEPT = 40;

export const actionsName = (id: string): string => `plans of ${id}`;

export function noteAction(ctx: RegistryContext, does: RegistryAction['does'], plan: number): void {
  const all = ctx.observer.notes<RegistryAction[]>(actionsName(ctx.id), () => []);
  if (all.push({ does, plan }) > KEPT) all.shift();
}
