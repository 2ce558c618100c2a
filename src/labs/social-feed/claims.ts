import type { Claims, RunView } from '../../scenario/lab/types';
import { msAsSeconds, whole } from '../claim-words';
import { LIMITS } from './experiments';

/** The work that the run has really done. */
const workOf = (run: RunView): number => run.count('feedWrites') + run.count('posts.authorsAsked');

export const claims: Claims = {
  celebrity: (run, other) => {
    const took = run.mean('burstMs');
    const [waited, instead] = [run, other].map((view) => view.quantile('deliveryMs', 1));
    return {
      held:
        took > 1000 * LIMITS.fanOutSec &&
        took < 10_500 &&
        waited > 5000 &&
        instead < 600 &&
        other.count('celebritySeen') > 0,
      says: `Her photo took ${msAsSeconds(took)}, and other posts up to ${msAsSeconds(waited)}; by hybrid, ${msAsSeconds(instead)}.`,
    };
  },
  fetch: (run) => {
    const [before, after] = [run.mean('posts.behindSec', 6, 7), run.mean('posts.behindSec', 9, 12)];
    // A read gets its page some 60 ms after its feed is looked up, so the last ones may still be on their way.
    const reads = ['f1', 'f2', 'f3'].reduce((sum, id) => sum + run.count(`${id}.looks`, 8, 11.9), 0);
    const without = Math.max(0, reads - run.count('celebritySeen', 8, 12));
    return {
      held: before >= 3 && after === 0 && reads > 0 && without === 0,
      says: `Posts were ${whole(before)} s late, and then ${whole(after)} s. From 8 s on, ${whole(reads - without)} of ${whole(reads)} reads showed her photo.`,
    };
  },
  'writer-down': (run) => {
    const [waited, failed] = [run.quantile('deliveryMs', 1), run.count('errorsPerSec')];
    const reached = run.count('feedWrites') / 75;
    return {
      held: waited > 4000 && failed === 0 && reached === run.count('posts.posted'),
      says: `Posts were queued up to ${msAsSeconds(waited)}, and ${whole(failed)} requests failed. ${whole(reached)} of ${whole(run.count('posts.posted'))} posts reached their feeds.`,
    };
  },
  'hot-feed': (run, other) => {
    const [all, bounded, gaps] = [
      run.count('hotWrites'),
      other.count('hotWrites'),
      other.count('posts.hotGaps'),
    ];
    return {
      held: all === run.count('posts.ready') && bounded > 0 && bounded < all / 5 && bounded + gaps === all,
      says: `The hot feed got ${whole(all)} writes; with the limit ${whole(bounded)}, and ${whole(gaps)} posts were dropped.`,
    };
  },
  answer: (run, other) => ({
    held: !run.held('answer-after-post') && other.held('answer-after-post') && other.count('answersHeld') > 0,
    says: `${whole(run.count('answersEarly'))} reads showed the reply without the photo; in the other run, ${whole(other.count('answersHeld'))} held it back.`,
  }),
  pull: (run, other) => {
    const ratio = workOf(run) / workOf(other);
    return {
      held: run.count('feedWrites') === 0 && ratio > 4.5 && ratio < 5.5,
      says: `Pull queried ${whole(workOf(run))} authors, and push wrote ${whole(workOf(other))} ids into feeds.`,
    };
  },
  'by-follow': (run) => {
    const [push, pull, hybrid] = ['push', 'pull', 'hybrid'].map((way) => run.count(`posts.${way}Cost`));
    return {
      held: workOf(run) > 0 && workOf(run) < Math.min(push, pull, hybrid),
      says: `Per-follow cost ${whole(workOf(run))}; push ${whole(push)}, hybrid ${whole(hybrid)}, and pull ${whole(pull)}.`,
    };
  },
  overtakes: (run, other) => {
    const [early, posted, ready] = ['photos.tooEarly', 'posts.posted', 'posts.ready'].map((one) =>
      run.count(one),
    );
    return {
      held: early > 0 && ready === posted && run.held('ready-has-sizes') && other.count('posts.ready') === 0,
      says: `${whole(early)} jobs came too early. ${whole(ready)} of ${whole(posted)} photos were published; without retries, ${whole(other.count('posts.ready'))}.`,
    };
  },
  'ready-early': (run, other) => {
    const [first, second] = [run, other].map((view) =>
      view.held('ready-has-sizes') ? 'no photo' : 'a photo',
    );
    return {
      held: !run.held('ready-has-sizes') && other.held('ready-has-sizes') && other.count('posts.ready') > 0,
      says: `After the first size, ${first} was published with missing sizes; after all four, ${second}.`,
    };
  },
  deleted: (run, other) => ({
    held:
      !run.held('deleted-not-shown') && other.held('deleted-not-shown') && other.count('deletedHidden') > 0,
    says: `${whole(run.count('deletedShown'))} readers saw the deleted photo; with the check, ${whole(other.count('deletedShown'))}, though ${whole(other.count('deletedHidden'))} had its id.`,
  }),
};
