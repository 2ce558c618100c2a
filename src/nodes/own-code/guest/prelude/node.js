// The API of a node: messages, calls, the disk, and what it shows and claims.
import { effect } from './effects.js';
import {
  AT,
  bug,
  dropped,
  failedCalls,
  here,
  lineOfError,
  nearest,
  needFunction,
  NodeError,
  single,
} from './errors.js';
import { start } from './host.js';
import { diskJson, fromDisk, messageJson, plain, sorted, stringify, words, written } from './json.js';
import { sitesOf } from './sites.js';
import { arm, disarm } from './timers.js';
import { inLine, quoted, warn, warnOfChanges } from './warnings.js';

/** @typedef {{ type?: unknown, msg_id?: unknown, in_reply_to?: unknown, code?: number, text?: string }} Body */
/** @typedef {PromiseWithResolvers & { dest: string, timer: number, line: number }} Call */
/** @typedef {{ promise: Promise<Body>, resolve: (body: Body) => void, reject: (error: Error) => void }} PromiseWithResolvers */

/** @type {Map<unknown, (body: Body, from: string) => unknown>} */
export const handlers = new Map();
/** Messages that need no handler, and wait for one. @type {Map<unknown, [Body, string]>} */
export const early = new Map();
/** @type {Map<string, string>} */
export const disk = new Map();
/** @type {Map<unknown, Call>} */
const calls = new Map();
const OwnPromise = Object(Promise);
let [lastCall, role] = [0, ''];
/** @type {() => unknown} */
let view = () => null;

export const shown = () => stringify(view(), plain) ?? 'null';

/**
 * @param {unknown} dest
 * @param {Body} body
 * @param {number} line
 * @param {boolean} [isWritten] the program made the JSON
 * @param {object} [handler] it returned the body. A reply has no line of its own, so a warning names that of its handler
 * @param {number} [origin] the line at which the error that it carries began
 * @returns {number} the line that a cause names for it
 */
export function send(dest, body, line, isWritten, handler, origin = 0) {
  if (typeof dest !== 'string')
    throw new TypeError(`The receiver must be a name such as "n2", not ${words([dest])}`);
  if (typeof body.type !== 'string') throw new TypeError("A message needs a type, as in { type: 'gossip' }");
  // A look at the whole stack is too slow for the many messages between nodes.
  const sites = line > 0 && dest[0] !== 'n' ? sitesOf(body.type, line) : origin && [origin, 0];
  let json;
  try {
    json = messageJson(body, isWritten);
  } catch (error) {
    if (sites && error instanceof TypeError && lineOfError(error) === line) error.stack = AT + sites[0];
    throw error;
  }
  if (written.changes) {
    const at = handler ? (Reflect.get(handler, 'lineNumber') ?? 0) : line;
    warnOfChanges(
      at,
      `The message ${quoted(body.type)}${inLine(at, handler ? 'from the handler in' : 'in')}`,
    );
  }
  const rest = sites ? json + '\t' + sites.join('\t') : json;
  effect('s\t' + line + '\t' + stringify(dest) + '\t' + stringify(body.type) + '\t' + rest);
  return sites ? sites[0] : line;
}

/** @param {Call} call @param {number | undefined} code @param {string | undefined} text */
function failCall(call, code, text) {
  const error = new NodeError(code, text, call.line);
  failedCalls.set(error, call.promise);
  call.reject(error);
}

