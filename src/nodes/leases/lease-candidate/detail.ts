/** The detail view of a candidate: when it believes that it leads, and since when its renewals get no answer. */
import { stateOf, US_PER_MS } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Watched } from '../../display/details/contract';
import type { Lease, LeaseNote } from '../../display/details/lease';
import { NO_NUMBER } from '../../display/details/log';
import { sentOf } from '../../display/details/sent';
import { grouped, lasting } from '../../wording/phrases';
import { LEASE_CANDIDATE } from '../kinds';
import { beliefsOf, forEach, leaseOf } from '../timeline';
import type { CandidateState } from './state';
import type { CandidateContext } from './index';

type Candidate = Watched<CandidateContext['params']>;

const STALE = ['“I am still the leader”', '“Still leader”', '“Leader”'];

/** The time since its first renewal that has got no grant, once that is overdue. */
function silenceOf(seen: Candidate): LeaseNote | undefined {
  const { node, params, nowUs } = seen;
  const own = sentOf(seen).filter(
    ({ message: { from, type } }) => from === node.id && (type === 'renew' || type === 'acquire'),
  );
  const since = own.slice(
    own.findLastIndex(({ reply }) => reply?.message.status === 'completed' && !reply.fate) + 1,
  );
  const fromUs = since.find(({ message }) => message.type === 'renew')?.message.sentAtUs ?? Infinity;
  if (fromUs + params.lockTimeoutMs * US_PER_MS > nowUs) return undefined;
  const says = ['it cannot renew its lease', 'cannot renew'];
  return { fromUs, untilUs: nowUs, says, is: 'fault' };
}

function lease(seen: Candidate): Lease {
  const believed = stateOf(seen.node, LEASE_CANDIDATE)?.leasing.lease ?? null;
  const holds = seen.params.ignoresClock
    ? ['“Leader”, with no expiry', '“Leader”']
    : ['“Leader until here”', '“Leader”'];
  return leaseOf(seen, {
    ...beliefsOf(seen, believed, { holds, stale: STALE, past: ['“I am the leader”', '“Leader”'] }),
    ...(believed && { note: silenceOf(seen) }),
    ...(believed?.mode === 'asking' && { idle: 'not the leader' }),
  });
}

/** The last time in which no candidate of the card believed that it leads. */
function vacancyOf({ nowUs, secondUs, count }: Candidate, rows: readonly Lease[]): Lease['vacancy'] {
  const spans = rows.flatMap((row) => row.spans);
  const isLed = (us: number): boolean => spans.some(({ fromUs, untilUs }) => fromUs <= us && us < untilUs);
  const ends = spans.map(({ untilUs }) => untilUs).filter((us) => us < nowUs && !isLed(us));
  if (ends.length === 0) return undefined;
  const fromUs = Math.max(...ends);
  const untilUs = Math.min(nowUs, ...spans.map((one) => one.fromUs).filter((us) => us > fromUs));
  const ms = count('leaderlessMs', nowUs - fromUs + secondUs);
  // The narration and the chart count milliseconds. A narrow band rounds to seconds, and keeps its meaning longest.
  const time = `${grouped(Math.round(ms))} ms`;
  const rounded = lasting(ms * US_PER_MS);
  return {
    fromUs,
    untilUs,
    says: [`${time} without a leader`, `${time}: no leader`, `no leader: ${rounded}`, 'no leader', rounded],
  };
}

function leases(seen: Candidate): Lease {
  const all = forEach(seen, lease);
  return all.others ? { ...all, vacancy: vacancyOf(seen, [all, ...all.others]) } : all;
}

/** The renewals that have long had no answer. */
function arrows(seen: Candidate): Arrow[] {
  // Each member is asked too, beside the card of all.
  if (seen.members.length < 2) return [];
  const silent = seen.members.filter(
    (node) => stateOf(node, LEASE_CANDIDATE) && silenceOf({ ...seen, node }),
  );
  const names = silent.map(({ id }) => id).join(', ');
  // Several arrows would lie on top of each other, so one names all.
  return silent.slice(0, 1).flatMap((node): Arrow[] => {
    const text = `${names}: lease request|${names}`;
    return [
      {
        from: node.id,
        to: seen.params.locks,
        text,
        look: 'asks',
        fate: 'lost',
        note: 'no response',
        across: 0.08,
      },
    ];
  });
}

export const detail = defineDetail<CandidateState, Candidate['params']>({
  kind: LEASE_CANDIDATE,
  head: ({ params, members }) => ({
    setting: `what ${members.length > 1 ? 'each' : 'it'} believes`,
    said: NO_NUMBER,
    strip: params.ignoresClock
      ? { is: 'off', says: ['No expiry check: a leader never steps down by itself', 'No expiry check'] }
      : { is: 'on', says: ['Expiry check: a leader steps down before its lease expires', 'Expiry check'] },
  }),
  lasting: { lease: leases },
  arrows,
});
