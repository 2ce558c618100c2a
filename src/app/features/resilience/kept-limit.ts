/**
 * Stores the latency limit of each system's resilience report, above which a request counts as slow. The limit stays
 * the same while the user edits the system, so that successive reports are comparable.
 */
import { LIMIT_MS } from '../../../run/resilience/report';
import {
  fieldsOf,
  serializeVersioned,
  writeText,
  loadFields,
  type StorageFormat,
} from '../../state/storage/storage';

const NAME = 'faultline.report.limits';
const FORM: StorageFormat = { subject: 'limits', version: 1, migrations: {} };
const MOST_SYSTEMS = 20;

function keptLimits(): { id?: unknown; ms?: unknown }[] {
  const { limits } = loadFields(NAME, FORM);
  return Array.isArray(limits) ? limits.map(fieldsOf) : [];
}

export function keptLimit(id: string): number | undefined {
  const ms = keptLimits().find((one) => one.id === id)?.ms;
  return typeof ms === 'number' && ms >= LIMIT_MS.least && ms <= LIMIT_MS.most ? ms : undefined;
}

export function keepLimit(id: string, ms: number | undefined): void {
  const limits = [{ id, ms }, ...keptLimits().filter((one) => one.id !== id)].slice(0, MOST_SYSTEMS);
  writeText(NAME, serializeVersioned({ limits }, FORM));
}