export const node = {
  id: '',
  ids: [''],
  peers: [''],
  /** @param {string} type @param {(body: Body, from: string) => unknown} handler */
  on(type, handler) {
    needFunction(handler, 'node.on');
    if (typeof type !== 'string') throw new TypeError("node.on needs one type, as in node.on('read', …)");
    if (handlers.has(type)) throw new TypeError(`"${type}" has a handler already: join the two`);
    handlers.set(type, handler);
    const came = early.get(type);
    if (came) void Promise.resolve().then(() => handler(...came));
  },
  /** A request that is passed on loses its number, since nobody waits. @param {string} dest @param {Body} body */
  send(dest, body) {
    send(dest, body && body.msg_id === undefined ? body : { ...body, msg_id: undefined }, here());
  },
  /** @param {string} dest @param {Body} body */
  rpc(dest, body, timeoutMs = 1_000) {
    if (!(timeoutMs >= 0)) throw new TypeError('The timeout of node.rpc must be a number of milliseconds');
    // Answers to the calls of an earlier start must not fit new calls.
    const id = start.starts * 1e7 + ++lastCall;
    const line = here();
    const site = send(dest, { ...body, msg_id: id, in_reply_to: undefined }, line);
    /** @type {Call} */
    const call = OwnPromise.withResolvers();
    const late = () => {
      calls.delete(id);
      failCall(call, 0, `${dest} did not answer in time`);
    };
    call.dest = dest;
    call.line = site;
    call.timer = arm('rpc timeout', late, timeoutMs, line);
    calls.set(id, call);
    return call.promise;
  },
  /** @param {number} code */
  error(code, text = '') {
    if (!Number.isInteger(code))
      throw new TypeError("node.error needs a code first, as in node.error(11, 'no leader')");
    return new NodeError(code, text);
  },
  disk: {
    /** @param {unknown} key */
    get(key) {
      const json = disk.get(keyOf(key));
      return json ? fromDisk(json) : undefined;
    },
    /** @param {unknown} key @param {unknown} value */
    set(key, value) {
      store(key, value, here());
    },
    /** @param {unknown} key */
    delete(key) {
      store(key, undefined, here());
    },
  },
  /** @param {() => unknown} shown */
  show(shown) {
    needFunction(shown, 'node.show');
    view = shown;
  },
  /** @param {unknown} name */
  role(name) {
    if (name !== role) effect('r\t0\t' + stringify((role = String(name ?? ''))));
  },
  /** @param {unknown} about @param {unknown} value */
  agree(about, value) {
    const name = typeof about === 'string' ? about : words([about]);
    effect('a\t' + here() + '\t' + stringify(name) + '\t' + (stringify(value, sorted) ?? 'null'));
  },
};
Object.assign(globalThis, { node });

/** @param {unknown} key @param {unknown} value @param {number} line */
function store(key, value, line) {
  const [name, json] = [keyOf(key), diskJson(value)];
  if (written.changes) {
    const at = nearest();
    warnOfChanges(at, `The disk key ${quoted(name)}${inLine(at)}`);
  }
  if (json) disk.set(name, json);
  else disk.delete(name);
  effect('d\t' + line + '\t' + stringify(name) + '\t' + json);
}

/** @param {string} what */
function warnOfKey(what) {
  const line = nearest();
  warn(line, 'key', `The disk key${inLine(line)} is ${what}.`);
}

/** @param {unknown} key */
function keyOf(key) {
  const name = String(key);
  if (typeof key !== 'object') return name;
  if (key instanceof Date)
    warnOfKey('a date. All dates within a second are the same key: use date.getTime()');
  else if (/\[object \w+\]/.test(name))
    warnOfKey('an object. All plain objects are the same key: use JSON.stringify(key)');
  return name;
}

/** @param {string} src @param {Body} body */
function endCall(src, body) {
  const call = calls.get(body.in_reply_to);
  if (call?.dest !== src) return;
  calls.delete(body.in_reply_to);
  disarm(call.timer);
  if (body.type === 'error') failCall(call, body.code, body.text);
  else call.resolve(body);
}

/** @param {{ src: string, body: Body }} message */
export function receive({ src, body }) {
  if (body.in_reply_to !== undefined) return endCall(src, body);
  const { type, msg_id: id } = body;
  const handler = handlers.get(type);
  /** @param {unknown} thrown */
  const refuse = (thrown) => {
    const error = single(thrown);
    if (error instanceof NodeError) {
      const reply = { type: 'error', code: error.code, text: error.message, in_reply_to: id };
      if (id === undefined) dropped(error);
      else send(src, reply, 0, false, undefined, lineOfError(error));
      return;
    }
    // What is wrong with an answer shows only after its handler has returned.
    if (error instanceof Error && `${error.stack}`.endsWith(AT + 0))
      error.stack = AT + Reflect.get(handler ?? {}, 'lineNumber');
    bug(error);
  };
  /** @param {unknown} result */
  const answer = (result) => {
    if (result instanceof NodeError) return refuse(result);
    if (id === undefined) return;
    const fields = typeof result === 'object' && !Array.isArray(result) ? result : null;
    send(src, { ...fields, type: type + '_ok', msg_id: undefined, in_reply_to: id }, 0, false, handler);
  };
  if (!handler && type === 'topology') early.set(type, [body, src]);
  else if (!handler)
    return bug(
      `no handler for "${type}" from ${src}. Add node.on('${type}', …)${start.isRunning ? ' before the first await' : ''}`,
    );
  try {
    const result = handler?.(body, src);
    if (result instanceof Promise) result.then(answer).catch(refuse);
    else answer(result);
  } catch (error) {
    refuse(error);
  }
}
