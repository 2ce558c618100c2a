/** Reads the options that only `report` has. */
import { US_PER_MS } from '../kernel/shared/time';
import { UsageError } from '../library/usage-error';
import { LIMIT_MS } from '../report/shared/report';
import { readTypedSlo } from '../report/shared/typed-slo';
import type { Slo } from '../scenario/system/slo';
import { splitList } from '../scenario/text/list';
import { parseDurationUs } from '../scenario/text/number';
import type { LinkWords } from './links';

export interface ReportWords extends LinkWords {
  seed?: string;
  variant?: string;
  set?: readonly string[];
  limit?: string;
  slo?: string;
  check?: boolean;
  workers?: string;
  json?: boolean;
  markdown?: boolean;
}

export type ReportFormat = 'text' | 'json' | 'markdown';

const SLO_EXAMPLE = '99.9%,200ms';

export function readFormat({ json, markdown }: ReportWords): ReportFormat {
  if (json === true && markdown === true)
    throw new UsageError('--json and --markdown are two formats of the same report: choose one.');
  return json === true ? 'json' : markdown === true ? 'markdown' : 'text';
}

export function readLimit(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const ms = (parseDurationUs(text) ?? NaN) / US_PER_MS;
  if (ms >= LIMIT_MS.least && ms <= LIMIT_MS.most) return ms;
  throw new UsageError(`--limit must be a duration from 1ms to 60s, such as 500ms, not "${text}".`);
}

function readSloOption(text: string): Slo {
  const values = splitList(text);
  const [successPercent, latencyMs, recoverySec = ''] = values;
  // With the % sign, 99,9%,200ms is not mistaken for 99 % within 9 ms.
  if (values.length < 2 || values.length > 3 || !successPercent.endsWith('%'))
    throw new UsageError(
      `--slo must be a success rate, a latency limit and perhaps a recovery time, such as ${SLO_EXAMPLE} or ${SLO_EXAMPLE},30s, not "${text}".`,
    );
  if (!text.includes(';') && /\d,\d/.test(text))
    throw new UsageError(
      `In --slo "${text}", a comma could be part of a number. Give each value its unit, and with decimal commas write 99,9%;1,5s.`,
    );
  const read = readTypedSlo({ successPercent, latencyMs, recoverySec });
  if ('problem' in read) throw new UsageError(`--slo: ${read.problem}`);
  return read.slo;
}

/** The SLO of the option, or else that of the system. */
export function readSlo({ slo: text, check }: ReportWords, ofSystem: Slo | undefined): Slo | undefined {
  const slo = text === undefined ? ofSystem : readSloOption(text);
  if (check === true && !slo)
    throw new UsageError(
      `--check needs an SLO, and this system states none. Add --slo ${SLO_EXAMPLE}, or write "slo": { "successPercent": 99.9, "latencyMs": 200 } into its scenario file.`,
    );
  return slo;
}
