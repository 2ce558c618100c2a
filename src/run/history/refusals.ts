/** Collects the inputs that had no effect, with the reasons. */
import type { Input } from '../../kernel/input';

/** An input without effect, and the reason. */
interface Refusal {
  input: Input;
  sentence: string;
}

/** A replay refuses the same inputs again, so each refusal is reported only once. */
export class Refusals {
  private untold: Refusal[] = [];
  private readonly told = new Set<string>();

  note(input: Input, sentence: string): void {
    if (this.told.has(input.id)) return;
    this.told.add(input.id);
    this.untold.push({ input, sentence });
  }

  /** The refusals since the last call. */
  take(): Refusal[] {
    return this.untold.splice(0);
  }

  /** An input has changed. If it has no effect again, this is reported again. */
  forget(id: string): void {
    this.told.delete(id);
  }
}
