/** Computes the narration of one run, and reports it only when it has changed. Loaded at the user's first action. */
import type { Narration } from '../protocol/messages';
import type { Session } from '../run/session';
import { narrate } from '../run/narration/index';
import type { ChartContext } from '../scenario/lab/signals';

export class Narrator {
  /** The narration that the page has, as JSON. The page begins with none. */
  private sent = 'null';
  /** The id of its example request, which the cards show too. */
  example: number | undefined;

  /** The new narration; null for none, and undefined when the page has it already. */
  update(session: Session, charts: ChartContext): Narration | null | undefined {
    const narration = narrate(session, charts);
    this.example = narration?.example;
    const text = JSON.stringify(narration);
    if (text === this.sent) return undefined;
    this.sent = text;
    return narration;
  }
}
