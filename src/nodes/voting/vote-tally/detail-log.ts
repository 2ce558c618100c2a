/** The detail view of the log of a vote: a row for each partition with its newest votes, and an arrow to its tally. */
import { diskOf } from '../../../kernel/index';
import { OPTIONS, partitionFor } from '../../../patterns/tally/index';
import { clientFields } from '../../toolkit/client-fields';
import type { Arrow } from '../../display/details/arrows';
import type { Lent, Period, Watched } from '../../display/details/contract';
import { NO_NUMBER, type LogEntry, type LogRow } from '../../display/details/log';
import { areConnected } from '../../display/details/reach';
import { answerOf, periodOf, sentOf } from '../../display/details/sent';
import { counted, listed } from '../../wording/phrases';
import { VOTE_INTAKE, VOTE_TALLY } from '../kinds';

const NEWEST = 6;
/** By option, the number of its colour. */
const COLOURS = [4, 3, 2, 1];

/** The votes that the log has acknowledged. They change twice a second, so that they can be read. */
function votesIn(seen: Watched, intake: string): { voter: number; option: number; period: Period }[] {
  const stepUs = seen.secondUs / 2;
  const untilUs = Math.floor(seen.nowUs / stepUs) * stepUs;
  return sentOf(seen).flatMap((sent) => {
    const answer = sent.message.to === intake ? answerOf(sent) : undefined;
    const isTaken = (answer?.body as { isLate?: boolean } | null | undefined)?.isLate === false;
    if (!answer || !isTaken || answer.sentAtUs > untilUs) return [];
    const { client = 0, key = 0 } = clientFields(sent.message);
    return { voter: client >>> 0, option: (key >>> 0) % OPTIONS.length, period: periodOf(sent) };
  });
}

export function openedLog(seen: Watched): Lent {
  const { world, node, members } = seen;
  const intake = world.nodes.find(({ kind }) => kind === VOTE_INTAKE);
  const count = (intake && diskOf(intake, VOTE_INTAKE)?.partitions) ?? 0;
  if (!intake || count === 0) return { said: NO_NUMBER, widgets: [] };
  const by = intake.params.partitionBy === 'option' ? 'option' : 'voter';
  const [votes, tallies] = [votesIn(seen, intake.id), world.nodes.filter(({ kind }) => kind === VOTE_TALLY)];
  const rows = Array.from({ length: Math.max(count, tallies.length) }, (_, partition): LogRow => {
    if (partition >= count) return { entries: [], off: [`no partition ${partition}`] };
    const own = votes.filter((vote) => partitionFor(vote, by, count) === partition).slice(-NEWEST);
    const entries = own.map(({ option }, i): LogEntry => ({
      at: i + 1,
      text: OPTIONS[option],
      term: COLOURS[option],
      state: 'settled',
    }));
    const words = [`partition ${partition}: its newest votes`, `partition ${partition}`];
    return {
      entries,
      empty: `partition ${partition}: no new vote|partition ${partition}`,
      note: { from: 1, to: NEWEST, words },
    };
  });
  const wordsFor = (partitions: readonly number[]): string => {
    const options = OPTIONS.filter((_, option) =>
      partitions.includes(partitionFor({ voter: 0, option }, by, count)),
    );
    if (partitions.length === count) return 'all votes|all';
    if (by === 'voter') return `${partitions.length} in ${count} voters|${partitions.length} in ${count}`;
    return options.length > 0 ? `all for ${listed(options)}|${options.join(', ')}` : 'no votes|none';
  };
  // One broker of a group gives no arrows of its own, since the group has them.
  const isAll =
    members.length === world.nodes.filter(({ kind, present }) => kind === node.kind && present).length;
  const arrows = tallies.flatMap((tally): Arrow[] => {
    const partitions = [...(diskOf(tally, VOTE_TALLY)?.keys() ?? [])];
    const broker = members.find(({ id }) => areConnected(world, id, tally.id));
    return isAll && broker && partitions.length > 0
      ? [{ from: broker.id, to: tally.id, text: wordsFor(partitions), look: 'asks' }]
      : [];
  });
  return {
    setting: count > 1 ? `${count} partitions, keyed by ${by}` : counted(count, 'partition'),
    said: NO_NUMBER,
    widgets: [{ is: 'log', form: 'row', rows, most: NEWEST }],
    arrows,
    period: votes.at(-1)?.period,
  };
}
