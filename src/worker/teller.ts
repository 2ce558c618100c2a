/** The line that speaks, for one run: sent when it has changed. Loaded at the first action. */
import type { Told } from '../protocol/messages';
import type { Session } from '../run/session';
import { tell, Without } from '../run/narration/index';
import type { ChartContext } from '../scenario/signals';

export class Teller {
  private readonly without = new Without();
  /** The line that the page has, as text. The page begins with none. */
  private sent = 'null';

  /** The last line lacks its comparison with the run without the action. Each further line takes that run further. */
  get isBehind(): boolean {
    return this.without.isBehind;
  }

  /** The line, when it is not what the page has; null for none. */
  news(session: Session, charts: ChartContext): Told | null | undefined {
    this.without.isBehind = false;
    const told = tell(session, this.without, charts);
    const text = JSON.stringify(told);
    if (text === this.sent) return undefined;
    this.sent = text;
    return told;
  }
}
