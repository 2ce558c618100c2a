/** The usual answer to each task, as the builder draws it. It switches things on, and tunes no number but those named. */
import { setParam } from '../../builder/edits';
import { setCarried } from '../../builder/link-settings';
import { draw, linkTo, made } from '../../builder/testing/draw';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import type { Challenge } from '../shared/types';
import { drawn } from './judged';

/** The steps of `draw`, and also `api.retry` for a switch, `lb.strategy=random`, and `writes:bank` for a link. */
export function sketched(challenge: Challenge, steps: string): Scenario {
  return steps.split(' ').reduce(
    (design, step) => {
      if (step.startsWith('writes:'))
        return made(setCarried(kinds, design, linkTo(design, step.slice(7)), 'writes'));
      const [name, param, value] = step.split(/[.=]/);
      if (!param) return draw(step, design);
      return made(setParam(kinds, design, name, param, Number(value) || value || true));
    },
    drawn(challenge, {}),
  );
}

const front = (servers: number, balancers = 1): string =>
  `balancer*${balancers} service*${servers} clients>lb lb>api`;
const CACHED = 'api>cache api>db';
const BOTH = 'lookers>lb buyers>lb lb>api api>db';

export const TEXTBOOK: Readonly<Record<string, readonly string[]>> = {
  hundred: [`${front(2)} api>db`],
  sale: [`${front(5)} cache ${CACHED}`],
  'one-down': [`${front(2, 2)} replica*2 api>db`, `${front(3, 2)} key-value api>store`],
  'slow-friend': [`${front(3)} api>partner api.breaker api.fallback`],
  storm: ['api.queueCapacity=25', 'api.discipline=lifo'],
  greedy: ['limiter balancer service*2 guests>limiter robot>limiter limiter>lb lb>api api>db'],
  mails: [`${front(2)} queue worker*2 api>db api>jobs jobs>worker worker>post`],
  hot: [`${front(4)} cache ${CACHED}`],
  tide: [`${front(1)} api>db autoscaler scaler>api`],
  fresh: [`${front(3)} cache ${CACHED}`],
  keep: ['db.readLevel=quorum db.writeLevel=quorum'],
  region: [`${front(6, 3)} key-value api>store`],
  'cold-cache': [`${front(4)} cache*3 ${CACHED}`],
  'sick-bank': [
    `balancer service*4 ${BOTH} api>bank writes:bank api.bulkhead api.bulkheadPermits=3`,
    'service*2 service*2 lookers>api buyers>api-b api>db api-b>db api-b>bank',
  ],
  'buyers-first': [`balancer service*2 ${BOTH} api.sheds`],
  limping: [`${front(4)} api>db lb.strategy=leastConnections`],
  flaky: [
    `${front(3)} api>partner api.retry api.retryBudget`,
    `${front(3)} api>partner api.retry api.breaker`,
  ],
  failover: [`${front(3)} api>db copy.waitsFor=some`],
  writes: [`${front(6)} shard api>db`],
  votes: [`${front(5)} queue worker api>jobs jobs>worker worker>db`],
};
