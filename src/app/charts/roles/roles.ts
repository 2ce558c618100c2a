/** Maps the states of cluster members (leader, follower and so on) to lane styles and legend entries. Pure. */
import type { ClusterLabels } from '../../../protocol/messages';
import type { Lane, Span } from './spans';

/** The styles that the style sheet defines. */
type RoleStyle = 'follower' | 'preCandidate' | 'candidate' | 'leader' | 'stopped' | 'other' | 'down';

/** The states of one kind of cluster: lease, failover, election, or one that a node kind declares. */
export interface Family {
  /** The style of each state, by its name. */
  looks: ReadonlyMap<string, RoleStyle>;
  /** The word for a leadership epoch, such as `term`. */
  epoch: string;
  /** The first epoch of all nodes; null when nodes start without one. */
  first: number | null;
  /** Only leaders have a current epoch. The other nodes have none or an old one. */
  leadersOnly: boolean;
  /** The legend: each style with its description. */
  key: readonly (readonly [look: RoleStyle, words: string])[];
  /** Whether the nodes elect their leader. */
  elects: boolean;
}

const LEASE: Family = {
  looks: new Map([
    ['without', 'stopped'],
    ['asking', 'follower'],
    ['holding', 'leader'],
  ]),
  epoch: 'token',
  first: null,
  leadersOnly: true,
  key: [
    ['leader', 'holds the lease: a colour for each token'],
    ['follower', 'requests the lease'],
  ],
  elects: false,
};

const FAILOVER: Family = {
  looks: new Map([
    ['replica', 'follower'],
    ['warmingUp', 'candidate'],
    ['primary', 'leader'],
    ['fenced', 'preCandidate'],
    ['leaving', 'preCandidate'],
  ]),
  epoch: 'term',
  first: 1,
  leadersOnly: false,
  key: [
    ['leader', 'primary: a colour for each term'],
    ['candidate', 'warming up'],
    ['preCandidate', 'accepts no writes: fenced, or handing over'],
    ['follower', 'replica'],
  ],
  elects: false,
};

const ELECTION: Family = {
  looks: new Map([
    ['stopped', 'stopped'],
    ['follower', 'follower'],
    ['preCandidate', 'preCandidate'],
    ['candidate', 'candidate'],
    ['leader', 'leader'],
  ]),
  epoch: 'term',
  first: null,
  leadersOnly: false,
  key: [
    ['follower', 'follower'],
    ['preCandidate', 'pre-candidate'],
    ['candidate', 'candidate'],
    ['leader', 'leader'],
  ],
  elects: true,
};

const FAMILIES = [LEASE, FAILOVER, ELECTION];

/** Cached so that all lanes of a node kind share one family, which the legend then lists once. */
const declared = new WeakMap<ClusterLabels, Family>();

function declaredFamily(labels: ClusterLabels): Family {
  const roles = Object.entries(labels.roles);
  const family = declared.get(labels) ?? {
    looks: new Map(roles.map(([mode, { look }]) => [mode, look])),
    epoch: labels.epoch,
    first: null,
    leadersOnly: false,
    // Several states may have the same description.
    key: [...new Map(roles.map(([, { look, says }]) => [says, [look, says] as const])).values()],
    elects: 'candidate' in labels.roles,
  };
  declared.set(labels, family);
  return family;
}

/**
 * The kind of cluster to which a lane belongs; null for states without special styles, such as those of a circuit
 * breaker.
 */
export function familyOf({ spans, words }: Lane): Family | null {
  if (words) return declaredFamily(words);
  return FAMILIES.find(({ looks }) => spans.some(({ mode }) => looks.has(mode))) ?? null;
}

export function roleStyleOf({ mode, down }: Span, family: Family | null): RoleStyle {
  if (down) return 'down';
  return mode === '' ? 'stopped' : (family?.looks.get(mode) ?? 'other');
}

/** The term or token that decides the colour of a bar; null for none. */
export function epochOf(span: Span, family: Family | null): number | null {
  if (span.down || (family?.leadersOnly === true && roleStyleOf(span, family) !== 'leader')) return null;
  return span.epoch ?? family?.first ?? null;
}

/** The complete description of a bar. */
export function describeSpan(span: Span, family: Family | null): string {
  const epoch = epochOf(span, family);
  const mode = span.mode.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const counted = epoch === null ? '' : `, ${family?.epoch ?? 'term'} ${epoch}`;
  return `${span.down ? 'down' : mode}${counted}${span.paused && !span.down ? ', paused' : ''}`;
}
