/** Buffers the writes of a restore on top of `localStorage`, so that nothing is stored until all entries are merged. */
import { canonical } from '../../../challenges/shared/fairness';
import {
  serializeVersioned,
  isNewer,
  keysWithPrefix,
  readText,
  loadFields,
  type Fields,
  type StorageFormat,
} from '../../state/storage/storage';

/** All entries of a backup are stored in this version. */
export const ENTRY_FORMAT: StorageFormat = { subject: 'entry', version: 1, migrations: { 0: (old) => old } };

export class RestorePlan {
  /** The time of the backup. */
  readonly savedAtMs: number;
  /** The entries of the backup. */
  readonly theirs: Fields;
  /** Counts the writes that change something. */
  changeCount = 0;
  private readonly pendingWrites = new Map<string, Fields>();

  constructor(savedAtMs: number, theirs: Fields) {
    this.theirs = theirs;
    this.savedAtMs = savedAtMs;
  }

  has(name: string): boolean {
    return this.pendingWrites.has(name) || readText(name) !== null;
  }

  read(name: string): Fields {
    return this.pendingWrites.get(name) ?? loadFields(name, ENTRY_FORMAT);
  }

  keysStartingWith(prefix: string): string[] {
    return [
      ...keysWithPrefix(prefix),
      ...[...this.pendingWrites.keys()].filter((name) => name.startsWith(prefix)),
    ];
  }

  /** Skips the write if it changes nothing, or if a newer version of the page has written the entry. */
  write(name: string, fields: Fields): void {
    if (isNewer(readText(name), ENTRY_FORMAT) || canonical(fields) === canonical(this.read(name))) return;
    this.pendingWrites.set(name, fields);
    this.changeCount++;
  }

  serialize(): Map<string, string> {
    return new Map(
      [...this.pendingWrites].map(([name, fields]) => [name, serializeVersioned(fields, ENTRY_FORMAT)]),
    );
  }
}
