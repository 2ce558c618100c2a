/** Waits for the moment at which a prepared fault begins, and finds the nodes that its roles name. */
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import type { SimNode } from '../../kernel/world';
import { displayOf } from '../../nodes/display/index';
import { GAUGE_WAIT_SEC, type Trouble } from '../../scenario/lab/lesson';
import type { Session } from '../session';
import { EditProblem } from '../shared/log';
import { SAMPLE_INTERVAL_US, sumOfGauges } from './figure';

export interface AdvancingRun extends Pick<Session, 'model' | 'sim' | 'playheadUs'> {
  advance(untilUs: number): void;
}

const LEADER_TIMEOUT_US = 10 * US_PER_S;

export function waitForLeader(session: AdvancingRun): void {
  const deadlineUs = session.playheadUs + LEADER_TIMEOUT_US;
  while (!leaderOf(session) && session.playheadUs < deadlineUs)
    session.advance(session.playheadUs + SAMPLE_INTERVAL_US);
}

function leaderOf({ sim }: AdvancingRun): SimNode | undefined {
  return sim.world.nodes.find(
    (node) => node.up && node.mode === displayOf(sim.kindOf(node)).narration?.leads?.mode,
  );
}

export function waitForGauge(
  session: AdvancingRun,
  { gauge, above, rises, withinSec = GAUGE_WAIT_SEC }: NonNullable<Trouble['when']>,
): void {
  const deadlineUs = session.playheadUs + withinSec * US_PER_S;
  let previous = Infinity;
  while (session.playheadUs < deadlineUs) {
    const value = sumOfGauges(session, gauge);
    if (value > above && (!rises || value > previous)) return;
    previous = value;
    session.advance(session.playheadUs + US_PER_MS);
  }
}

/**
 * Replaces `$leader` with the leader's id, and `$1`, `$2`, … with the other running members of its group.
 * @throws EditProblem when the input names a role and there is no leader
 */
export function resolveRoles(session: AdvancingRun, text: string): string {
  const { model, sim } = session;
  if (!text.includes('$')) return text;
  const running = sim.world.nodes.filter(({ up }) => up);
  const leader = leaderOf(session);
  if (!leader) throw new EditProblem('There is no leader at the press.');
  const { group } = model.nodes[leader.index];
  const others = running.filter((node) => node !== leader && model.nodes[node.index].group === group);
  return text.replaceAll('$leader', leader.id).replace(/\$(\d)/g, (_, n: string) => others[Number(n) - 1].id);
}
