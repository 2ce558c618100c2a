import { withDisplay, type NodeSummary, type Picture } from '../../display/index';
import type { Matrix } from '../../display/view';
import { busyMeter } from '../../toolkit/station';
import { drawSums } from './sums';
import type { AuditState } from './state';
import { kind, type AuditContext } from './index';

function summary({ durable }: AuditState, { workers }: AuditContext['params']): NodeSummary {
  return {
    headline: { value: durable.count, unit: 'records', help: 'records written since the start' },
    chip: { text: 'logs requests', tone: 'muted' },
    meters: [busyMeter(workers)],
  };
}

const matrix: Picture<Matrix, AuditState> = { name: 'matrix', draw: ({ durable }) => drawSums(durable.sums) };

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  inspect: ({ durable }: AuditState) => ({
    records: durable.count,
    newest: durable.newest.slice(-5).map(({ number, user, permission, verdict }) => ({
      number,
      user,
      permission,
      verdict,
    })),
  }),
  pictures: [matrix],
  narration: {
    missed: 'gateways buffer their records until it is back',
  },
});
