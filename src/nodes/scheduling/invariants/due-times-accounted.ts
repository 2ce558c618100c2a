import { changedNodes, defineInvariant } from '../../../kernel/index';
import type { Picture } from '../../display/index';
import { counted } from '../../wording/phrases';
import { blames, createTrail } from '../../toolkit/checks/trail';
import type { Schedule } from '../view';
import { readAccounts, totalsOf, type Account, type Accounts } from './support/accounts';
import { drawBoard } from './support/board';

const picture: Picture<Schedule, Accounts> = { name: 'schedule', draw: drawBoard };

export const invariant = defineInvariant<Accounts>({
  id: 'due-times-accounted',
  title: 'No due time is lost',
  explain:
    'Each due time that a leader has passed has completed, is pending, was skipped or replaced by policy, or is counted as missed. None disappears without a trace.',
  on: ['state', 'timer'],
  init: () => ({
    start: 0,
    nowUs: 0,
    jobs: new Map<string, Account>(),
    catchUp: 'latest',
    forbidsOverlap: false,
    underWay: 0,
    leaders: [],
    seen: new Map<number, number>(),
    trail: createTrail(),
  }),
  check: (memo, world, only) => {
    readAccounts(memo, world, changedNodes(world, only));
  },
  blames,
  holds: ({ jobs }) => {
    const { ran, skipped, replaced, missed } = totalsOf([...jobs.values()]);
    return `${counted(ran, 'run')} completed, ${skipped + replaced} were skipped or replaced, and ${missed} are counted as missed.`;
  },
  picture,
});
