/** A policy engine: makes authorisation decisions for gateways. It keeps the risk level of each user on disk. */
import { choice, counter, defineNode, onOff, withHarm } from '../../../kernel/index';
import type { Asked, Context, NodeAction } from '../../../kernel/index';
import { authorise, grants, roleOf, type AccessVerdict } from '../../../patterns/access/index';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { workerPool } from '../../toolkit/traits/worker-pool';
import { POLICY_ENGINE } from '../kinds';
import type { PolicyMessages } from '../messages';
import { userName } from '../site';
import type { EngineState } from './state';

const params = {
  ...stationParams,
  checksRoles: onOff({
    title: 'Check roles (RBAC)',
    help: 'Denies a request that the user’s role does not allow.',
    default: true,
    breaks: 'every user with a valid token has all permissions',
  }),
  risk: choice({
    title: 'Risk score',
    help: 'What raises a user’s risk score. While it is high, all requests of the user are denied.',
    options: [
      { value: 'ignored', title: 'ignored', help: 'the score does not affect decisions' },
      { value: 'alerts', title: 'set by hand', help: 'an operator raises it after an alert' },
      {
        value: 'devices',
        title: 'raised by unknown devices',
        help: 'a request from an unmanaged device also raises it',
      },
    ],
    default: 'alerts',
  }),
};

export type EngineContext = Context<typeof params, PolicyMessages>;

const VERDICTS: Readonly<Record<AccessVerdict, string>> = {
  allowed: 'allows it: the user’s role has the permission',
  noRight: 'denies it: the user’s role lacks the permission',
  unknownDevice: 'denies it: the device is not managed',
  highRisk: 'denies it: the user’s risk score is high',
};

function answer(ctx: EngineContext, { durable }: EngineState, message: Asked<PolicyMessages>): void {
  const { user, permission, isManaged } = message.body;
  const { checksRoles } = ctx.params;
  if (ctx.params.risk === 'devices' && !isManaged) durable.risky.add(user);
  const verdict = authorise(
    message.body,
    ctx.params.risk !== 'ignored' && durable.risky.has(user),
    checksRoles,
  );
  ctx.count(verdict === 'allowed' ? 'allowed' : 'denied');
  if (verdict === 'allowed' && !grants(roleOf(user), permission)) ctx.count('beyondRole');
  ctx.explain?.(
    message.request,
    verdict === 'allowed' ? verdict : 'denied',
    `{${ctx.id}} ${verdict === 'allowed' && !checksRoles ? 'allows it without checking the user’s role' : VERDICTS[verdict]}.`,
  );
  ctx.reply(message, 'completed', { verdict });
}

function riskAction(isHigh: boolean, help: string): NodeAction<EngineState, typeof params, PolicyMessages> {
  const level = isHigh ? 'high' : 'low';
  const titleFor = (user: string): string => `${isHigh ? 'Raise' : 'Lower'} ${user}’s risk score`;
  return {
    title: titleFor(userName(0)),
    titleFor,
    help: `${help} On the command line a name may follow.`,
    takesText: true,
    refuse: (_state, { risk }) => (risk === 'ignored' ? 'This policy ignores risk scores.' : null),
    run: (ctx, { durable: { risky } }, text) => {
      const user = text === '' ? userName(0) : text;
      if (risky.has(user) === isHigh) return `The risk score of ${user} is already ${level}.`;
      if (isHigh) risky.add(user);
      else risky.delete(user);
      ctx.log(`sets the risk score of ${user} to ${level}`);
      return null;
    },
  };
}

export const kind = defineNode({
  kind: POLICY_ENGINE,
  title: 'Policy engine',
  params,
  metrics: {
    allowed: counter('requests', 'requests allowed'),
    denied: counter('requests', 'requests denied'),
    beyondRole: withHarm(
      counter('requests', 'requests allowed although the role lacks the permission', 'less'),
      {
        to: 'users',
        one: 'request was allowed beyond the user’s role',
        many: 'requests were allowed beyond the user’s role',
      },
    ),
  },
  traits: [workerPool(['authorise'], answer)],
  disk: () => ({ risky: new Set<string>() }),
  state: (_ctx: EngineContext, durable): EngineState => ({ durable, station: createStation() }),
  expects: { received: { authorise: 'permission' } },
  actions: {
    raiseRisk: riskAction(
      true,
      'An alert says that her account may be compromised. All her requests are denied.',
    ),
    lowerRisk: riskAction(false, 'The alert is resolved.'),
  },
  unaffectedBy: { skew: 'keeps no clock' },
});
