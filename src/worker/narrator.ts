/** The narration, for one run: sent when it has changed. Loaded at the first action. */
import type { Narration } from '../protocol/messages';
import type { Session } from '../run/session';
import { narrate, Without } from '../run/narration/index';
import type { ChartContext } from '../scenario/signals';

export class Narrator {
  private readonly without = new Without();
  /** The line that the page has, as text. The page begins with none. */
  private sent = 'null';

  /** The last line lacks its comparison with the run without the action. Each further line takes that run further. */
  get isBehind(): boolean {
    return this.without.isBehind;
  }

  /** The line, when it is not what the page has; null for none. */
  news(session: Session, charts: ChartContext): Narration | null | undefined {
    this.without.isBehind = false;
    const narration = narrate(session, this.without, charts);
    const text = JSON.stringify(narration);
    if (text === this.sent) return undefined;
    this.sent = text;
    return narration;
  }
}
