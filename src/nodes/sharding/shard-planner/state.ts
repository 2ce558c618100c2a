/** The state of a planner of shards: the map and the move under way on its disk, and how busy shards are. */
import {
  US_PER_MS,
  type Asked,
  type Context,
  type StateChange,
  type NodeId,
  type NoteFacts,
} from '../../../kernel/index';
import { firstMap, type Move, type MoveRules, type ShardMap } from '../../../patterns/sharding/index';
import type { DirectoryMessages, ShardMessages } from '../messages';
import type { plannerParams } from './params';

export type PlannerContext = Context<typeof plannerParams, ShardMessages>;

/** The known load of a shard. */
export type Load = {
  served: number;
  askedAtUs: number;
  /** Requests a second, smoothed; −1 until it has been asked twice. */
  perSec: number;
  measures: number;
  rows: number;
  /** Half of its last requests lay below this position. */
  middle: number;
};

/** Somebody wants keys to move. Whom they come from or go to is decided when its turn comes, where it is empty. */
export type Wish = {
  from: NodeId;
  to: NodeId;
  /** The fraction of its positions that `from` gives away. Without it, half of its load. */
  share?: number;
};

export type PlannerState = {
  loads: Map<NodeId, Load>;
  /** The lookups of routers that are not answered yet. */
  lookups: Asked<DirectoryMessages>[];
  /** A question of the move is out, or a pause before the next. */
  isAsking: boolean;
  /** The end of the last move, or the reason why there was none. */
  note: string;
  stateSinceUs: number;
  lastChange: StateChange | null;
  durable: {
    map: ShardMap;
    /** Shards that are to have keys: all that ever joined and were not retired. */
    shards: NodeId[];
    retiring: NodeId[];
    wishes: Wish[];
    move: Move | null;
    /** Questions asked so far, and moves begun. */
    turn: number;
    moves: number;
  };
};

export function createState(ctx: PlannerContext, durable: PlannerState['durable']): PlannerState {
  return {
    loads: new Map(),
    lookups: [],
    isAsking: false,
    note: '',
    stateSinceUs: ctx.nowUs,
    lastChange: null,
    durable,
  };
}

/** The map in which these shards have the keys that their scheme gives them. */
export function evenMap({ params, seed }: PlannerContext, shards: readonly NodeId[]): ShardMap {
  return firstMap({ ...params, salt: seed }, shards);
}

export function firstDisk(ctx: PlannerContext): PlannerState['durable'] {
  const shards = ctx.members(ctx.params.shards).slice();
  const map = evenMap(ctx, shards);
  return { map, shards, retiring: [], wishes: [], move: null, turn: 0, moves: 0 };
}

export function rulesOf({ params }: PlannerContext): MoveRules {
  const { batchRows, closedAtMostMs, skipsCatchUp } = params;
  return { batchRows, closedAtMostUs: closedAtMostMs * US_PER_MS, skipsCatchUp };
}

/** Says what happened, on the card and in the log. */
export function say(ctx: PlannerContext, state: PlannerState, text: string, facts?: NoteFacts): void {
  state.note = text;
  ctx.log(text, facts);
}
