/** The setting *Network*, which gives a lab real distances in place of its slowed links. */
import type { ReactNode } from 'react';
import type { ParamSpec } from '../../../protocol/messages';
import { hasRealDistances, realDistancesOf } from '../../../scenario/lab/network';
import { openingKnobs } from '../../state/lesson/store';
import { replayWithKnobs } from '../../state/run/baseline';
import { useLab } from '../../state/run/store';
import { editComparison, isComparing } from '../compare/compare-settings';
import { KnobControl } from './knob';

const SPEC: ParamSpec = {
  type: 'choice',
  title: 'Network',
  help: '',
  options: [
    {
      value: 'slowed',
      title: 'demo network',
      help: 'Messages take long enough to be seen, which adds to every latency.',
    },
    {
      value: 'real',
      title: 'real distances',
      help: 'Messages take as long as within a zone or between zones. The way to the user takes no time. The tab Compare takes your own numbers.',
    },
  ],
  default: 'slowed',
};

async function chooseNetwork(isReal: boolean): Promise<void> {
  const { lab, spec } = useLab.getState();
  const real = realDistancesOf(lab?.network);
  const targets = Object.keys(real);
  if (isComparing())
    return editComparison(({ changeSettings }) => changeSettings(SPEC.title, isReal ? real : {}, targets));
  const others = Object.entries(spec?.knobs ?? {}).filter(([target]) => !targets.includes(target));
  const own = Object.entries(isReal ? real : openingKnobs()).filter(([target]) => targets.includes(target));
  await replayWithKnobs(Object.fromEntries([...others, ...own]), targets, `change “${SPEC.title}”`);
}

/** Nothing in a system whose links do not say what they span. */
export function NetworkSetting(): ReactNode {
  const network = useLab(({ lab }) => lab?.network);
  const isReal = useLab(({ spec }) => hasRealDistances(network, spec?.knobs ?? {}));
  return (
    network && (
      <div data-knob="network">
        <KnobControl
          spec={SPEC}
          value={isReal ? 'real' : 'slowed'}
          turn={(to) => chooseNetwork(to === 'real')}
          problem={() => null}
        />
      </div>
    )
  );
}
