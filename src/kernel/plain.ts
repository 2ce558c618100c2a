/**
 * Plain data: everything in a world. It is a tree of objects, arrays, maps, sets and typed arrays. It contains no
 * closures, class instances or promises, and no mutable object is referenced twice. Therefore a world can be copied,
 * compared, hashed and sent to another thread.
 */
export type Plain =
  | null
  | undefined
  | boolean
  | number
  | string
  | readonly Plain[]
  | { readonly [field: string]: Plain }
  | ReadonlyMap<string | number, Plain>
  | ReadonlySet<string | number>
  | Float64Array
  | Int32Array
  | Uint8Array;

/**
 * A value that never changes after it was made. Checkpoints share it instead of copying it; it may be referenced
 * from many places.
 */
export type Shared = {
  readonly $shared: true;
};

/** A large shared value, split into pages. Values may share a page; the checkpoints' memory budget counts it once. */
export type Paged = Shared & { readonly $pages: readonly Int32Array[] };

/** An append-only list: checkpoints share `items` and keep their own `length`. */
export type AppendLog<T> = {
  readonly $log: true;
  items: T[];
  length: number;
};

/** An empty append-only log. Its items must never change after they were appended. */
export function createLog<T>(): AppendLog<T> {
  return { $log: true, items: [], length: 0 };
}

/**
 * Appends in O(1). Another world may have continued from the same checkpoint and already appended to the shared list.
 * Then the part before `length` is copied first, so that branches never see each other's items.
 */
export function appendToLog<T>(log: AppendLog<T>, item: T): void {
  if (log.items.length !== log.length) log.items = log.items.slice(0, log.length);
  log.items.push(item);
  log.length++;
}

/** The item at a position, or undefined beyond either end. */
export function logItem<T>(log: AppendLog<T>, index: number): T | undefined {
  return index >= 0 && index < log.length ? log.items[index] : undefined;
}

/** A deep copy of plain data that shares `Shared` values and the items of append-only logs. */
export function copyPlain<T>(value: T): T {
  return copy(value) as T;
}

function copy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return copyArray(value);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null)
    return copyObject(value as Record<string, unknown>);
  if (value instanceof Map) {
    const map = new Map<unknown, unknown>();
    for (const [key, item] of value) map.set(key, copy(item));
    return map;
  }
  if (value instanceof Set) return new Set(value);
  if (ArrayBuffer.isView(value) && !(value instanceof DataView)) return (value as Float64Array).slice();
  throw new Error(`A world may hold plain data only, not a ${className(value)}.`);
}

function copyArray(from: readonly unknown[]): unknown[] {
  // The engine treats a slice as an array without holes, which is faster.
  const to = from.slice();
  for (let i = 0; i < to.length; i++) {
    const item = to[i];
    if (typeof item === 'object' && item !== null) to[i] = copy(item);
  }
  return to;
}

function copyObject(from: Record<string, unknown>): unknown {
  if (from.$shared === true) return from;
  if (from.$log === true) return { $log: true, items: from.items, length: from.length };
  // An object that is filled field by field becomes a slow dictionary from about twenty fields on.
  const to = { ...from };
  for (const field in to) {
    const item = to[field];
    if (typeof item === 'object' && item !== null) to[field] = copy(item);
  }
  return to;
}

function className(value: object): string {
  const made: unknown = value.constructor;
  return typeof made === 'function' ? made.name : 'value without a prototype';
}

/**
 * Finds violations of the rules of plain data: a function, a class instance, or a mutable object that is referenced
 * twice. It visits everything, so it is meant for tests.
 * @returns a sentence with the path of each violation; empty when there is none
 */
export function findNonPlainData(root: unknown): string[] {
  const findings: string[] = [];
  const seen = new Map<object, string>();
  const visit = (value: unknown, path: string): void => {
    if (typeof value === 'function' || typeof value === 'symbol')
      findings.push(`${path} is a ${typeof value}`);
    if (typeof value !== 'object' || value === null) return;
    const record = value as Record<string, unknown>;
    // A typed array without items cannot change.
    if (record.$shared === true || (ArrayBuffer.isView(value) && value.byteLength === 0)) return;
    const before = seen.get(value);
    if (before !== undefined) {
      findings.push(`${path} is the same object as ${before}`);
      return;
    }
    seen.set(value, path);
    if (ArrayBuffer.isView(value) && !(value instanceof DataView)) return;
    if (record.$log === true) return;
    if (value instanceof Map) for (const [key, item] of value) visit(item, `${path}(${String(key)})`);
    else if (value instanceof Set) for (const item of value) visit(item, `${path}{}`);
    else {
      const prototype: unknown = Object.getPrototypeOf(value);
      if (!Array.isArray(value) && prototype !== Object.prototype && prototype !== null) {
        findings.push(`${path} is a ${className(value)}`);
      }
      for (const field of Object.keys(value)) visit(record[field], `${path}.${field}`);
    }
  };
  visit(root, 'world');
  return findings;
}
