/** The observer's record of the newest messages. A subscriber finds a gap late, and cannot know when it opened. */
import type { Context } from '../../kernel/index';
import type { News } from '../../patterns/pub-sub/index';

type Watching = Pick<Context, 'id' | 'observer' | 'nowUs'>;

const KEPT = 200;

function newestOf({ observer }: Watching): News[] {
  return observer.notes<News[]>('published messages', () => []);
}

export function notePublished(ctx: Watching, news: News): void {
  const newest = newestOf(ctx);
  if (newest.push(news) > 2 * KEPT) newest.splice(0, KEPT);
}

/** A subscriber has missed the messages of a subject between two numbers. */
export function noteMissed(ctx: Watching, subject: number, after: number, before: number): void {
  for (const news of newestOf(ctx)) {
    if (news.subject !== subject || news.number <= after || news.number >= before) continue;
    ctx.observer.backdate(ctx.id, 'missed', news.atUs);
  }
}
