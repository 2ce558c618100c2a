import { defineInvariant, US_PER_MS } from '../../../kernel/index';
import { listChangeIn } from './support/changes';

interface Memo {
  /** The open suspicions, each with the period at its start: a knob or a drifting clock may change it meanwhile. */
  open: Map<string, { sinceUs: number; periodMs: number }>;
}

export const invariant = defineInvariant<Memo>({
  id: 'time-to-refute',
  title: 'A running member gets time to refute',
  explain:
    'Whoever declares a running member dead has suspected it for at least one probe interval before, by its own clock.',
  on: ['mode'],
  init: () => ({ open: new Map() }),
  observe: (memo, entry, world) => {
    const changed = listChangeIn(entry, world);
    if (!changed) return;
    const { observer, about, pair, change } = changed;
    const { params, clockRate } = world.nodes[entry.node];
    const now = { sinceUs: entry.atUs, periodMs: Number(params.periodMs) / clockRate };
    const { sinceUs, periodMs } = (change.from === 'suspected' ? memo.open.get(pair) : undefined) ?? now;
    if (change.to === 'suspected') memo.open.set(pair, now);
    else memo.open.delete(pair);
    if (change.to !== 'dead' || change.event === 'heardDead') return;
    const hadMs = (entry.atUs - sinceUs) / US_PER_MS;
    const runs = world.nodes.some(({ id, up }) => id === about && up);
    if (runs && hadMs < Math.min(periodMs, now.periodMs))
      memo.broken ||= `${observer} declared ${about} dead while it was running, and gave it ${hadMs === 0 ? 'no time' : `only ${hadMs.toFixed(0)} ms`} to refute.`;
  },
  holds: () => 'No running member was declared dead without time to refute.',
});
