/** The display of a coordinator and its group. */
import { counter, gauge, type MetricSpec, type Plain, withHarm } from '../../../kernel/index';
import type { NodeSummary, Picture } from '../../display/index';
import type { TopicPartitions } from '../view';
import type { CoordinatorContext, CoordinatorState } from './state';

export const metrics: Readonly<Record<string, MetricSpec>> = {
  lag: withHarm(gauge('records', 'records written but not yet committed by the group', 'less'), {
    to: 'users',
    one: 'record waits for a consumer’s commit',
    many: 'records wait for a consumer’s commit',
    isBacklog: true,
    isShared: true,
  }),
  members: gauge('members', 'consumers in the group', 'neither', 'disk'),
  rebalances: counter('rebalances', 'times partitions were reassigned', 'less'),
  rounds: counter('rounds', 'generations started'),
  stopped: counter('partitions', 'partitions that no consumer read during a rebalance', 'less'),
  sessionsEnded: counter('members', 'members removed because their session timed out', 'less'),
  commits: counter('offsets', 'offsets committed'),
  commitsRefused: counter('offsets', 'offsets rejected because the sender no longer owns the partition'),
  movedBack: counter('records', 'distance by which commits moved offsets back', 'less'),
  replays: counter('replays', 'times an operator reset the offsets of the group'),
};

export function summary(
  { durable, note }: CoordinatorState,
  params: CoordinatorContext['params'],
): NodeSummary {
  const { group } = durable;
  const members = group ? [...group.members, ...group.abandoned] : [];
  return {
    headline: { value: { metric: 'lag', stat: 'last' }, unit: 'lag', help: 'records not committed yet' },
    chip: group?.joining
      ? { text: 'rebalancing', tone: 'warn' }
      : { text: 'assigns partitions', tone: 'muted' },
    meters: [
      { label: 'members', text: String(members.length) },
      { label: params.assignor === 'roundRobin' ? 'round robin' : params.assignor, text: params.rebalance },
    ],
    note: note === '' ? undefined : note,
  };
}

export function inspect({ durable, ends }: CoordinatorState): Plain {
  const { group } = durable;
  if (group === null) return null;
  return {
    generation: group.generation,
    members: [...group.members, ...group.abandoned].map(({ memberId }) => memberId),
    partitions: group.owners.map((owner, place) => ({
      owner,
      committed: group.committed[place],
      behind: (ends[place] ?? 0) - Math.max(0, group.committed[place]),
    })),
  };
}

/** The owner of each partition, and the offsets that the group has committed. */
export const picture: Picture<TopicPartitions, Pick<CoordinatorState, 'durable'>> = {
  name: 'topic-partitions',
  draw({ durable: { group } }) {
    if (group === null) return null;
    const { generation, joining, owners, committed } = group;
    return { role: 'coordinator', generation, joining, owners: [...owners], committed: [...committed] };
  },
};
