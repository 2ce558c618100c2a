/** Collects the inputs that the simulation rejected, with the reasons, so that they can be reported to the user. */
import type { Input } from '../../kernel/shared/input';

/** A rejected input, and the reason. */
interface Rejection {
  input: Input;
  sentence: string;
}

/** The rejections on one branch, by input id. Another branch may accept the same input. */
export type Rejections = Map<string, Rejection>;

/** The rejections that stay valid when the inputs differ from a time on. The replay decides the later ones again. */
export function rejectionsBefore(rejections: Rejections, us: number): Rejections {
  return new Map([...rejections].filter(([, { input }]) => input.atUs < us));
}

/** A replay rejects the same inputs again, so each is reported only once. */
export class Refusals {
  private unreported: Rejection[] = [];
  private readonly seenIds = new Set<string>();
  private readonly ofCurrentBranch: () => Rejections;

  constructor(ofCurrentBranch: () => Rejections) {
    this.ofCurrentBranch = ofCurrentBranch;
  }

  record(input: Input, sentence: string): void {
    this.ofCurrentBranch().set(input.id, { input, sentence });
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
    return this.ofCurrentBranch().get(id)?.sentence;
  }

  /** Called when an input has been edited, so that a new rejection of it is reported. */
  forget(id: string): void {
    this.seenIds.delete(id);
  }
}
