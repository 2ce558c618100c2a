import { changedNodes, defineInvariant, stateOf, type SeenWorld } from '../../../kernel/index';
import type { Picture } from '../../display/index';
import type { Request } from '../../../patterns/pbft/index';
import { blame, blames, createTrail, mark, type Trail } from '../../toolkit/checks/trail';
import type { Board } from '../../display/view';
import { PBFT_REPLICA } from '../kinds';
import { requestText } from '../words';
import { drawBoard } from './support/board';
import { createCertificates, notePhase, noteSilence, type Certificates } from './support/certificates';

type Execution = { readonly $shared: true; seq: number; request: Request; by: string };

interface Cluster {
  certificates: Certificates;
  /** The first execution of each of the newest numbers by an honest replica, as a ring. */
  firsts: Map<number, Execution>;
}

interface Memo {
  clusters: Map<string, Cluster>;
  broken: string;
  trail: Trail;
}

/** Replicas that are far behind take a checkpoint, so older executions need no comparison. */
const EXECUTIONS_KEPT = 512;

function compare(memo: Memo, { firsts, certificates }: Cluster, now: Execution, world: SeenWorld): void {
  const { seq } = now;
  const first = firsts.get(seq % EXECUTIONS_KEPT);
  if (!first || first.seq < seq) {
    firsts.set(seq % EXECUTIONS_KEPT, now);
    mark(memo.trail, world, seq);
  } else if (first.seq === seq && first.request.id !== now.request.id && memo.broken === '') {
    const [a, b] = [first, now].map(({ by, request }) => `${by} executed “${requestText(request)}”`);
    memo.broken = `Two honest replicas differ at sequence number ${seq}: ${a}, and ${b}.`;
    certificates.brokenSeq = seq;
    blame(memo.trail, world, seq);
  }
}

const picture: Picture<Board, Memo> = {
  name: 'board',
  draw: ({ clusters }) => {
    const first = [...clusters.values()].at(0);
    return first ? drawBoard(first.certificates) : null;
  },
};

/** This holds because any two quorums share an honest replica, which signs one request for a number. */
export const invariant = defineInvariant<Memo>({
  id: 'pbft-agreement',
  title: 'Honest replicas agree',
  explain: 'All honest replicas execute the same request under each sequence number.',
  on: ['state'],
  init: () => ({ clusters: new Map<string, Cluster>(), trail: createTrail() }),
  check: (memo, world, only) => {
    for (const node of changedNodes(world, only)) {
      const replica = stateOf(node, PBFT_REPLICA);
      if (!replica || replica.role === 'stopped') continue;
      const { id, settings, durable } = replica;
      const group = String(node.params.group);
      const cluster = memo.clusters.get(group) ?? {
        certificates: createCertificates(replica),
        firsts: new Map(),
      };
      memo.clusters.set(group, cluster);
      noteSilence(cluster.certificates, id, settings.behaviour === 'silent');
      for (const news of replica.news) {
        // Nobody gets the signatures of a silent replica.
        if (news.type === 'reached' && settings.behaviour !== 'silent')
          notePhase(cluster.certificates, id, news.phase, news.proposal);
        if (news.type === 'reached' && news.phase === 'committed')
          cluster.certificates.decidedUs = world.nowUs;
        if (news.type === 'executed' && settings.behaviour === 'honest' && !durable.hasLied)
          compare(memo, cluster, { $shared: true, seq: news.seq, request: news.request, by: id }, world);
      }
    }
  },
  blames,
  picture,
  holds: () => 'Honest replicas have executed the same request under each sequence number.',
});
