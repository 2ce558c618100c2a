/** The inside of an orchestrator: the last probes of each server, and what it makes of them. */
import { US_PER_MS } from '../../../kernel/time';
import { doubtsItself, type SupervisionMode } from '../../../patterns/health-checks/index';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Said } from '../../serving/insides/instruments';
import { triesOf, type Lanes } from '../../serving/insides/tries';
import { lasting } from '../../serving/phrases';
import { ORCHESTRATOR } from '../kinds';
import type { OrchestratorContext, OrchestratorState } from './index';

type Orchestrator = Seen<OrchestratorState, OrchestratorContext['params']>;

const SPAN_SEC = 8;

function saidOf(mode: SupervisionMode, isKept: boolean): Said {
  if (mode === 'ready') return { value: '', says: 'ready: gets requests' };
  if (isKept) return { value: '', says: 'not ready, but still gets requests', stress: 'hurts' };
  const words = { unready: 'not ready', doomed: 'not alive', starting: 'starting' }[mode];
  return { value: '', says: `${words}: gets no requests`, stress: 'warns' };
}

function probes(seen: Orchestrator): Lanes {
  const { node, state, params, nowUs, secondUs } = seen;
  const spanUs = SPAN_SEC * secondUs;
  const sent = triesOf(seen, ({ from, sentAtUs }) => from === node.id && sentAtUs > nowUs - spanUs);
  const all = state.watched.map(({ known }) => known);
  const isKept = params.keepsUnready || doubtsItself(all, params.doubtsBelow);
  const rows = state.watched.map(({ id, known: { mode, restarts, startedAtUs } }) => ({
    name: id,
    calls: sent.flatMap(({ bar: { to, fromUs, end } }) => (to === id ? [{ fromUs, end }] : [])),
    said: [saidOf(mode, isKept)],
    ...(restarts > 0 && startedAtUs > nowUs - spanUs && { deed: { atUs: startedAtUs, says: 'restart' } }),
  }));
  const isIdle = params.keepsUnready && !params.restarts;
  return {
    is: 'attempts',
    form: 'lanes',
    word: 'probe',
    spanUs,
    rows,
    ...(isIdle && { lacks: 'nobody acts on failed probes' }),
  };
}

export const inside = defineInside<OrchestratorState, OrchestratorContext['params']>({
  kind: ORCHESTRATOR,
  head: ({ params }) => ({
    setting: `probes each server every ${lasting((params.probeIntervalMs * US_PER_MS) / 2)}`,
  }),
  parts: { probes },
});
