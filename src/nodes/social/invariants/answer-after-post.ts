import { defineInvariant, diskOf, type Sent } from '../../../kernel/index';
import { POST_STORE } from '../kinds';
import type { SocialMessages } from '../messages';
import { PAGE, postOf } from '../post-store/state';

export const invariant = defineInvariant({
  id: 'answer-after-post',
  title: 'No reply is shown before its post',
  explain: 'A reader who is given a reply is also given the post that it replies to.',
  on: ['send'],
  observe: (memo, entry, world) => {
    const message = entry.subject as Sent<SocialMessages>;
    if (message.role !== 'reply' || message.type !== 'fetch') return;
    const books = diskOf(world.nodes[world.links[message.link].from], POST_STORE);
    const shown = message.body?.shown ?? [];
    if (!books) return;
    // After a full page, older posts stand on the next one.
    const oldest = shown.length < PAGE ? 1 : shown[PAGE - 1];
    for (const id of shown) {
      const answers = postOf(books, id)?.answers ?? 0;
      if (answers >= oldest && !shown.includes(answers))
        memo.broken ||= `A reader was given the reply to photo ${answers}, but not the photo.`;
    }
  },
  holds: () => 'No reader was given a reply without its post.',
});
