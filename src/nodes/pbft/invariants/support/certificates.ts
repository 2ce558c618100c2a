/** The signatures of a cluster under its newest numbers, as only an observer can count them. */
import { liarsOf, quorumOf, type Phase, type Proposal } from '../../../../patterns/pbft/index';
import type { ReplicaState } from '../../pbft-replica/state';

/** One request under one number, in the highest view that has proposed it there. */
export type Certificate = { proposal: Proposal; isRepeated: boolean; phases: Map<string, Phase> };

export type Certificates = {
  members: string[];
  quorum: number;
  liars: number;
  /** The replicas that send nothing at present. */
  silent: string[];
  byNumber: Map<number, Certificate[]>;
  newestSeq: number;
  /** The newest number that has had two requests. It stays on the board. */
  contestedSeq: number;
  /** The first number under which honest replicas differ; 0 for none. */
  brokenSeq: number;
  /** When a replica last committed a request. */
  decidedUs: number;
};

/** The board needs only the newest numbers, but a view change may go back to the last checkpoint. */
const NUMBERS_KEPT = 48;
const RIVALS_KEPT = 4;

export function createCertificates(replica: Readonly<ReplicaState>): Certificates {
  return {
    members: [...replica.durable.members],
    quorum: quorumOf(replica),
    liars: liarsOf(replica),
    silent: [],
    byNumber: new Map(),
    newestSeq: 0,
    contestedSeq: 0,
    brokenSeq: 0,
    decidedUs: 0,
  };
}

export function noteSilence(all: Certificates, id: string, isSilent: boolean): void {
  if (isSilent === all.silent.includes(id)) return;
  all.silent = all.members.filter((one) => (one === id ? isSilent : all.silent.includes(one)));
}

export function notePhase(all: Certificates, id: string, phase: Phase, proposal: Proposal): void {
  const { seq, view, request } = proposal;
  if (seq <= all.newestSeq - NUMBERS_KEPT) return;
  const rivals = all.byNumber.get(seq) ?? [];
  all.byNumber.set(seq, rivals);
  if (seq > all.newestSeq) forgetBefore(all, seq);
  const known = rivals.find((one) => one.proposal.request.id === request.id);
  if (!known) {
    const count = rivals.push({ proposal, isRepeated: false, phases: new Map([[id, phase]]) });
    if (count > 1) all.contestedSeq = seq;
    // The older request stands first.
    rivals.sort((a, b) => a.proposal.request.id - b.proposal.request.id);
    if (count > RIVALS_KEPT) rivals.shift();
  } else if (view === known.proposal.view) known.phases.set(id, phase);
  else if (view > known.proposal.view && seq !== all.brokenSeq)
    Object.assign(known, { proposal, isRepeated: true, phases: new Map([[id, phase]]) });
}

function forgetBefore(all: Certificates, newestSeq: number): void {
  all.newestSeq = newestSeq;
  for (const seq of all.byNumber.keys())
    if (seq <= newestSeq - NUMBERS_KEPT && seq !== all.contestedSeq && seq !== all.brokenSeq)
      all.byNumber.delete(seq);
}
