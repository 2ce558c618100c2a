/** The display of a vote. It asks the store for the counts, and says whether their sum is final. */
import { defineNodeKind, type Context, type MetricSpec } from '../../../kernel/contract';
import { isAnswered } from '../../../kernel/message';
import { ref } from '../../../kernel/params';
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
    shown: { type: 'gauge', of: 'knowledge', unit: 'votes', help: 'votes on the display', better: 'neither' },
    ...Object.fromEntries(
      OPTIONS.map((name): [string, MetricSpec] => [
        `shown${name}`,
        {
          type: 'gauge',
          of: 'knowledge',
          unit: 'votes',
          help: `votes for ${name} on the display`,
          better: 'neither',
        },
      ]),
    ),
    missed: {
      type: 'counter',
      unit: 'updates',
      help: 'updates for which the store gave no counts',
      better: 'less',
    },
    final: {
      type: 'gauge',
      of: 'memory',
      unit: '',
      help: '1 while the display calls the result final',
      better: 'neither',
    },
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
