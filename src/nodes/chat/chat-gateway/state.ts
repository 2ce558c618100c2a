import { int, onOff, real, ref, type Asked, type Context } from '../../../kernel/index';
import type { ChatMessages } from '../messages';

export const gatewayParams = {
  servers: ref({ title: 'Room servers', help: 'The group that numbers the messages.' }),
  history: ref({ title: 'History', help: 'The store from which devices get what they have missed.' }),
  users: ref({ title: 'Users', help: 'The service that logs clients in, and is told who is online.' }),
  handshakesPerSec: real({
    title: 'New connections',
    help: 'How many connections a gateway can open in a second.',
    unit: '/s',
    min: 1,
    max: 100_000,
    default: 500,
    logScale: true,
  }),
  backlog: int({
    title: 'Places to wait',
    help: 'How many clients may wait for their connection. Others are refused.',
    unit: 'clients',
    min: 1,
    max: 100_000,
    default: 1000,
    high: 'devices give up before their turn comes.',
    logScale: true,
  }),
  loginRows: int({
    title: 'Rows read for a login',
    help: 'A client that resumes by number needs one row, its session. A full login also reads its profile, rooms and contacts.',
    unit: 'rows',
    min: 1,
    max: 1000,
    default: 1,
    high: 'the database of the users limits how fast clients come back.',
    logScale: true,
  }),
  roomSize: int({
    title: 'Idle clients in a room',
    help: 'So many idle clients see whether the others are online.',
    unit: 'clients',
    min: 1,
    max: 1000,
    default: 100,
    logScale: true,
  }),
  gathersPresence: onOff({
    title: 'Gather notices of presence',
    help: 'A client gets one notice a second with all who came online, instead of one for each of them.',
    default: true,
  }),
  virtualNodes: int({
    title: 'Points per room server',
    help: 'Number of points that each room server has on the hash ring.',
    unit: 'points',
    min: 1,
    max: 1000,
    default: 100,
    logScale: true,
  }),
  startMs: real({
    title: 'Start time',
    help: 'How long it takes until a new process runs after the old one has ended.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 60_000,
  }),
  numbersItself: onOff({
    title: 'Gateways give the numbers',
    help: 'Each gateway counts the messages of a room itself.',
    default: false,
    breaks: 'Two gateways give the same number to different messages.',
  }),
};

export type GatewayContext = Context<typeof gatewayParams, ChatMessages>;

export type Connection = {
  node: string;
  device: number;
  room: number;
  heardAtUs: number;
  reportAtUs: number;
};
/** The notices of presence have announced `told` of the `open` connections. */
export type CrowdConnections = { round: number; open: number; told: number; heardAtUs: number };

/** One device with its question, or clients of a crowd. */
export type Handshakes =
  | { clients: 1; asked: Asked<ChatMessages, 'connect'> }
  | { clients: number; asked: null; crowd: string; round: number };

export type GatewayState = {
  /** By node and device. */
  devices: Map<string, Connection>;
  crowds: Map<string, CrowdConnections>;
  /** The first are being done. */
  handshakes: Handshakes[];
  /** Clients in handshakes and logins. */
  waiting: number;
  ticks: number;
  refusedAtUs: number;
  isRefusing: boolean;
  /** Room servers that did not answer their last probe. */
  silent: string[];
  /** The server of each room that was asked for. */
  routes: Map<number, string>;
  /** The last number of each room, for a gateway that gives them itself. */
  numbers: Map<number, number>;
};
