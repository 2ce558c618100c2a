/** An audit log: records the decisions of gateways. It keeps the newest records, and totals over all of them. */
import { counter, defineNode, onOff, type Asked, type Context } from '../../../kernel/index';
import { createStation } from '../../toolkit/station';
import { stationParams } from '../../toolkit/params/station';
import { workerPool } from '../../toolkit/traits/worker-pool';
import { AUDIT_LOG } from '../kinds';
import type { AuditMessages } from '../messages';
import { addToSums } from './sums';
import type { AuditState } from './state';

const params = {
  ...stationParams,
  skipsRepeats: onOff({
    title: 'Deduplicate records',
    help: 'A gateway resends records until they are acknowledged. The log detects duplicates by their sequence numbers.',
    default: true,
    breaks: 'when an ack is lost, requests are recorded twice',
  }),
};

export type AuditContext = Context<typeof params, AuditMessages>;

function write(ctx: AuditContext, { durable }: AuditState, message: Asked<AuditMessages>): void {
  const { records } = message.body;
  const highest = (stream: string): number => durable.highest.get(stream) ?? 0;
  const added = records.filter(({ stream, number }) => !ctx.params.skipsRepeats || number > highest(stream));
  for (const record of added) {
    durable.highest.set(record.stream, Math.max(record.number, highest(record.stream)));
    addToSums(durable.sums, record);
  }
  durable.count += added.length;
  if (added.length > 0) durable.newest = added;
  ctx.count('written', added.length);
  ctx.reply(message, 'completed', { confirmed: records.at(-1)?.number ?? 0 });
}

export const kind = defineNode<typeof params, AuditState, AuditMessages>({
  kind: AUDIT_LOG,
  title: 'Audit log',
  params,
  metrics: {
    written: counter('records', 'records written'),
  },
  traits: [workerPool(['audit'], write)],
  disk: () => ({ count: 0, highest: new Map(), newest: [], sums: new Map() }),
  state: (_ctx, durable) => ({ durable, station: createStation() }),
  expects: { received: { audit: 'records' } },
  unaffectedBy: { skew: 'keeps no clock' },
});
