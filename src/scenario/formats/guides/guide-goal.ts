/** Goals of guides: which knobs a visitor may turn, and the verdict in words. Pure. */
import type { Input } from '../../../kernel/shared/input';
import type { KnobValues } from '../../model/build';
import type { Aim, Goal } from './guide';
import type { Lab, LabKnob } from '../../lab/types';
import type { ScenarioNode } from '../../system/types';
import { counted } from '../../text/wording';

/** What the runs of a guide need of its lab. */
export type GuideLab = Pick<Lab, 'scenario' | 'invariants' | 'knobs'>;

/** The answers that the run has proved right, by the index of the stop that asks. */
export type Rights = Readonly<Record<number, readonly number[]>>;
/** The key in `Rights` of the acts after which the run has shown that the outage is over. */
export const ENDING = -1;

/** A request that is under way at the stop has this long to get its answer. */
export const PATIENCE_SEC = 10;

/** The verdict on one try at a goal. */
export interface Judged {
  isMet: boolean;
  /** One for each aim; null where the run does not know it. None when no run could be made. */
  figures: readonly (number | null)[];
  /** Of the first figure of failed requests, those that were still waiting when the patience ended. */
  hung: number;
  /** Why the try does not count, whatever its figures. */
  refusal: string | null;
  /** The try was allowed, but misses the goal because too few good answers are left. */
  shortfall?: string;
}

/** What a client may do about trouble. All else of a source says how much it asks, and for what. */
const OF_CLIENTS = new RegExp(
  '^(retry|deadline|throttle|timeout|attempt|backoff|baseMs|capMs|giveUp|breaker|avoidMs|pinMs|pollMs|takesCredits|' +
    'acks|byKey|idempotent|inFlight|lingerMs|model|means|boundMs|ownReads|readsItsWrites|routing|' +
    'sends|revalidates|followsLinks|newKeyEachTime|keyBits|namesMessages|resumes|sortsByClock|' +
    'ttlMs|renew|trustMs|patienceMs|minds|freesBlindly|believesFirst|forgetsContext|remembersOneKey|showsAccepted)',
);

/** Parameters that make a node fail, by name or as `kind.name`. */
const FAULTS = new Set(
  (
    'failureRatio writeFailureRatio ' +
    'failsFast hangRatio hangMs declineRatio refusalRatio stuckRatio rollbackRatio poisonRatio poisonDoes ' +
    'slowRatio leaf.slowMs lossRatio crashAt backAfterSec behaviour shadow-caches.breaks connectionsLeak clockErrorMs'
  ).split(' '),
);

/** Parameters that say how much work there is, and how long it takes. */
const WORK = new Set(
  (
    'serviceShape serviceCv workShape diskMs workMs workSec prepareMs uploadMs speed downstreamRatio requestMb itemKb ' +
    'missingKeys pastEvents roomSize followers celebrityFollowers hotFollows looksPerPost pullCost ' +
    'chat-crowd.clients job-store.night job-store.reports lease-candidate.everyMs hash-router.keys ' +
    'graphql-server.query graphql-server.users fan-out.parts api-service.products commit-participant.begins ' +
    'serviceTimeMs writeTimeMs lookupTimeMs applyTimeMs storeTimeMs copyTimeMs replayTimeMs decideTimeMs appendTimeMs ' +
    'saveTimeMs checkTimeMs diskTimeMs logTimeMs stepTimeMs queryTimeMs'
  ).split(' '),
);

/** The run of a goal, as far as it decides which knobs are fair. */
export interface Trouble {
  lab: GuideLab;
  inputs: readonly Pick<Input, 'action' | 'target'>[];
  isSource: (node: string) => boolean;
}

function membersOf({ scenario }: GuideLab, target: string): [nodes: ScenarioNode[], param: string] {
  const dot = target.lastIndexOf('.');
  const name = target.slice(0, dot);
  return [scenario.nodes.filter(({ id, group }) => id === name || group === name), target.slice(dot + 1)];
}

/** Why a knob would change the task and not the system, as words behind its name; null for a fair knob. */
export function fixedBecause({ lab, inputs, isSource }: Trouble, target: string): string | null {
  const [nodes, param] = membersOf(lab, target);
  if (nodes.length === 0)
    return target.startsWith('links.') ? 'is part of the network' : 'is not a setting here';
  const isSet = inputs.some((input) => {
    const [others, other] = input.action === 'set' ? membersOf(lab, input.target) : [[], ''];
    return other === param && others.some((node) => nodes.includes(node));
  });
  if (isSet) return 'is set by the guide';
  const { id, kind } = nodes[0];
  if (isSource(id)) return OF_CLIENTS.test(param) ? null : 'is part of the traffic';
  const isIn = (names: ReadonlySet<string>): boolean => names.has(param) || names.has(`${kind}.${param}`);
  // That of a balancer is the share of failures at which it ejects a server.
  if (isIn(FAULTS) && kind !== 'balancer') return 'is a fault';
  return isIn(WORK) ? 'is part of the workload' : null;
}

