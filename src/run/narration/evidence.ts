/** Applies the definition of a recovery to the run at its playhead, and names the evidence that is missing. */
import { meanOver } from '../../kernel/readings';
import { endedCohorts } from '../../kernel/request-cohorts';
import { valueAt } from '../../kernel/sparse';
import { runningCount } from '../../nodes/serving/phrases';
import { storedWindows } from '../metrics/signals';
import { backlogsOf, hasDrained } from '../recovery/backlogs';
import { laggingReplicas } from '../recovery/replicas';
import {
  AFTER_REPAIR,
  DURING_FAULT,
  judgeRequests,
  requestTypesOf,
  toleratedShare,
  type RequestVerdict,
  type Series,
} from '../recovery/requests';
import type { NarrationContext } from './context';
import type { NarrationPart } from './narration';
import { still } from './onset';
import { node, say, parseAbridged } from '../shared/narration-parts';

/** The narration tells each error, so beside a baseline without errors it tolerates next to none. */
const TOLERATED_SHARE = 1e-9;

export interface ClassVerdict extends RequestVerdict {
  group: string;
  type: string;
}

/**
 * The verdict on each class of requests of some clients.
 * @param fromUs when the first request was sent that the faults can have hit
 */
export function judgeClasses(
  context: NarrationContext,
  clients: readonly number[],
  fromUs: number,
): ClassVerdict[] {
  const { world, session, action, baseline } = context;
  const standard = action.healedUs !== null && action.alsoOpen.length === 0 ? AFTER_REPAIR : DURING_FAULT;
  const running = clients.filter((i) => world.nodes[i].up && world.nodes[i].pauses === 0);
  const groupOf = (index: number): string => session.model.nodes[index].group;
  return [...new Set(running.map(groupOf))].flatMap((group) => {
    const members = running.filter((index) => groupOf(index) === group);
    return [...new Set(members.flatMap((index) => requestTypesOf(world.nodes[index])))].map((type) => {
      const between = (startUs: number, endUs: number): Series => {
        const { ended, failed } = endedCohorts(world.metrics, [startUs, endUs], members, type === 'write');
        return { sent: ended, harmed: failed };
      };
      const tolerated = toleratedShare(between(baseline.fromUs, fromUs), TOLERATED_SHARE);
      return { group, type, ...judgeRequests(between(fromUs, Infinity), tolerated, standard) };
    });
  });
}

export const isProven = ({ state }: ClassVerdict): boolean => state === 'recovered' || state === 'unaffected';

/** `reads succeed, but no write has succeeded since`; null unless the last request of some class has failed. */
export function describeFailedClass(
  context: NarrationContext,
  classes: readonly ClassVerdict[],
): NarrationPart[] | null {
  const failed = classes.find(({ state, since }) => state === 'failing' && since === 0);
  if (!failed) return null;
  const isAlone = classes.every(({ group }) => group === failed.group);
  const from = isAlone ? [] : context.ifDrawn(say` from ${node(failed.group)}`);
  const other = classes.find((one) => isAlone && isProven(one) && one.since > 0);
  return (
    from && say`${other ? `${other.type}s succeed, but ` : ''}no ${failed.type}${from} has succeeded since`
  );
}

/** A backlog that has not been back at its usual length since the healing; null when there is none. */
export function describeBacklog(context: NarrationContext): NarrationPart[] | null {
  const { session, world, baseline, nowUs, sinceUs } = context;
  const before = storedWindows(session, baseline.fromUs).filter(({ toUs }) => toUs <= baseline.toUs);
  // A restarted node begins with an empty queue, which proves nothing.
  const lately = storedWindows(session, nowUs - sinceUs / 2);
  for (const one of context.nodes) {
    for (const backlog of backlogsOf(context.kindOf(one))) {
      const index = session.model.catalog.places.get(`${one.id}.${backlog.metric}`)?.index ?? -1;
      const usual = before.map((window) => Math.ceil(meanOver([window], index) || 0));
      const lengths = lately.map(({ ends }) => valueAt(ends, index) || 0);
      if (hasDrained(lengths, usual)) continue;
      const length = Math.round(world.metrics.gauges[index]);
      const count = parseAbridged(runningCount(length, still(backlog.one), still(backlog.many)));
      return context.ifDrawn(say`${count} at ${node(one.id)}`) ?? say`a backlog remains`;
    }
  }
  return null;
}

/** `s1 still lacks 116 log entries`; null when all replicas have caught up. */
export function describeLaggingReplica(context: NarrationContext): NarrationPart[] | null {
  const replica = laggingReplicas(context.session.sim).find(({ id }) => context.visibility.isRelated(id));
  if (!replica) return null;
  const lags = { text: `still lacks ${replica.lacks}`, brief: 'has not caught up yet' };
  return context.ifDrawn(say`${node(replica.id)} ${lags}`) ?? say`a replica ${lags}`;
}
