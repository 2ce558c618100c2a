/** The display of a vote. It asks the store for the counts, and says whether their sum is final. */
import { counter, defineNodeKind, gauge, isAnswered, ref } from '../../../kernel/index';
import type { Context, MetricSpec } from '../../../kernel/index';
import { OPTIONS } from '../../../patterns/tally/index';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import { VOTE_DISPLAY } from '../kinds';
import type { Report, VotingMessages } from '../messages';
import { keepNewest, total, VOTING } from '../reports';
import { shownVotes, statusOf } from './status';

const params = { store: ref({ title: 'Store', help: 'The node that has the counts.' }) };

export type DisplayState = { reports: Map<number, Report>; lookedAtUs: number };

const LOOK_US = 250_000;

export const kind = defineNodeKind({
  kind: VOTE_DISPLAY,
  title: 'Display',
  glyph: 'server',
  policies: [timeoutPolicy],
  params,
  metrics: {
    shown: gauge('votes', 'votes on the display', 'neither', 'knowledge'),
    ...Object.fromEntries(
      OPTIONS.map((name): [string, MetricSpec] => [
        `shown${name}`,
        gauge('votes', `votes for ${name} on the display`, 'neither', 'knowledge'),
      ]),
    ),
    missed: counter('updates', 'updates for which the store gave no counts', 'less'),
    final: gauge('', '1 while the display calls the result final', 'neither', 'memory'),
  },
  boot: (ctx: Context<typeof params, VotingMessages>): DisplayState => {
    ctx.usePolicies('store', [{ id: 'timeout', params: { timeoutMs: 1000 } }]);
    ctx.setTimer('look', LOOK_US);
    return { reports: new Map(), lookedAtUs: ctx.nowUs };
  },
  expects: { answers: { standings: 'reports' } },
  onMessage: (ctx, _state, message) => {
    if (message.role !== 'note') ctx.reply(message, 'failed');
  },
  onTimer: (ctx, state, timer) => {
    state.lookedAtUs = ctx.nowUs;
    ctx.call(ctx.params.store, 'standings', null, { policies: 'store', control: true });
    ctx.repeatTimer(timer, LOOK_US);
  },
  onOutcome: (ctx, state, end) => {
    if (end.type !== 'standings' || !isAnswered(end)) {
      ctx.count('missed');
      return;
    }
    keepNewest(state.reports, end.answer.reports);
    const votes = shownVotes(state);
    ctx.gauge('shown', total(votes));
    for (const [i, name] of OPTIONS.entries()) ctx.gauge(`shown${name}`, votes[i]);
    ctx.gauge('final', statusOf(state).tone === 'good' ? 1 : 0);
  },
  face: (state) => ({
    headline: { value: total(shownVotes(state)), unit: 'votes shown', help: 'the sum over all options' },
    chip: statusOf(state),
    meters: [],
  }),
  inspect: (state) => ({
    says: statusOf(state).text,
    votes: Object.fromEntries(shownVotes(state).map((votes, i) => [OPTIONS[i], votes])),
  }),
  tells: {
    harm: [
      {
        metric: 'missed',
        one: 'update of the display has failed',
        many: 'updates of the display have failed',
      },
    ],
    missed: 'nobody sees the result',
    goesOn: VOTING,
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
  roots: ['look'],
  steps: { events: { look: '{me} asks for the standings' } },
});
