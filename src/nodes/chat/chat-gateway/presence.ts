/** A gateway tells who is online: idle clients to each other, and devices to the users service. */
import { US_PER_MS } from '../../../kernel/index';
import { gatheredNotices, singleNotices } from '../../../patterns/chat/index';
import type { Connection, CrowdConnections, GatewayContext, GatewayState } from './state';

/** With a heartbeat each second, about every second one is reported. */
const REPORT_AFTER_US = 1500 * US_PER_MS;

export function reportOnline(ctx: GatewayContext, connection: Connection): void {
  if (ctx.params.users === '' || ctx.nowUs < connection.reportAtUs) return;
  connection.reportAtUs = ctx.nowUs + REPORT_AFTER_US;
  ctx.call(
    ctx.params.users,
    'write',
    { key: connection.device, value: connection.room },
    { policies: 'server' },
  );
}

export function tellCrowd(
  ctx: GatewayContext,
  crowd: string,
  connections: CrowdConnections,
  withNotices: boolean,
): void {
  const { round, open, told } = connections;
  const { gathersPresence, roomSize } = ctx.params;
  const notices = withNotices ? (gathersPresence ? gatheredNotices : singleNotices)(told, open, roomSize) : 0;
  if (withNotices) connections.told = open;
  if (notices > 0) ctx.count('presenceNotices', notices);
  ctx.send(crowd, 'opened', { round, open, notices });
}

export function sendGathered(ctx: GatewayContext, { crowds }: GatewayState): void {
  for (const [crowd, connections] of crowds)
    if (connections.told < connections.open) tellCrowd(ctx, crowd, connections, true);
}
