/** A proxy with a web application firewall. It rejects forms that look like known attacks, and forwards the rest. */
import {
  counter,
  defineNode,
  isCancelledByCaller,
  onOff,
  ref,
  type Context,
  type Message,
} from '../../../kernel/index';
import { problemResponse, sentFor } from '../../../patterns/edge/index';
import { looksLikeAttack } from '../../../patterns/web-defences/index';
import { httpRequestIn } from '../../toolkit/http';
import { forward, probeForwarder } from '../../toolkit/routing';
import { forwardingCancellations } from '../../toolkit/traits/forwarding-cancellations';
import { timeout } from '../../toolkit/traits/timeout';
import { attackMetrics, countStopped } from '../attacks';
import { CALL, timeoutParam } from '../calling';
import { formOf, type WebQuestion } from '../messages';

export const params = {
  to: ref({ title: 'Forwards to', help: 'The node that gets the requests.' }),
  filters: onOff({
    title: 'WAF',
    help:
      'A web application firewall (WAF): rejects requests that match the signature of a known attack. It ' +
      'misses variants.',
    default: true,
  }),
  timeoutMs: timeoutParam(800),
};

function onMessage(ctx: Context<typeof params>, _state: object, message: Message): void {
  if (message.role === 'note') return;
  const request: WebQuestion | null = httpRequestIn(message);
  if (
    !request ||
    !ctx.params.filters ||
    !Object.values(formOf(request)).some((text = '') => looksLikeAttack(text))
  ) {
    forward(ctx, ctx.params.to, message, { policies: CALL, serving: message, data: message });
    return;
  }
  countStopped(ctx, request.attack, 'filter');
  if (request.attack === undefined) ctx.count('honestRefused');
  ctx.reply(message, 'rejected', sentFor(request, problemResponse(403, 'The request looks like an attack.')));
}

export const kind = defineNode({
  kind: 'edge-filter',
  title: 'WAF',
  params,
  metrics: {
    honestRefused: counter('requests', 'legitimate requests that matched', 'less'),
  },
  runMetrics: attackMetrics,
  traits: [timeout(CALL), forwardingCancellations],
  state: () => ({}),
  onMessage,
  onProbe: probeForwarder,
  onOutcome: (ctx, _state, { data, status, answer, by }) => {
    if (isCancelledByCaller({ by })) ctx.abandon(data as Message, 'cancelled');
    else ctx.reply(data as Message, by === '' ? status : 'failed', answer);
  },
  unaffectedBy: { skew: 'compares no clocks', slow: 'does no processing of its own' },
});
