/** The checks of a gateway as gates, each with the causes for which it refuses a request. */
import { ORDERS, type Cause, type Stage } from '../../../patterns/edge/index';
import type { Gate } from '../../serving/insides/gates';
import type { GatewayParams } from './state';

/** `isMinor`: it is shown only when it refuses somebody. */
export type Check = Gate & { causes: readonly Cause[]; isMinor?: boolean };

const SIGNED: readonly Cause[] = ['noToken', 'malformed', 'otherAlgorithm', 'badSignature', 'authFailed'];
const OURS: readonly Cause[] = ['otherIssuer', 'otherAudience'];
const IN_TIME: readonly Cause[] = ['notYetValid', 'expired'];

function tokenChecks(params: GatewayParams): Check[] {
  if (params.tokens !== 'verifies') {
    const causes = [...SIGNED, ...OURS, ...IN_TIME, 'revoked' as const];
    return [{ name: 'Token', hint: `asks ${params.auth}`, isOff: params.tokens === 'none', causes }];
  }
  const isOurs = params.checksIssuer && params.checksAudience;
  return [
    { name: 'Signed?', hint: `by ${params.auth}`, isOff: !params.checksSignature, causes: SIGNED },
    {
      name: 'For us?',
      hint: 'issuer, API',
      isOff: !params.checksIssuer && !params.checksAudience,
      causes: OURS,
      isMinor: isOurs,
    },
    { name: 'In time?', hint: 'not expired', isOff: !params.checksExpiry, causes: IN_TIME },
    { name: 'Valid?', hint: 'not revoked', causes: ['revoked'] },
  ];
}

function rightChecks({ policy }: GatewayParams, isOff: boolean): Check[] {
  if (policy === '') return [{ name: 'Rights', hint: 'own data', causes: ['notOwner'] }];
  return [
    { name: 'Low risk?|Risk?', hint: 'of the user', isOff, causes: ['highRisk', 'policyFailed'] },
    { name: 'Allowed?|Role?', hint: 'by the role', isOff, causes: ['noRight'] },
    { name: 'Our device?|Device?', hint: 'to write', isOff, causes: ['unknownDevice'] },
  ];
}

/**
 * A gateway that decides in many steps shows its other stages only where they matter.
 * @param failsOpen it lets requests pass without a decision at present
 */
export function checksOf(params: GatewayParams, failsOpen: boolean): Check[] {
  const isMinor = params.tokens === 'verifies' || params.policy !== '';
  const limit = (name: string, isOn: boolean, perSec: number, cause: Cause): Check[] => [
    { name, hint: `limit ${String(perSec)}/s`, isOff: !isOn, causes: [cause], isMinor: isMinor && !isOn },
  ];
  const stages: Record<Stage, Check[]> = {
    'limit by address': limit('Address', params.addressLimit, params.addressPerSec, 'addressOverLimit'),
    size: [{ name: 'Size', hint: 'of the body', causes: ['tooLarge'], isMinor }],
    authenticate: tokenChecks(params),
    'limit by user': limit('User', params.userLimit, params.userPerSec, 'userOverLimit'),
    authorise: rightChecks(params, failsOpen),
    route: [{ name: 'Route', hint: 'known path', causes: ['noRoute', 'wrongMethod'], isMinor }],
  };
  return ORDERS[params.order].flatMap((stage) => stages[stage]);
}
