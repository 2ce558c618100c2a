/** The loss of a region as an observer sees it: when each step of the recovery ended, and the writes that it cost. */
import { diskOf, isCut, NO_EVENT, stateOf, US_PER_S } from '../../../../kernel/index';
import type { SeenNode, SeenWorld } from '../../../../kernel/index';
import { beyond } from '../../../../patterns/consistency/index';
import { lastIndex, meetingPoint } from '../../../../patterns/replication/index';
import { REGION } from '../../kinds';
import { failedChecks, isHealthy, isOffered, type NameServiceState } from '../../name-service/record';
import { usersAt } from '../../region-users/addresses';
import { asksWitness, hasPrimary } from '../../region/params';
import type { RegionLoss } from '../../view';

export type Watch = {
  region: string;
  /** Only a crash has a time that the observer knows. Any other loss begins with the first failed check. */
  hasCrashed: boolean;
  /** The time of the loss, and then the end of each step that is over. */
  timesUs: number[];
  nowUs: number;
  isBack: boolean;
  lostWrites: number;
  stuck: string | null;
};

/** Detection, promotion, the move of the users, and the start of servers. */
const STEPS = 4;

/** @returns the recovery that goes on or was the last; null when there is none */
export function watchRecovery(
  last: Watch | null,
  world: SeenWorld,
  record: Readonly<NameServiceState>,
): Watch | null {
  const { nodes, nowUs } = world;
  const failing = nodes.find(
    ({ id, up }) => record.regions.has(id) && isOffered(record, id) && (!up || failedChecks(record, id) > 0),
  );
  let recovery = last;
  // A region that is back before another was named needs no recovery.
  if (recovery && recovery.timesUs.length < 3 && !failing && isOffered(record, recovery.region))
    recovery = null;
  if (failing && (recovery === null || recovery.timesUs.length >= 3)) {
    const { id, up, sinceUs } = failing;
    recovery = {
      region: id,
      hasCrashed: !up,
      timesUs: [up ? nowUs : sinceUs],
      nowUs,
      isBack: false,
      lostWrites: 0,
      stuck: null,
    };
  }
  if (recovery === null) return null;
  const { region, timesUs } = recovery;
  const leader = nodes.find(({ id }) => id === record.durable.leader);
  const isReplaced = region !== leader?.id;
  const isOver = [
    !isHealthy(record, region) || (isReplaced && !failing),
    isReplaced,
    usersAt(nodes, region) === 0 || isOffered(record, region),
    leader && stateOf(leader, REGION)?.growing === NO_EVENT,
  ];
  const hadTakenOver = timesUs.length > 2;
  while (isOver[timesUs.length - 1] === true) timesUs.push(nowUs);
  recovery.nowUs = nowUs;
  const lost = nodes.find(({ id }) => id === region);
  if (!lost || !leader) return recovery;
  recovery.stuck = timesUs.length === 2 ? whyStuck(world, lost) : null;
  recovery.isBack ||=
    timesUs.length > 2 && lost.up && (recovery.hasCrashed || failedChecks(record, region) === 0);
  // An old primary may go on to acknowledge writes. Without a primary, they are counted once.
  if (hasPrimary(lost.params) || (!hadTakenOver && timesUs.length > 2))
    recovery.lostWrites = Math.max(recovery.lostWrites, writesOnlyIn(lost, leader));
  return recovery;
}

/** A promotion needs a standby, the name service, the witness, and the links between them. */
function whyStuck({ nodes, links }: SeenWorld, lost: SeenNode): string | null {
  const runs = ({ up, pauses }: SeenNode): boolean => up && pauses === 0;
  const standbys = nodes.filter((node) => node.kind === REGION && node !== lost && runs(node));
  if (standbys.length === 0) return 'no other region runs';
  const needed = [
    lost.params.names,
    hasPrimary(lost.params) && asksWitness(lost.params) && lost.params.witness,
  ];
  for (const node of nodes.filter(({ id }) => needed.includes(id))) {
    if (!runs(node)) return `${node.id} is ${node.up ? 'paused' : 'down'}`;
    const isApart = ({ index }: SeenNode): boolean =>
      links.some(
        (link) => [index, node.index].every((end) => link.from === end || link.to === end) && isCut(link),
      );
    if (standbys.every(isApart)) return `${node.id} is partitioned from ${standbys[0].id}`;
  }
  return null;
}

function writesOnlyIn(lost: SeenNode, leader: SeenNode): number {
  const [old, kept] = [diskOf(lost, REGION), diskOf(leader, REGION)];
  if (!old || !kept) return 0;
  if (!hasPrimary(lost.params)) return beyond(old.copy, lost.id, kept.copy.reach).length;
  if (old.term >= kept.term) return 0;
  return old.acknowledged - meetingPoint(kept.store, { last: lastIndex(old.store), terms: old.store.terms });
}

export function lossOf({ region, hasCrashed, isBack, timesUs, nowUs, lostWrites, stuck }: Watch): RegionLoss {
  return {
    region,
    hasCrashed,
    isBack,
    stepsSec: timesUs.slice(0, STEPS).map((us, step) => ((timesUs.at(step + 1) ?? nowUs) - us) / US_PER_S),
    isOver: timesUs.length > STEPS,
    stuck,
    lostWrites: timesUs.length > 2 ? lostWrites : null,
  };
}
