import { appendToLog, changedNodes, createLog, defineInvariant, stateOf } from '../../../kernel/index';
import type {
  LifeEntry,
  LostMessage,
  Message,
  Picture,
  SeenNode,
  SeenWorld,
  TraceEntry,
} from '../../../kernel/index';
import { isFlooded } from '../flood';
import { CLIENTS } from '../messages';
import { itemsOf, OWN_CLIENTS } from '../own-clients/state';
import { OWN_NODE } from '../own-node/state';
import { ASK_UNTIL_US } from '../rules';
import type { Verdict } from '../shown';
import { blames, finding } from './support/case';
import { arrivalsOf, causeOf } from './support/cause';
import { excuseFor, hasFault, type Fault } from './support/fairness';
import { clashOfClaims, flood, wrongAnswer } from './support/findings';
import type { Found, Memo } from './support/memo';

const clientsOf = ({ nodes }: SeenWorld): SeenNode | undefined =>
  nodes.find(({ kind }) => kind === OWN_CLIENTS);

/** The workloads whose failures a single message can explain. */
const TRACED: readonly unknown[] = ['broadcast', 'g-counter'];

function observe(
  memo: Memo,
  { kind, subject, node, atUs, event, cause }: TraceEntry,
  world: SeenWorld,
): void {
  const clients = clientsOf(world);
  if (kind === 'input') {
    memo.faultUs = atUs;
    if (clients) memo.excuse ||= excuseFor((subject as { input: Fault }).input, clients);
  } else if (kind === 'node') {
    if ((subject as LifeEntry).change === 'crashes')
      memo.crashes.push({ $shared: true, node: world.nodes[node].id, atUs, events: event });
  } else if (!memo.found && TRACED.includes(clients?.params.workload)) {
    const isLost = kind === 'drop';
    const message = isLost ? (subject as LostMessage).message : (subject as Message);
    // A message is lost when it is sent, or when it should arrive, or by an input, which has no cause.
    const sender = message.sentAtUs === atUs ? event : cause || event;
    if (message.from !== CLIENTS && message.to !== CLIENTS)
      appendToLog(memo.passages, { $shared: true, message, event: sender, ended: event, isLost });
  }
}

function note(memo: Memo, world: SeenWorld, found: Found, excuse: string): void {
  const { passage, ...cause } = causeOf(found, memo) ?? { passage: undefined };
  const others = itemsOf(memo.passages).filter((one) => one !== passage && one.event === passage?.event);
  memo.sentThen = passage ? [passage, ...others] : [];
  memo.arrivals = arrivalsOf(found, memo);
  memo.foundAt = { event: world.events, atUs: world.nowUs };
  const says = excuse ? `${found.says} That does not count: ${excuse}.` : found.says;
  memo.found = { ...found, ...('says' in cause && { cause }), says, nodes: [...new Set(found.nodes)] };
  memo.isBroken = excuse === '';
}

function check(memo: Memo, world: SeenWorld, only: number): boolean {
  for (const node of changedNodes(world, only)) {
    if (memo.isBroken) break;
    const bug = stateOf(node, OWN_NODE)?.bug;
    const found = memo.found
      ? null
      : node === clientsOf(world)
        ? wrongAnswer(memo, node, world)
        : clashOfClaims(memo, node, world);
    if (found) note(memo, world, found, memo.excuse);
    if (bug && (!found || memo.excuse)) note(memo, world, { ...bug, kind: 'error', nodes: [node.id] }, '');
  }
  if (!memo.isBroken && memo.found?.kind !== 'limit' && isFlooded(world)) {
    const isLate = (hasFault(world) ? world.nowUs : memo.faultUs) > ASK_UNTIL_US;
    note(
      memo,
      world,
      flood(memo, world),
      memo.excuse || (isLate ? 'the faults of this exercise end by 7 s' : ''),
    );
  }
  return !memo.isBroken;
}

const says = ({ found, doubt }: Memo): string => found?.says ?? (doubt || 'No wrong answer so far.');

const picture: Picture<Verdict, Memo> = {
  name: 'own-verdict',
  draw: (memo) => {
    const { nodes = [], value = '', line = 0, cause = null } = memo.found ?? {};
    return { says: says(memo), isBroken: memo.isBroken, nodes, value, line, cause };
  },
};

export const invariant = defineInvariant<Memo>({
  id: 'own-verdict',
  title: 'Your code keeps the rules',
  explain: 'No node stops on an error, no two claims clash, and the answers keep the rule of the exercise.',
  on: ['state', 'input', 'node', 'deliver', 'drop'],
  init: () => ({
    found: null,
    foundAt: { event: 0, atUs: 0 },
    sentThen: [],
    arrivals: new Map(),
    isBroken: false,
    doubt: '',
    judged: 0,
    calm: new Map(),
    claims: new Map(),
    faultUs: -1,
    excuse: '',
    crashes: [],
    passages: createLog(),
  }),
  observe,
  check,
  says,
  blames,
  finding,
  picture,
});
