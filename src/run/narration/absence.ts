/** Asks node kinds for their own sentences about the system, while one of its nodes is unavailable or recovering. */
import type { SimNode } from '../../kernel/world';
import { makesUnavailable, type NarrationContext } from './context';
import { withLinks } from './parts';
import type { NarrationPart } from './narration';

export function describeAbsence(
  context: NarrationContext,
  hook: 'whileGone' | 'whenBack',
): NarrationPart[] | null {
  const { target: victim, action } = context;
  // The kinds' sentences assume that no other fault is active.
  if (!victim || !context.isTargetUnavailable || action.alsoOpen.length > 0) return null;
  return askKind(context, victim, victim, hook);
}

/** What a restarted or reconnected node still waits for, in the words of the first running node that has any. */
export function describeRecovery(context: NarrationContext): NarrationPart[] | null {
  const { world, session, action, atUs, nowUs } = context;
  if (action.alsoOpen.length > 0) return null;
  const running = world.nodes.filter(({ up }) => up);
  const faults = session.branch.inputs.filter(
    (one) => !one.muted && one.atUs >= atUs && one.atUs <= nowUs && makesUnavailable(one),
  );
  for (const gone of running.filter(({ id }) => faults.some(({ target }) => target === id))) {
    for (const speaker of running) {
      const words = askKind(context, gone, speaker, 'untilBack');
      if (words) return words;
    }
  }
  return null;
}

function askKind(
  context: NarrationContext,
  gone: SimNode,
  speaker: SimNode,
  hook: 'whileGone' | 'whenBack' | 'untilBack',
): NarrationPart[] | null {
  const { world, atUs } = context;
  const says = context.kindOf(speaker).narration?.[hook]?.({
    gone,
    nodes: world.nodes.filter(({ present }) => present),
    count: ({ id }, metric) => Math.round(context.count(`${id}.${metric}`, atUs)),
  });
  return says ? withLinks(says) : null;
}
