/**
 * A primary and its standbys. The primary sends each change, and does not wait for an answer. A standby that has missed
 * one asks for all data. There is no quorum: after a partition, the primary with the higher term stays.
 */
import { US_PER_MS } from '../../../kernel/index';
import type { CallEnd, Context, Message, NoteMeaning, ParamsOf, Plain } from '../../../kernel/index';
import type { NodeSummary, Replication, DisplayedTrait } from '../../display/index';
import { policy as timeoutPolicy } from '../policies/timeout/index';
import { lagBy, recordGrowth, wasLongerAt, type LogGrowth } from '../replica-lag';
import { forward } from '../routing';
import { standbyParams } from '../params/standby';
import { within } from './timeout';

type Member = Omit<Context, 'params'> & { readonly params: ParamsOf<typeof standbyParams> };
/** The context of a kind, which knows only the messages of its own module. */
type Own = Pick<Member, 'params' | 'id' | 'nowUs' | 'members' | 'kindOf'>;
const asMember = (ctx: Own) => ctx as Member;

/** The data of a copy: so many changes of the primary of this term. */
type Position = { term: number; changes: number };
type Beat = Position & { isPrimary: boolean; isAsked: boolean };
type Copied<T> = Position & { data: T };

export type Standby = Position & {
  isPrimary: boolean;
  /** The newest primary that it knows, and the heartbeats that this has left out. */
  leader: { id: string; term: number; silent: number };
  /** Heartbeats since somebody has wanted an answer while the primary was silent; −1 when nobody has. */
  asked: number;
  /** For so many heartbeats it leaves the failover to a standby with newer data. */
  yields: number;
  sinceUs: number;
  beatAtUs: number;
  growth: LogGrowth;
};

/** Null without the setting. */
type Copying = { standby: Standby | null };

interface Data<C, S, Change, All> {
  apply: (ctx: C, state: S, change: Change) => void;
  all: (state: S) => All;
  replace: (ctx: C, state: S, all: All) => void;
  /** The primary takes what only a returning copy has. Without it, that is lost. */
  merge?: (ctx: C, state: S, all: All) => void;
  onRole?: (ctx: C, state: S) => void;
}

const BEAT = 'standbyBeat';
const BEAT_MS = 100;
/** After so many heartbeats a copy that lives has been heard. */
const SURE = 3;
const RELAY = 'relay';
const RELAY_TIMEOUT_MS = 10_000;

export function createStandby(ctx: Own): Standby | null {
  if (!ctx.params.standby) return null;
  const members = ctx.members(ctx.params.copies);
  const id = ctx.nowUs === 0 || members.length === 1 ? members[0] : '';
  const term = id === '' ? 0 : 1;
  const leader = { id, term, silent: 0 };
  return {
    isPrimary: id === ctx.id,
    term,
    changes: 0,
    leader,
    asked: -1,
    yields: 0,
    sinceUs: ctx.nowUs,
    beatAtUs: ctx.nowUs,
    growth: [],
  };
}

export const standsBy = ({ standby }: Copying): boolean => standby?.isPrimary === false;

/** A primary that wakes from a long pause must assume that another one has taken over. */
export function hasOverslept({ nowUs, params }: Own, { standby }: Copying): boolean {
  return standby?.isPrimary === true && nowUs - standby.beatAtUs > params.failoverMs * US_PER_MS;
}

export function roleChip({ standby }: Copying): NodeSummary['chip'] {
  return standby ? { text: standby.isPrimary ? 'primary' : 'standby', tone: 'muted' } : undefined;
}

export function standbyHeadline(state: Copying, held: number): NodeSummary['headline'] | undefined {
  return standsBy(state)
    ? { value: held, unit: 'on standby', help: 'what it has replicated from the primary' }
    : undefined;
}

export function tellCopies(ctx: Own, type: string, body: Plain): void {
  for (const id of ctx.members(ctx.params.copies))
    if (id !== ctx.id && ctx.kindOf(id) === ctx.kindOf(ctx.id)) asMember(ctx).send(id, type, body);
}

/** Sends a change to the standbys. Without one, they fetch all data after the next heartbeat. */
export function replicate(ctx: Own, { standby }: Copying, data?: Plain): void {
  if (!standby?.isPrimary) return;
  recordGrowth(standby.growth, ctx.nowUs, standby.changes);
  const changes = ++standby.changes;
  if (data !== undefined) tellCopies(ctx, 'change', { $shared: true, term: standby.term, changes, data });
}

/** Only a standby that somebody reaches takes over. One that is cut off from all would come back with old data. */
export function noteAsked({ standby }: Copying): void {
  if (standby && standby.leader.silent >= SURE) standby.asked = Math.max(0, standby.asked);
}

/** A standby passes a request to the primary, and refuses it while there is none. The kind hands the answer back. */
export function relay(own: Own, state: Copying, message: Message): void {
  const [ctx, leader] = [asMember(own), state.standby?.leader];
  noteAsked(state);
  if (message.role === 'note') return;
  const control = message.role === 'control';
  if (!leader?.id || leader.silent >= SURE || leader.id === message.from) ctx.reply(message, 'failed');
  else
    forward(ctx, leader.id, message, {
      policies: RELAY,
      serving: message,
      control,
      data: { relayed: message },
    });
}

/** Answers the request that a call has relayed. @returns false for any other call */
export function endRelay(ctx: Own, { data, status, answer }: CallEnd): boolean {
  const relayed = (data as { relayed?: Message } | null)?.relayed;
  if (relayed) asMember(ctx).reply(relayed, status, answer);
  return relayed !== undefined;
}

