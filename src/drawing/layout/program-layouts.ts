/** The layouts that only scenarios with user code need. They are loaded before such a run opens. */
import type * as Layouts from './for-programs';

export const programLayouts: Partial<typeof Layouts> = {};

export async function loadProgramLayouts(): Promise<void> {
  Object.assign(programLayouts, await import('./for-programs'));
}
