import { onOff, type Context, type Trait, type WithParams } from '../../../kernel/index';

type Proxy = WithParams & Pick<Context, 'forwardCancellations'>;

function follow(ctx: Proxy): void {
  ctx.forwardCancellations((ctx.params as { dropsCancelled: boolean }).dropsCancelled);
}

/** The switch of a proxy. Its kind must abandon the request of each call whose end `isCancelledByCaller`. */
export const forwardingCancellations: Trait<Proxy, unknown> = {
  params: {
    dropsCancelled: onOff({
      title: 'Forward cancellations',
      help: 'When a caller cancels a request, the next node is told. A request that still waits here is not sent on.',
      default: true,
    }),
  },
  onStart: follow,
  onParams: follow,
};
