import { int, onOff, real, ref, type Asked, type Context } from '../../../kernel/index';
import type { ChatMessages } from '../messages';

export const gatewayParams = {
  servers: ref({ title: 'Room servers', help: 'The group that assigns sequence numbers to messages.' }),
  history: ref({ title: 'History', help: 'The store from which devices get what they have missed.' }),
  users: ref({ title: 'Users', help: 'The service that logs clients in, and is told who is online.' }),
  handshakesPerSec: real({
    title: 'Connection rate limit',
    help: 'How many connections a gateway can open in a second.',
    unit: '/s',
    min: 1,
    max: 100_000,
    default: 500,
    logScale: true,
  }),
  backlog: int({
    title: 'Accept queue',
    help: 'How many clients may queue for their connection. Others are rejected.',
    unit: 'clients',
    min: 1,
    max: 100_000,
    default: 1000,
    high: 'devices time out in the queue.',
    logScale: true,
  }),
  loginRows: int({
    title: 'Rows read per login',
    help: 'A client that resumes by sequence number needs one row, its session. A full login also reads its profile, rooms and contacts.',
    unit: 'rows',
    min: 1,
    max: 1000,
    default: 1,
    high: 'the users database limits how fast clients reconnect.',
    logScale: true,
  }),
  roomSize: int({
    title: 'Idle clients per room',
    help: 'This many idle clients see each other’s presence: who is online.',
    unit: 'clients',
    min: 1,
    max: 1000,
    default: 100,
    logScale: true,
  }),
  gathersPresence: onOff({
    title: 'Batch presence updates',
    help: 'A client gets one update a second with all who came online, instead of one for each of them.',
    default: true,
  }),
  virtualNodes: int({
    title: 'Virtual nodes per room server',
    help: 'Number of virtual nodes that each room server has on the hash ring.',
    unit: 'vnodes',
    min: 1,
    max: 1000,
    default: 100,
    logScale: true,
  }),
  startMs: real({
    title: 'Startup time',
    help: 'How long it takes until a new process runs after the old one has ended.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 60_000,
  }),
  numbersItself: onOff({
    title: 'Gateways assign sequence numbers',
    help: 'Each gateway counts the messages of a room itself.',
    default: false,
    breaks: 'Two gateways assign the same sequence number to different messages.',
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
