/**
 * The state of a guest as plain data: an image of its memory, and the lines that it has got since. The guests
 * themselves are a cache. So closures and promises go back in time with the world.
 */
import type { Paged } from '../../../kernel/index';
import { firstImage } from './compile';
import { readEffects } from './effects';
import { Guest } from './guest';
import { GuestStopped, pastLimit, stoppedBy } from './limits';
import { MOST_GUESTS, type Program } from './program';
import { guarded } from '../shared/watchdog';

/** It never changes, so checkpoints share it. Its pages are those of its image. */
export type Past = Paged & {
  readonly node: string;
  /** Null at the image. */
  readonly before: Past | null;
  readonly line: string;
  /** The work of a replay from the image, in simple events. */
  readonly work: number;
};

/** The past of a node whose code has never run. */
export const NO_PAST: Past = { $shared: true, $pages: [], node: '', before: null, line: '', work: 0 };

const WORK_BETWEEN_IMAGES = 25;
const WORK_OF_POLL = 10;
const LENGTH_OF_SIMPLE_EVENT = 1_000;

/**
 * `at` is null while its state is unknown. `left` is where it last stood for a run without images: that run may take
 * turns with another one, and would replay its whole past each time.
 */
type Held = { guest: Guest; at: Past | null; left?: { at: Past; image: Paged } };
const guests = new Map<string, Held>();

function heldFor(node: string): Held {
  let held = guests.get(node);
  if (held) return held;
  if (guests.size < MOST_GUESTS) held = { guest: new Guest(), at: null };
  else {
    const [[oldest, its]] = guests;
    guests.delete(oldest);
    held = its;
  }
  guests.set(node, held);
  return held;
}

/** The guest of a node, brought to this past. The caller notes where it stands afterwards. */
function take(past: Past): Held {
  const held = heldFor(past.node);
  const { guest, at, left } = held;
  held.at = null;
  const lines: string[] = [];
  let from = past;
  for (; from !== at && from !== left?.at && from.before !== null; from = from.before) lines.push(from.line);
  if (from !== at) {
    if (at && at.work > WORK_BETWEEN_IMAGES) held.left = { at, image: guest.image(at) };
    guest.load(from === left?.at ? left.image : from);
  }
  for (const line of lines.reverse()) guarded(() => guest.step(line));
  return held;
}

const programs = new WeakMap<Past, Program>();

/** @param unstarted a result of `begin` */
export const programOf = (unstarted: Past): Program | undefined => programs.get(unstarted);

/** The past of a node before its start. @throws GuestStopped for a syntax error */
export function begin(node: string, program: Program): Past {
  const held = heldFor(node);
  held.at = null;
  const past = { ...NO_PAST, ...firstImage(program, held.guest), node };
  programs.set(past, program);
  return past;
}

/**
 * Gives a guest one more line.
 * @param makesImages for a run that may go back
 * @throws GuestStopped
 */
export function tell(
  before: Past,
  line: string,
  makesImages: boolean,
): { past: Past; effects: string; polls: number } {
  const held = take(before);
  const { guest } = held;
  let effects = OVERFLOW;
  try {
    effects = guarded(() => guest.step(line));
  } catch (error) {
    if (!(error instanceof GuestStopped && error.message === pastLimit('stackBytes').message)) throw error;
  }
  if (effects.includes(OVERFLOW)) throw overflowIn(before, line);
  const { node, $pages } = before;
  const work =
    before.work + 1 + guest.polls * WORK_OF_POLL + (line.length + effects.length) / LENGTH_OF_SIMPLE_EVENT;
  held.at =
    makesImages && work >= WORK_BETWEEN_IMAGES
      ? { ...NO_PAST, ...guest.image(before), node }
      : { $shared: true, $pages, node, before, line, work };
  return { past: held.at, effects, polls: guest.polls };
}

const OVERFLOW_TEXT = 'RangeError: Maximum call stack size exceeded';
const OVERFLOW = `x\t0\t"${OVERFLOW_TEXT}`;

/** A full stack has no room for the prelude to find the line. So the event is repeated, and QuickJS finds it. */
function overflowIn(before: Past, line: string): GuestStopped {
  const { guest } = take(before);
  guest.shortenStack();
  const effects = readEffects(guarded(() => guest.step(line)));
  return stoppedBy(OVERFLOW_TEXT, effects.find(({ does }) => does === 'fail')?.line ?? 0);
}

const shown = new WeakMap<Held, { past: Past; json: string }>();

/** The JSON of what `node.show` gives; `null` when the code has none. That is a learner's code, so it is undone. */
export function shownBy(past: Past): string {
  if (past.$pages.length === 0) return 'null';
  const known = shown.get(heldFor(past.node));
  if (known?.past === past) return known.json;
  const held = take(past);
  const image = held.guest.image(past);
  const json = look(held.guest);
  held.guest.load(image);
  held.at = past;
  shown.set(held, { past, json });
  return json;
}

function look(guest: Guest): string {
  try {
    return /(?:^|\n)v\t([^\n]*)/.exec(guarded(() => guest.step('v')))?.[1] ?? 'null';
  } catch (error) {
    if (!(error instanceof GuestStopped)) throw error;
    return JSON.stringify({ error: `node.show ${error.message}` });
  }
}
