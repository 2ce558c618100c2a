/** Tells which requests had no excuse for failing: no fault and no slow message can have hit them. */
import { CLIENTS } from '../../messages';
import { itemsOf } from '../../own-clients/state';
import { RECOVERY_US } from '../../shared/rules';
import type { Op } from '../../workloads/operation';
import { isFault } from './fairness';
import type { Memo, Passage, Spell } from './memo';
import { separates, sidesOf } from './spells';

/** Even without a fault, one message in 64 takes this many times the median, and may outlast a short timeout. */
const SLOW_FACTOR = 6;

const travelUs = ({ message, atUs }: Passage): number => atUs - message.sentAtUs;

interface Traffic {
  /** The nodes send messages to each other, so a fault of one may hit the requests of all. */
  isCoupled: boolean;
  /** The clients, the stores and the bank. */
  others: readonly string[];
  slow: readonly Passage[];
}

function trafficOf({ passages }: Memo, ids: readonly string[]): Traffic {
  const all = itemsOf(passages);
  const arrived = all.filter(({ lost }) => !lost);
  const medianUs = Float64Array.from(arrived, travelUs).sort()[arrived.length >> 1];
  const receivers = new Set([CLIENTS, ...all.map(({ message }) => message.to)]);
  return {
    isCoupled: all.some(({ message }) => ids.includes(message.from) && ids.includes(message.to)),
    others: [...receivers].filter((id) => !ids.includes(id)),
    slow: arrived.filter((one) => travelUs(one) > SLOW_FACTOR * medianUs),
  };
}

/** The fault is certain to leave a node and its links to `others` alone. */
function misses(spell: Spell, node: string, ids: readonly string[], others: readonly string[]): boolean {
  if (spell.action === 'partition')
    return sidesOf(spell.target).flat().includes(node) && !others.some((id) => separates(spell, node, id));
  const ends = spell.target.split(/<?->/).map((id) => id.trim());
  return !ends.includes(node) && ends.some((id) => ids.includes(id));
}

/** A fault counts until the nodes have had their time to recover from it. */
export function sparedIn(memo: Memo, ids: readonly string[]): (op: Op) => boolean {
  const spells = memo.spells.filter(isFault);
  // A fault on a single message has no duration.
  const instantsUs = memo.faultsUs.filter(
    (us) => !spells.some(({ atUs, endedUs }) => atUs === us || endedUs === us),
  );
  let traffic: Traffic | undefined;
  return ({ node, askedUs, endedUs, end }) => {
    const { isCoupled, others, slow } = (traffic ??= trafficOf(memo, ids));
    // Any later fault may have prevented a late response.
    const [fromUs, untilUs] = [askedUs - RECOVERY_US, end === 'none' ? Infinity : endedUs];
    const isHit = (spell: Spell): boolean =>
      spell.atUs <= untilUs && spell.endedUs > fromUs && (isCoupled || !misses(spell, node, ids, others));
    const isDelayed = ({ message: { from, to, sentAtUs }, atUs }: Passage): boolean =>
      sentAtUs <= endedUs && atUs >= askedUs && (isCoupled || from === node || to === node);
    return (
      !spells.some(isHit) && !instantsUs.some((us) => us > fromUs && us <= untilUs) && !slow.some(isDelayed)
    );
  };
}
