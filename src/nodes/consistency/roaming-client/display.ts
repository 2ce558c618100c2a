import type { Plain } from '../../../kernel/index';
import { GUARANTEES, promises } from '../../../patterns/consistency/index';
import { withDisplay, type NodeSummary, type Picture } from '../../display/index';
import { inspectHistory } from '../../toolkit/client-history';
import type { Anomalies } from '../view';
import { roamingClientParams } from './params';
import { shownGuarantees } from './told';
import type { RoamingClientState } from './state';
import { kind, type ClientContext } from './index';

function titleOf(model: ClientContext['params']['model']): string {
  return roamingClientParams.model.options.find(({ value }) => value === model)?.title ?? model;
}

function summary({ durable, avoided }: RoamingClientState, { model }: ClientContext['params']): NodeSummary {
  const { counts } = durable.findings;
  const broken = GUARANTEES.filter((one) => promises(model, one) && counts[one] > 0).length;
  const title = titleOf(model);
  return {
    headline: { value: { metric: 'answered', stat: 'rate' }, unit: '/s', help: 'successful operations' },
    chip: { text: broken > 0 ? `not ${title}` : title, tone: broken > 0 ? 'bad' : 'good' },
    meters: [
      { label: 'in flight', text: String(durable.open.filter((one) => one !== null).length) },
      { label: 'successes in', text: { metric: 'responseTimeMs', stat: 'mean' }, unit: 'ms' },
      { label: 'avoids', text: avoided.size > 0 ? [...avoided.keys()].join(', ') : 'none' },
    ],
  };
}

function inspect({ durable, sessions, tokens, replicas, avoided }: RoamingClientState): Plain {
  return {
    sessions: sessions.map(({ id }, place) => ({
      id,
      replica: replicas.get(place) ?? '',
      wrote: { ...tokens.get(place)?.writeVector },
      read: { ...tokens.get(place)?.readVector },
    })),
    avoids: [...avoided.keys()],
    notKept: { ...durable.findings.counts },
    ...inspectHistory(durable),
  };
}

const picture: Picture<Anomalies, Pick<RoamingClientState, 'durable'>, ClientContext['params']> = {
  name: 'anomalies',
  draw: ({ durable }, { model }) => ({
    model: titleOf(model),
    guarantees: shownGuarantees(durable.findings, model),
  }),
};

export const displayed = withDisplay(kind, {
  glyph: 'clients',
  keepsHistory: true,
  summary,
  inspect,
  pictures: [picture],
  steps: { events: { probe: '{me} checks a replica from which sessions have failed over' } },
});