function setRole(ctx: Member, standby: Standby, isPrimary: boolean): void {
  standby.isPrimary = isPrimary;
  standby.sinceUs = ctx.nowUs;
  standby.asked = -1;
  ctx.lead(isPrimary);
  ctx.log(`${ctx.id} ${isPrimary ? 'takes over as the primary' : 'is a standby now'}`);
}

function beat(ctx: Member, standby: Standby): void {
  const { leader } = standby;
  if (hasOverslept(ctx, { standby })) {
    leader.id = '';
    setRole(ctx, standby, false);
  }
  standby.beatAtUs = ctx.nowUs;
  if (!standby.isPrimary) {
    standby.yields--;
    if (standby.asked >= 0) standby.asked++;
    if (leader.silent++ * BEAT_MS >= ctx.params.failoverMs && standby.asked >= SURE && standby.yields < 0) {
      // No two members can choose the same term.
      const places = ctx.places(ctx.params.copies);
      standby.term = (Math.floor(leader.term / places.length) + 1) * places.length + places.indexOf(ctx.id);
      standby.leader = { id: ctx.id, term: standby.term, silent: 0 };
      setRole(ctx, standby, true);
    }
  }
  const { term, changes, isPrimary, asked } = standby;
  tellCopies(ctx, BEAT, { $shared: true, term, changes, isPrimary, isAsked: asked >= 0 });
}

/** @returns whether the sender is the primary, and has data that this copy lacks */
function hear(ctx: Member, standby: Standby, from: string, other: Beat): boolean {
  const ahead = other.term - standby.term || other.changes - standby.changes;
  if (!other.isPrimary) {
    if (ahead > 0 || (ahead === 0 && from < ctx.id)) standby.yields = SURE;
    if (other.isAsked) noteAsked({ standby });
    return false;
  }
  if (other.term < standby.leader.term && standby.leader.silent < SURE) return false;
  standby.leader = { id: from, term: other.term, silent: 0 };
  standby.asked = -1;
  if (standby.isPrimary) setRole(ctx, standby, false);
  return other.term !== standby.term || ahead > 0;
}

function messagesOf<C extends Own, S extends Copying, Change, All extends Plain>(
  data: Data<C, S, Change, All>,
): DisplayedTrait<C, S>['messages'] {
  return {
    [BEAT]: (ctx, state, { from, body }) => {
      const stood = standsBy(state);
      const lacks = state.standby && hear(asMember(ctx), state.standby, from, body as Beat);
      if (stood !== standsBy(state)) data.onRole?.(ctx, state);
      if (lacks) asMember(ctx).send(from, 'resync', data.merge ? data.all(state) : null);
    },
    change: (ctx, state, { body }) => {
      const [{ standby }, change] = [state, body as Copied<Change>];
      if (!standby || change.term !== standby.term || change.changes !== standby.changes + 1) return;
      standby.changes++;
      data.apply(ctx, state, change.data);
    },
    resync: (ctx, state, { from, body }) => {
      if (!state.standby?.isPrimary) return;
      data.merge?.(ctx, state, body as All);
      const { term, changes } = state.standby;
      asMember(ctx).send(from, 'fullCopy', { $shared: true, term, changes, data: data.all(state) });
    },
    fullCopy: (ctx, state, { body }) => {
      const [{ standby }, { term, changes, data: all }] = [state, body as Copied<All>];
      if (standby?.leader.term !== term || (term === standby.term && changes <= standby.changes)) return;
      Object.assign(standby, { term, changes });
      data.replace(ctx, state, all);
    },
  };
}

/** The state of the kind needs `standby: createStandby(ctx)`. */
export function withStandby<C extends Own, S extends Copying, Change, All extends Plain>(
  data: Data<C, S, Change, All>,
): DisplayedTrait<C, S> {
  return {
    groups: { Standby: Object.keys(standbyParams) },
    policies: [timeoutPolicy],
    events: { [BEAT]: '{me} sends a heartbeat to its replicas' },
    roots: [BEAT],
    onStart: (own, { standby }) => {
      if (!standby) return;
      const ctx = asMember(own);
      ctx.lead(standby.isPrimary);
      ctx.usePolicies(RELAY, within(RELAY_TIMEOUT_MS));
      ctx.setTimer(BEAT, BEAT_MS * US_PER_MS);
    },
    timers: {
      [BEAT]: (ctx, state, timer) => {
        const stood = standsBy(state);
        asMember(ctx).repeatTimer(timer, BEAT_MS * US_PER_MS);
        if (state.standby) beat(asMember(ctx), state.standby);
        if (stood !== standsBy(state)) data.onRole?.(ctx, state);
      },
    },
    messages: messagesOf(data),
  };
}

/** For `narration.replication` of the kind. */
export const standbyReplication: Replication<Copying, unknown> = {
  groupParam: 'copies',
  lagOf: ({ state: { standby } }, { replicas, nowUs, delayUs }) => {
    if (!standby) return null;
    const primaries = replicas.flatMap(({ state }) => (state.standby?.isPrimary ? state.standby : []));
    const primary = primaries.sort((a, b) => b.term - a.term).at(0);
    if (!primary) return null;
    const missing = primary.changes - standby.changes;
    // The changes of different terms cannot be compared: the standby needs a full resync.
    if (primary.term !== standby.term)
      return { count: Math.max(1, missing), lacks: 'the primary’s current data' };
    return wasLongerAt(primary.growth, standby.changes, nowUs - delayUs) ? lagBy(missing, 'update') : null;
  },
};

/** For `steps.messages` of the kind. */
export const STANDBY_MESSAGES = {
  [BEAT]: 'heartbeat',
  resync: 'full resync request',
  fullCopy: 'full snapshot',
};

export const standbyNote = ({ type }: Message): NoteMeaning =>
  type === 'change' || type === 'fullCopy' ? 'news' : 'beat';
