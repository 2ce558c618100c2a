/** Gives a session an edited input log, keeping the checkpoints and marks that the edit does not invalidate. */
import { firstDifferenceUs, sameInput } from '../history/difference';
import type { InputLog } from '../shared/log';
import { marksBefore } from '../history/marks';
import { rejectionsBefore } from '../history/rejections';
import type { Session } from '../session';
import type { BranchCache } from '../history/branch-cache';

/**
 * If the edit affects events that have already happened, the session rewinds to before the first difference.
 * @returns the previous time of the playhead, so that the caller can run on to it
 * @throws Error when the log has no current branch
 */
export function applyEditedLog(session: Session, log: InputLog): number {
  const next = keepBranchHeads(session.log, log);
  return session.replaceLog({
    log: next,
    changed: changedInputs(session.log, next),
    known: (known) => inheritCaches(session.log, next, known),
  });
}

/**
 * For each branch of the edited log, the part of its cache that is still valid. A new branch inherits from the old
 * branch that agrees with it for longest.
 */
function inheritCaches(
  before: InputLog,
  after: InputLog,
  caches: ReadonlyMap<string, BranchCache>,
): Map<string, BranchCache> {
  const inherited = new Map<string, BranchCache>();
  for (const { id, inputs } of after.branches) {
    const sameBranch = before.branches.filter((branch) => branch.id === id);
    const [best] = (sameBranch.length > 0 ? sameBranch : before.branches)
      .map((branch) => ({ id: branch.id, us: firstDifferenceUs(branch.inputs, inputs) }))
      .sort((a, b) => (a.us === b.us ? 0 : b.us - a.us));
    const { list, marks, rejections } = caches.get(best.id) as BranchCache;
    inherited.set(id, {
      list: list.filter(({ events, nowUs }) => events === 0 || nowUs < best.us),
      marks: marksBefore(marks, best.us),
      rejections: rejectionsBefore(rejections, best.us),
    });
  }
  return inherited;
}

/** Ids of the inputs that the edit has removed or changed. */
function changedInputs(before: InputLog, after: InputLog): string[] {
  const editedInputs = after.branches.flatMap(({ inputs }) => inputs);
  return before.branches
    .flatMap(({ inputs }) => inputs)
    .filter((input) => !editedInputs.some((one) => sameInput(one, input)))
    .map(({ id }) => id);
}

/** The edited log, with each branch's head at least as late as it was before. */
function keepBranchHeads(before: InputLog, after: InputLog): InputLog {
  const heads = new Map(before.branches.map(({ id, headUs }) => [id, headUs]));
  const branches = after.branches.map((branch) => ({
    ...branch,
    headUs: Math.max(branch.headUs, heads.get(branch.id) ?? 0),
  }));
  return { ...after, branches };
}
