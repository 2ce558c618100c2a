import { int, onOff, real, ref, type Context, type EventHandle } from '../../../kernel/index';
import type { Draft, Timeline } from '../../../patterns/chat/index';
import type { ChatMessages } from '../messages';

export const devicesParams = {
  gateways: ref({ title: 'Gateways', help: 'The group to which the devices connect.' }),
  rooms: int({
    title: 'Rooms',
    help: 'Number of rooms. Each has four devices.',
    unit: 'rooms',
    min: 1,
    max: 12,
    default: 3,
    restarts: true,
  }),
  ratePerSec: real({
    title: 'Messages',
    help: 'Messages that all devices together write in a second.',
    unit: '/s',
    min: 0,
    max: 1000,
    default: 6,
  }),
  namesMessages: onOff({
    title: 'Message IDs',
    help: 'A retried message keeps its ID, an idempotency key, so the room server can deduplicate it.',
    default: true,
    breaks: 'A message whose ack was lost is stored and shown twice.',
  }),
  resumes: onOff({
    title: 'Resume by sequence number',
    help: 'A device that reconnects sends the last sequence number that it has seen.',
    default: true,
    breaks: 'A device never gets what was written while it was away.',
  }),
  sortsByClock: onOff({
    title: 'Order by the sender’s clock',
    help: 'Devices sort messages by the time that the sender has stamped on them.',
    default: false,
    breaks: 'A message from a device whose clock is behind appears above older ones.',
  }),
  clockSpreadMs: real({
    title: 'Clock skew',
    help: 'The difference between the fastest and the slowest clock in a room.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 2000,
  }),
};

export type DevicesContext = Context<typeof devicesParams, ChatMessages>;

/** The people in each room. */
export const PEOPLE = ['ann', 'bob', 'cy', 'dee'];

/** What a device keeps on its disk. */
export type Device = { name: string; room: number; serial: number; timeline: Timeline };

type Unsent = { draft: Draft; request: number; startedAtUs: number };

export type Session = {
  /** The gateway that the device uses or tries, and the count that chooses it. */
  gateway: string;
  turn: number;
  isOnline: boolean;
  /** The device has had its first answer on this connection. */
  hasCaughtUp: boolean;
  /** The number of a single message that the last heartbeat has found; 0 for none. */
  expected: number;
  /** The calls that are under way; 0 for none. */
  posting: number;
  asking: number;
  /** Messages without an answer, the oldest first. */
  outbox: Unsent[];
};

export type DevicesState = {
  durable: Device[];
  sessions: Session[];
  written: number;
  nextMessage: EventHandle;
  rate: number;
  /** The part of its slot by which the next message is late. */
  lateness: number;
};
