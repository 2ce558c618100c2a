/**
 * A database: a durable table with workers and a queue. A write takes effect at one instant, which serves as its
 * version; a batch supplies the versions of its writes. A conditional write succeeds only if the version that its
 * writer has read is still the newest. A crash loses queued requests, but no written data.
 */
import {
  appendToLog,
  counter,
  createLog,
  defineNode,
  gauge,
  histogram,
  US_PER_MS,
  withHarm,
} from '../../../kernel/index';
import type { AppendLog, Asked, Context, Received } from '../../../kernel/index';
import { bytesIn } from '../../toolkit/sizes';
import { clientFields } from '../../toolkit/client-fields';
import type { Row as Answer, StoreMessages, Write } from '../../toolkit/messages';
import { createStation, QUEUED } from '../../toolkit/station';
import type { Job, Station } from '../../toolkit/station';
import { DATABASE } from '../../toolkit/kinds';
import { serviceUs, workerPool } from '../../toolkit/traits/worker-pool';
import { dropCancelled, underOverload } from '../../toolkit/dropping';
import { databaseParams } from './params';

export type DatabaseContext = Context<typeof databaseParams, StoreMessages>;

/** A write that has taken effect. */
export type Row = {
  readonly $shared: true;
  readonly key: number;
  readonly value: number;
  /**
   * The time at which the write took effect, or was acknowledged by the cache that buffered it, in microseconds:
   * larger is newer.
   */
  readonly version: number;
};

type Request = Asked<StoreMessages, 'read' | 'write'>;
type WriteRequest = Asked<StoreMessages, 'write'>;

export type DatabaseState = {
  station: Station<Request>;
  durable: { table: Map<number, Row>; log: AppendLog<Row> };
};

function onMessage(ctx: DatabaseContext, state: DatabaseState, message: Received<StoreMessages>): void {
  if (message.type === 'version') {
    // Versions are small and all in memory, so this needs no disk access.
    const { key } = message.body;
    ctx.reply(message, 'completed', { version: state.durable.table.get(key)?.version ?? 0 });
  } else ctx.reply(message, 'failed');
}

/** The writes of a message: one, or a batch. */
function writesOf({ body }: WriteRequest): readonly Write[] {
  return 'batch' in body ? body.batch : [body];
}

function durationUs(ctx: DatabaseContext, message: Request): number {
  const { serviceTimeMs, writeTimeMs, rowTimeMs } = ctx.params;
  const readMs = serviceTimeMs + (rowTimeMs > 0 ? rowTimeMs * (clientFields(message).count ?? 0) : 0);
  return serviceUs(ctx, message.type === 'read' ? readMs : writeTimeMs * writesOf(message).length);
}

function answer(ctx: DatabaseContext, state: DatabaseState, message: Request, job: Job): void {
  ctx.observe('responseTimeMs', (ctx.nowUs - job.arrivedAtUs) / US_PER_MS);
  if (message.type === 'read') read(ctx, state, message);
  else write(ctx, state, message);
}

function read(ctx: DatabaseContext, state: DatabaseState, message: Asked<StoreMessages, 'read'>): void {
  const { key } = message.body;
  const row = state.durable.table.get(key);
  ctx.count('reads');
  if (row === undefined && key < ctx.params.missingKeys) {
    ctx.reply(message, 'completed', { key, value: 0, version: 0, missing: true });
    return;
  }
  ctx.reply(
    message,
    'completed',
    { key, value: row?.value ?? 0, version: row?.version ?? 0 },
    bytesIn(ctx.params.answerKb),
  );
}

function write(ctx: DatabaseContext, state: DatabaseState, message: WriteRequest): void {
  const { writeFailureRatio } = ctx.params;
  if (writeFailureRatio > 0 && ctx.uniform('writeFailures') < writeFailureRatio) {
    ctx.reply(message, 'failed');
    return;
  }
  const outdated = outdatedRow(ctx, state, message);
  if (outdated !== null) {
    ctx.count('conflicts');
    ctx.explain?.(
      message.request,
      'rejected',
      `{${ctx.id}} rejects the write: the row has changed since it was read.`,
    );
    ctx.reply(message, 'rejected', outdated);
    return;
  }
  let last: Row | null = null;
  for (const one of writesOf(message)) last = takeEffect(ctx, state, one);
  ctx.reply(message, 'completed', last === null ? null : { value: last.value, version: last.version });
}

/** The current row, when a write expects another version; null when the write may continue. */
function outdatedRow(
  { params }: DatabaseContext,
  { durable }: DatabaseState,
  { body }: WriteRequest,
): Answer | null {
  if ('batch' in body || body.ifVersion === undefined || params.ignoresVersions) return null;
  const { key, ifVersion } = body;
  const { value, version } = durable.table.get(key) ?? { value: 0, version: 0 };
  return version === ifVersion ? null : { key, value, version };
}

/**
 * Applies a write. A write of a batch is ignored when the row is newer, so a repeated or late batch undoes nothing.
 * @returns the current row
 */
function takeEffect(
  ctx: DatabaseContext,
  { durable }: DatabaseState,
  { key, value, version: brought }: Write,
): Row {
  const present = durable.table.get(key);
  const version = brought ?? Math.max(ctx.nowUs, (present?.version ?? 0) + 1);
  if (present !== undefined && version < present.version) return present;
  const row: Row = { $shared: true, key, value, version };
  durable.table.set(key, row);
  appendToLog(durable.log, row);
  ctx.count('writes');
  return row;
}

export const kind = defineNode({
  kind: DATABASE,
  data: { store: 'alone', answerBytes: ({ answerKb }) => bytesIn(answerKb) },
  title: 'Database',
  takes: 'data',
  params: databaseParams,
  metrics: {
    queueLength: withHarm(gauge('queries', 'queued queries', 'less', 'memory'), QUEUED),
    busyWorkers: gauge('workers', 'workers that process a query', 'neither', 'memory'),
    responseTimeMs: histogram('ms', 'server latency of a query', 'less'),
    reads: counter('reads', 'reads served', 'less'),
    writes: counter('writes', 'writes applied; each write in a batch counts'),
    conflicts: counter(
      'writes',
      'writes rejected because the row had changed since their writer read it',
      'less',
    ),
  },
  traits: [workerPool(['read', 'write'], answer, { durationUs, ...underOverload })],
  disk: () => ({ table: new Map<number, Row>(), log: createLog<Row>() }),
  state: (_ctx, durable): DatabaseState => ({ station: createStation(), durable }),
  onMessage,
  onCancel: dropCancelled,
  unaffectedBy: { skew: 'compares no clocks', drift: 'measures service time by work, not by its clock' },
});
