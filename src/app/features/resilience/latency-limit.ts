/**
 * Stores what the resilience report of each system measures against. Without an SLO that is the latency limit of the
 * last report, which stays while the user edits the system, so that successive reports are comparable. A lab or a
 * challenge is not the user's to change, so its SLO is stored here too.
 */
import { LIMIT_MS } from '../../../report/shared/report';
import { readTypedSlo } from '../../../report/shared/typed-slo';
import type { Slo } from '../../../scenario/system/slo';
import {
  fieldsOf,
  serializeVersioned,
  writeText,
  loadFields,
  type StorageFormat,
} from '../../state/storage/storage';

const STORAGE_KEY = 'faultline.report.limits';
const FORMAT: StorageFormat = { subject: 'limits', version: 1, migrations: {} };
/** An SLO, which the user has typed, is kept beyond this number. */
const MAX_SYSTEMS = 20;

function savedLimits(): { id?: unknown; ms?: unknown; slo?: unknown }[] {
  const { limits } = loadFields(STORAGE_KEY, FORMAT);
  return Array.isArray(limits) ? limits.map(fieldsOf) : [];
}

function saveLimits(id: string, change: { ms?: number; slo?: Slo }): void {
  const all = savedLimits();
  const changed = { ...all.find((one) => one.id === id), id, ...change };
  const limits = [changed, ...all.filter((one) => one.id !== id)].filter(
    ({ slo }, i) => i < MAX_SYSTEMS || slo !== undefined,
  );
  writeText(STORAGE_KEY, serializeVersioned({ limits }, FORMAT));
}

export function savedLatencyLimit(id: string): number | undefined {
  const ms = savedLimits().find((one) => one.id === id)?.ms;
  return typeof ms === 'number' && ms >= LIMIT_MS.least && ms <= LIMIT_MS.most ? ms : undefined;
}

export function saveLatencyLimit(id: string, ms: number | undefined): void {
  saveLimits(id, { ms });
}

export function savedSlo(id: string): Slo | undefined {
  const fields = fieldsOf(savedLimits().find((one) => one.id === id)?.slo);
  const [successPercent = '', latencyMs = '', recoverySec = ''] = [
    fields.successPercent,
    fields.latencyMs,
    fields.recoverySec,
  ].map((value) => (typeof value === 'number' ? String(value) : ''));
  const read = readTypedSlo({ successPercent, latencyMs, recoverySec });
  return 'slo' in read ? read.slo : undefined;
}

export function saveSlo(id: string, slo: Slo | undefined): void {
  saveLimits(id, { slo });
}
