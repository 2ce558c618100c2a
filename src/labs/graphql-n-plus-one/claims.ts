import type { Claims, RunView } from '../../scenario/lab/types';
import { millis } from '../claim-words';

function sqlPerAnswer(run: RunView): number {
  return Math.round(run.mean('api.sqlPerAnswer'));
}

/** @param how the setting of the other run */
const takes =
  (own: number, others: number, how: string): Claims[string] =>
  (run, other) => ({
    held: sqlPerAnswer(run) === own && sqlPerAnswer(other) === others,
    says: `A response took ${sqlPerAnswer(run)} SQL queries, and ${sqlPerAnswer(other)} ${how}.`,
  });

/** @param how the setting of the other run */
const answersWrongly =
  (how: string): Claims[string] =>
  (run, other) => {
    const [own, others] = [run, other].map((view) => view.count('api.wrongAnswers'));
    const errors = run.count('errorsPerSec');
    return {
      held: !run.held('each-gets-its-own') && other.held('each-gets-its-own') && errors === 0,
      says: `${own} responses were wrong, and ${errors} requests failed. ${how} ${others} were wrong.`,
    };
  };

export const claims: Claims = {
  'n-plus-one': takes(11, 2, 'with batching'),
  'slow-database': (run, other) => {
    const [own, others] = [run, other].map((view) => view.mean('api.smallMs', 8));
    const [failed, failedBeside] = [run, other].map((view) => view.count('errorsPerSec'));
    return {
      held: run.count('feed.requests.failed') > 10 && failedBeside === 0 && own > 5 * others,
      says: `${failed} requests failed, and the profile page took ${millis(own)}. With batching ${failedBeside} failed, and it took ${millis(others)}.`,
    };
  },
  'larger-pool': (run, other) => {
    const [own, others] = [run, other].map((view) => view.mean('api.mainMs'));
    const [inDb, inDbBeside] = [run, other].map((view) => view.mean('db.responseTimeMs'));
    return {
      held: own < others && own > others / 3 && inDb > inDbBeside,
      says: `The feed took ${millis(own)} instead of ${millis(others)}. An SQL query spent ${millis(inDb)} in the database instead of ${millis(inDbBeside)}.`,
    };
  },
  'same-authors': takes(5, 13, 'without a cache'),
  'wrong-order': answersWrongly('With rows sorted by key'),
  'shared-loaders': answersWrongly('With new loaders for each request'),
  aliases: (run, other) => {
    const [own, others] = [run, other].map((view) => view.mean('api.smallMs'));
    const refused = other.count('api.overLimit');
    return {
      held: run.count('api.overLimit') === 0 && refused > 20 && own > 10 * others,
      says: `Behind the aliases the profile page took ${millis(own)}. The node limit rejected ${refused} queries, and the profile page took ${millis(others)}.`,
    };
  },
};
