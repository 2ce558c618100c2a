/** The words of a kind about its whole system, while one of its nodes is gone and when it is back. */
import type { SimNode } from '../../kernel/world';
import { takesAway, type Look } from './look';
import { withLinks } from './parts';
import type { NarrationPart } from './narration';

export function absenceWords(look: Look, when: 'whileGone' | 'whenBack'): NarrationPart[] | null {
  const { victim, action } = look;
  // The words assume that everything else works.
  if (!victim || !look.isVictimGone || action.alsoOpen.length > 0) return null;
  return wordsOf(look, victim, victim, when);
}

/** What a node that is back still waits for, as any node of its system says it. */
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
