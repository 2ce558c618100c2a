/** Maps the states of cluster members (leader, follower and so on) to lane styles and legend entries. Pure. */
import type { ClusterLabels } from '../../protocol/messages';
import type { Lane, Span } from './role-spans';

/** The styles that the style sheet defines. */
type RoleStyle = 'follower' | 'preCandidate' | 'candidate' | 'leader' | 'stopped' | 'other' | 'down';

/** The states of one kind of cluster: lease, failover, election, or one that a node kind declares. */
export interface RoleFamily {
  /** The style of each state, by its name. */
  styleByState: ReadonlyMap<string, RoleStyle>;
  /** The word for a leadership epoch, such as `term`. */
  epoch: string;
  /** The first epoch of all nodes; null when nodes start without one. */
  first: number | null;
  /** Only leaders have a current epoch. The other nodes have none or an old one. */
  leadersOnly: boolean;
  /** The legend: each style with its description. */
  legend: readonly (readonly [look: RoleStyle, words: string])[];
  /** Whether the nodes elect their leader. */
  hasElections: boolean;
}

const LEASE: RoleFamily = {
  styleByState: new Map([
    ['without', 'stopped'],
    ['asking', 'follower'],
    ['holding', 'leader'],
  ]),
  epoch: 'token',
  first: null,
  leadersOnly: true,
  legend: [
    ['leader', 'holds the lease: a colour for each token'],
    ['follower', 'requests the lease'],
  ],
  hasElections: false,
};

const FAILOVER: RoleFamily = {
  styleByState: new Map([
    ['replica', 'follower'],
    ['warmingUp', 'candidate'],
    ['primary', 'leader'],
    ['fenced', 'preCandidate'],
    ['leaving', 'preCandidate'],
  ]),
  epoch: 'term',
  first: 1,
  leadersOnly: false,
  legend: [
    ['leader', 'primary: a colour for each term'],
    ['candidate', 'warming up'],
    ['preCandidate', 'accepts no writes: fenced, or handing over'],
    ['follower', 'replica'],
  ],
  hasElections: false,
};

const ELECTION: RoleFamily = {
  styleByState: new Map([
    ['stopped', 'stopped'],
    ['follower', 'follower'],
    ['preCandidate', 'preCandidate'],
    ['candidate', 'candidate'],
    ['leader', 'leader'],
  ]),
  epoch: 'term',
  first: null,
  leadersOnly: false,
  legend: [
    ['follower', 'follower'],
    ['preCandidate', 'pre-candidate'],
    ['candidate', 'candidate'],
    ['leader', 'leader'],
  ],
  hasElections: true,
};

const FAMILIES = [LEASE, FAILOVER, ELECTION];

/** Cached so that all lanes of a node kind share one family, which the legend then lists once. */
const declaredFamilies = new WeakMap<ClusterLabels, RoleFamily>();

function declaredFamily(labels: ClusterLabels): RoleFamily {
  const roles = Object.entries(labels.roles);
  const family = declaredFamilies.get(labels) ?? {
    styleByState: new Map(roles.map(([mode, { look }]) => [mode, look])),
    epoch: labels.epoch,
    first: null,
    leadersOnly: false,
    // Several states may have the same description.
    legend: [...new Map(roles.map(([, { look, says }]) => [says, [look, says] as const])).values()],
    hasElections: 'candidate' in labels.roles,
  };
  declaredFamilies.set(labels, family);
  return family;
}

/**
 * The kind of cluster to which a lane belongs; null for states without special styles, such as those of a circuit
 * breaker.
 */
export function familyOf({ spans, words }: Lane): RoleFamily | null {
  if (words) return declaredFamily(words);
  return FAMILIES.find(({ styleByState: looks }) => spans.some(({ mode }) => looks.has(mode))) ?? null;
}

export function roleStyleOf({ mode, down }: Span, family: RoleFamily | null): RoleStyle {
  if (down) return 'down';
  return mode === '' ? 'stopped' : (family?.styleByState.get(mode) ?? 'other');
}

/** The term or token that decides the colour of a bar; null for none. */
export function epochOf(span: Span, family: RoleFamily | null): number | null {
  if (span.down || (family?.leadersOnly === true && roleStyleOf(span, family) !== 'leader')) return null;
  return span.epoch ?? family?.first ?? null;
}

/** The complete description of a bar. */
export function describeSpan(span: Span, family: RoleFamily | null): string {
  const epoch = epochOf(span, family);
  const mode = span.mode.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const epochSuffix = epoch === null ? '' : `, ${family?.epoch ?? 'term'} ${epoch}`;
  return `${span.down ? 'down' : mode}${epochSuffix}${span.paused && !span.down ? ', paused' : ''}`;
}
