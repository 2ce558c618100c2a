/** The limit of events and messages. Past it, the code of all nodes stops. */
import { diskOf, type Context, type SeenNode, type SeenWorld } from '../../kernel/index';
import { OWN_NODE } from './own-node/state';
import { UNTIL_US } from './shared/rules';

/** In a checked run. A run that is played on has as many in each further stretch of that length. */
export const MOST_EVENTS = 50_000;

/** In all that follows the first further requests of a run, which may last for hours. */
const MOST_EVENTS_OF_EXTENSION = 80_000;

const NOTE = 'flood';
/** The counts at the beginning of the present stretch. */
type Note = { stretch: number; events: number; sent: number; isFlooded: boolean; lastEvent: number };

const noteOf = ({ observer }: Pick<Context, 'observer'>): Note =>
  observer.notes(NOTE, (): Note => ({
    stretch: 0,
    events: 0,
    sent: 0,
    isFlooded: false,
    lastEvent: Infinity,
  }));

export function limitExtension(ctx: Pick<Context, 'observer'>): void {
  const note = noteOf(ctx);
  note.lastEvent = Math.min(note.lastEvent, ctx.observer.events + MOST_EVENTS_OF_EXTENSION);
}

/** All messages between nodes so far, also those of a node to itself; or only those. */
export function sentBy(nodes: readonly SeenNode[], count: 'sent' | 'sentToItself' = 'sent'): number {
  return nodes.reduce((sum, node) => sum + (diskOf(node, OWN_NODE)?.[count] ?? 0), 0);
}

/** Tells whether a node may handle another event. */
export function mayGoOn(ctx: Pick<Context, 'observer' | 'nowUs' | 'stateChanged'>): boolean {
  const { observer } = ctx;
  const note = noteOf(ctx);
  if (note.isFlooded) return false;
  const now = {
    stretch: Math.floor(ctx.nowUs / UNTIL_US),
    events: observer.events,
    sent: sentBy(observer.nodes),
  };
  if (now.stretch > note.stretch) Object.assign(note, now);
  note.isFlooded =
    Math.max(now.events - note.events, now.sent - note.sent) >= MOST_EVENTS || now.events >= note.lastEvent;
  if (note.isFlooded) ctx.stateChanged();
  return !note.isFlooded;
}

export const isFlooded = ({ notes }: SeenWorld): boolean =>
  (notes.get(NOTE) as Note | undefined)?.isFlooded ?? false;
