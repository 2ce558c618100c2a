import { onOff, type Context, type Trait, type WithParams } from '../../../kernel/index';

type Caller = WithParams & Pick<Context, 'skipDead'>;

function follow(ctx: Caller): void {
  ctx.skipDead((ctx.params as { skipsDead: boolean }).skipsDead);
}

/** The switch of a caller that marks dead members of a group. A kind that picks members itself asks `ctx.skips`. */
export const skippingDead: Trait<Caller, unknown> = {
  params: {
    skipsDead: onOff({
      title: 'Health checks',
      help: 'An instance that does not respond is marked unhealthy, and gets no calls until it passes a health check.',
      default: true,
    }),
  },
  onStart: follow,
  onParams: follow,
};
