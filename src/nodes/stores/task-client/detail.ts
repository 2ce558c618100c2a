/** The detail view of the application: the round trips of recent tasks, one item for each. */
import { TASKS } from '../../../patterns/access-paths/index';
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER } from '../../display/details/notes';
import { outcomesOf } from '../../display/details/outcomes';
import { areConnected } from '../../display/details/reach';
import { type List, type Slots } from '../../display/details/slots';
import { counted, lasting } from '../../wording/phrases';
import { exampleOf, type Example } from '../examples';
import { TASK_CLIENT } from '../kinds';
import type { Job, TaskClientState } from './state';
import type { ClientContext } from './index';

type App = Watched<ClientContext['params']>;

const TITLES: Readonly<Record<Job['task'], string>> = {
  profile: 'One profile',
  orders: 'Newest orders',
  transfer: 'Transfer',
  friends: 'Friends of friends',
  text: 'Post, then find',
  city: 'Profiles of a city',
  update: 'Write a profile',
};

/** The tasks of each workload. The first is drawn where several databases are compared. */
const WORKLOADS = {
  records: TASKS.toReversed(),
  text: ['text'],
  keys: ['profile', 'update'],
  fields: ['city', 'update'],
} as const;

type Row = { title: string; database: string; example?: Example };

/** With one database a row for each task; with several, one task on each. */
function rowsOf({ world, named, params }: App): Row[] {
  const databases = named(params.databases).map(({ id }) => id);
  const tasks: readonly Job['task'][] = WORKLOADS[params.workload];
  return databases.flatMap((database) =>
    (databases.length > 1 ? tasks.slice(0, 1) : tasks).map((task) => ({
      title: databases.length > 1 ? database : TITLES[task],
      database,
      example: exampleOf(world, database, task),
    })),
  );
}

/** Some tasks can fail while others succeed, so each row has its own example. */
function roundTripsOf({ node, world, window, isFreePlay }: App, { title, database, example }: Row): List {
  if (!example) return { title, note: 'none yet', items: [] };
  const { queries, rows, startedAtUs, endedAtUs } = example;
  const isOld = endedAtUs < window.fromUs || !areConnected(world, node.id, database);
  if (isFreePlay && isOld) return { title, note: 'none now', items: [] };
  const note = `${counted(rows, 'row')}, ${lasting(endedAtUs - startedAtUs)}`;
  return { title, note, items: queries.map((text) => ({ text, look: 'asks' })) };
}

function resultOf({ post, newest, found, isMissed }: Example): List[] {
  return [
    {
      title: 'Results, newest first',
      items: newest.map((id) => ({ text: `#${id}`, look: 'answers' })),
      total: found,
    },
    isMissed
      ? { title: `#${post} was not indexed yet`, stress: 'warns', items: [] }
      : { title: `#${post} was found`, items: [] },
  ];
}

function trips(seen: App): Slots {
  const rows = rowsOf(seen);
  const search = rows.length === 1 && seen.params.workload === 'text' && rows[0].example;
  const lists = [...rows.map((row) => roundTripsOf(seen, row)), ...(search ? resultOf(search) : [])];
  return { is: 'slots', slots: [], more: 0, lists };
}

export const detail = defineDetail<TaskClientState, App['params']>({
  kind: TASK_CLIENT,
  head: (seen) => {
    const [{ databases, workload }, { title, stress }] = [seen.params, outcomesOf(seen)];
    return {
      setting: `round trips of ${seen.named(databases).length === 1 || workload === 'text' ? 'tasks that succeeded' : TITLES[WORKLOADS[workload][0]].toLowerCase()}`,
      said: stress === 'hurts' ? { value: '', says: title, stress } : NO_NUMBER,
    };
  },
  parts: { trips },
});
