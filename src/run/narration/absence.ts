/** Asks node kinds for their own sentences about the system, while one of its nodes is unavailable or recovering. */
import type { SimNode } from '../../kernel/world';
import { takesAway, type Look } from './look';
import { withLinks } from './parts';
import type { NarrationPart } from './narration';

export function absenceWords(look: Look, when: 'whileGone' | 'whenBack'): NarrationPart[] | null {
  const { victim, action } = look;
  // The kinds' sentences assume that no other fault is active.
  if (!victim || !look.isVictimGone || action.alsoOpen.length > 0) return null;
  return wordsOf(look, victim, victim, when);
}

/** What a restarted or reconnected node still waits for, in the words of the first running node that has any. */
export function comingBack(look: Look): NarrationPart[] | null {
  const { world, session, action, atUs, nowUs } = look;
  if (action.alsoOpen.length > 0) return null;
  const running = world.nodes.filter(({ up }) => up);
  const faults = session.branch.inputs.filter(
    (one) => !one.muted && one.atUs >= atUs && one.atUs <= nowUs && takesAway(one),
  );
  for (const gone of running.filter(({ id }) => faults.some(({ target }) => target === id))) {
    for (const teller of running) {
      const words = wordsOf(look, gone, teller, 'untilBack');
      if (words) return words;
    }
  }
  return null;
}

function wordsOf(
  look: Look,
  gone: SimNode,
  teller: SimNode,
  when: 'whileGone' | 'whenBack' | 'untilBack',
): NarrationPart[] | null {
  const { world, atUs } = look;
  const says = look.kindOf(teller).narration?.[when]?.({
    gone,
    nodes: world.nodes.filter(({ present }) => present),
    count: ({ id }, metric) => Math.round(look.count(`${id}.${metric}`, atUs)),
  });
  return says ? withLinks(says) : null;
}