/** The knobs of a lab, and retries for clients that have no knob for them: without those, few faults can be hidden. */
export function goalKnobs(lab: GuideLab): LabKnob[] {
  const clients = lab.scenario.nodes.filter(({ kind }) => kind === 'traffic-source');
  const names = [...new Set(clients.map(({ id, group = id }) => group))];
  const retries = names.flatMap((name) =>
    lab.knobs.some(({ target }) => target === `${name}.retry`)
      ? []
      : ['retry', 'retryAttempts'].map((param) => ({
          target: `${name}.${param}`,
          section: `Retries of ${name}`,
        })),
  );
  return [...lab.knobs, ...retries.filter((one) => lab.knobs.every(({ target }) => target !== one.target))];
}

/** The knobs that a visitor may turn for a goal. */
export function allowedKnobs(trouble: Trouble, { knobs }: Pick<Goal, 'knobs'>): LabKnob[] {
  const all = goalKnobs(trouble.lab);
  const named = knobs?.map((target) => all.find((knob) => knob.target === target) ?? { target }) ?? all;
  return named.filter(({ target }) => fixedBecause(trouble, target) === null);
}

/** Why a try with these knobs does not count; null when they are allowed. */
export function knobsProblem(trouble: Trouble, goal: Goal, turned: KnobValues): string | null {
  const allowed = new Set(allowedKnobs(trouble, goal).map(({ target }) => target));
  const targets = Object.keys(turned);
  const other = targets.find((target) => !allowed.has(target));
  if (other !== undefined)
    return `Changing ${other} is not allowed: it ${fixedBecause(trouble, other) ?? 'is not a setting of this task'}.`;
  const { most = Infinity } = goal;
  return targets.length > most ? `${targets.length} settings were changed, of at most ${most}.` : null;
}

/** What the visitor may do: `Turn any knob.` */
export function allowedWords({ knobs, most }: Goal): string {
  if (most !== undefined && most < (knobs?.length ?? Infinity))
    return `Change at most ${counted(most, 'setting')}.`;
  return knobs ? `You have ${counted(knobs.length, 'setting')} to change.` : 'Change any setting.';
}

export function isWithin({ atLeast = -Infinity, atMost = Infinity }: Aim, figure: number | null): boolean {
  return figure !== null && figure >= atLeast && figure <= atMost;
}

/** `12 requests failed` */
export function figureWords({ says, stat }: Aim, figure: number | null): string {
  if (figure === null) return `unknown: ${says}`;
  if (stat === 'broken') return `“${says}” ${figure > 0 ? 'was violated' : 'held'}`;
  return counted(figure, says.replace(/^(\w*[^\Wsm])s\b/, '$1'), says);
}

/** The figures of a try, or why it does not count. No full stop. */
export function judgedWords({ aims }: Goal, { figures, hung, refusal, shortfall }: Judged): string {
  const waited = aims.findIndex(({ stat }) => stat === 'failed');
  const words = aims.map((aim, i) => {
    const figure = figures[i] ?? null;
    if (i !== waited || hung === 0 || figure === null) return figureWords(aim, figure);
    const wait = `no response ${PATIENCE_SEC}\u00a0s after the slide`;
    return `${figureWords(aim, figure - hung)}, and ${hung} hung (${wait})`;
  });
  return refusal?.replace(/\.$/, '') ?? (shortfall ? `${words.join(', ')}; ${shortfall}` : words.join(', '));
}

/** `Goal met: 0 requests failed.` */
export function verdictWords(goal: Goal, judged: Judged): string {
  const outcome = judged.refusal === null ? `Goal ${judged.isMet ? 'met' : 'missed'}` : 'Not counted';
  return `${outcome}: ${judgedWords(goal, judged)}.`;
}

/** `lb.strategy = powerOfTwo, clients.retry = true` */
export function knobWords(knobs: KnobValues): string {
  return Object.entries(knobs)
    .map(([target, value]) => `${target} = ${String(value)}`)
    .join(', ');
}
