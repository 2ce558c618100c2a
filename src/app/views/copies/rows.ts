/** The rows of the table of copies. Pure. */
import type { CopiesPicture } from '../../../nodes/quorum/shown';

export interface CopiesRow {
  keys: number[];
  replicas: readonly string[];
  says: string;
  tone: 'calm' | 'warn' | 'bad';
}

/** With more keys than these, keys with the same replicas share a row. */
const MOST_SINGLE = 6;

/** @param out nodes that cannot be asked */
export function rowsOf(picture: CopiesPicture, out: readonly string[]): CopiesRow[] {
  const rows = new Map<string | number, CopiesRow>();
  for (const [key, replicas] of picture.replicas.entries()) {
    const name = picture.replicas.length > MOST_SINGLE ? replicas.toSorted().join() : key;
    const left = replicas.filter((id) => !out.includes(id)).length;
    const row: CopiesRow = rows.get(name) ?? { keys: [], replicas, ...reserveOf(picture, left) };
    row.keys.push(key);
    rows.set(name, row);
  }
  return [...rows.values()];
}

function reserveOf({ read, write, isSloppy }: CopiesPicture, left: number): Pick<CopiesRow, 'says' | 'tone'> {
  const spare = left - Math.max(read, write);
  if (spare > 0) return { says: `${spare} to spare`, tone: 'calm' };
  if (spare === 0) return { says: 'none to spare', tone: 'warn' };
  if (isSloppy) return { says: 'needs stand-ins', tone: 'warn' };
  if (left >= read) return { says: 'writes fail', tone: 'bad' };
  return { says: left >= write ? 'reads fail' : 'too few copies', tone: 'bad' };
}

export function sayRule({ read, write, replicas }: CopiesPicture): string {
  const copies = String(replicas[0]?.length ?? 0);
  return read === write
    ? `A request needs ${read} of the ${copies} copies of its key.`
    : `Of the ${copies} copies of a key, a read needs ${read} and a write ${write}.`;
}
