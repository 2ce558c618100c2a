/** Collects the inputs that the simulation rejected, with the reasons, so that they can be reported to the user. */
import type { Input } from '../../kernel/input';

/** A rejected input, and the reason. */
interface Rejection {
  input: Input;
  sentence: string;
}

/** A replay rejects the same inputs again, so each is reported only once. */
export class Refusals {
  private unreported: Rejection[] = [];
  private readonly seenIds = new Set<string>();
  private readonly byId = new Map<string, Rejection>();

  record(input: Input, sentence: string): void {
    this.byId.set(input.id, { input, sentence });
    if (this.seenIds.has(input.id)) return;
    this.seenIds.add(input.id);
    this.unreported.push({ input, sentence });
  }

  /** Returns and clears the rejections since the last call. */
  take(): Rejection[] {
    return this.unreported.splice(0);
  }

  /** Why an input was rejected; undefined when it took effect, or has not been reached. */
  reasonFor(id: string): string | undefined {
    return this.byId.get(id)?.sentence;
  }

  /** Called when the inputs differ from a time on. The replay decides again which of the later ones are rejected. */
  invalidateFrom(us: number): void {
    for (const [id, { input }] of this.byId) if (input.atUs >= us) this.byId.delete(id);
  }

  /** Called when an input has been edited, so that a new rejection of it is reported. */
  forget(id: string): void {
    this.seenIds.delete(id);
  }
}
