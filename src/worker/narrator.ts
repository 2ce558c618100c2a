/** Computes the narration of one run, and reports it only when it has changed. Loaded at the user's first action. */
import type { Narration } from '../protocol/messages';
import type { Session } from '../run/session';
import { narrate, CounterfactualRun } from '../run/narration/index';
import type { ChartContext } from '../scenario/signals';

export class Narrator {
  private readonly comparisonRun = new CounterfactualRun();
  /** The narration that the page has, as JSON. The page begins with none. */
  private sent = 'null';

  /** The comparison run, which omits the user's action, has not caught up yet. Each call of `update` advances it. */
  get isBehind(): boolean {
    return this.comparisonRun.isBehind;
  }

  /** The new narration; null for none, and undefined when the page has it already. */
  update(session: Session, charts: ChartContext): Narration | null | undefined {
    this.comparisonRun.isBehind = false;
    const narration = narrate(session, this.comparisonRun, charts);
    const text = JSON.stringify(narration);
    if (text === this.sent) return undefined;
    this.sent = text;
    return narration;
  }
}
