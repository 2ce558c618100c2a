/** In every variant, what a card shows holds now: in an outage, and after a spike. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { sessionOf } from '../../labs/testing/runs';
import { everyNth } from '../../kernel/testing/effort';
import { knobReaderOf, labsWithChoices } from '../../labs/testing/variants';
import { waitingCount, type Station } from '../../nodes/toolkit/station';
import type { DetailsView } from '../../protocol/messages';
import { presentNodesNamed } from '../../run/cards/obstacles';
import { runViewOf } from '../../run/metrics/view';
import type { Session } from '../../run/session';
import { diagramOf, knobsOfVariant } from '../../scenario/lab/variants';
import { describeRun } from '../../frames/opened';
import { queueWordings } from './seats/queue';
import { detailsAt, detailsRequestOf } from './testing/look';

/** In wall-clock seconds. */
const [INPUT_SEC, SPIKE_SEC] = [4.3, 2];

type Card = NonNullable<DetailsView['cards'][string]>;

const cardsOf = ({ cards }: DetailsView): [string, Card][] =>
  Object.entries(cards).flatMap(([id, card]): [string, Card][] => (card?.widgets.length ? [[id, card]] : []));
const phonesOf = ({ widgets }: Card) => widgets.filter((one) => one.is === 'screen');
const isGoodNews = (card: Card): boolean => phonesOf(card).some(({ verdict }) => verdict?.stress === 'calm');

function successes(details: DetailsView): string[] {
  return cardsOf(details).flatMap(([id, card]) => {
    const rows = card.widgets.flatMap((one) =>
      one.is === 'attempts' && one.form === 'parts' ? one.rows : [],
    );
    const hasSucceeded = rows.some((row) => !row.hasFailed && row.untilUs !== undefined);
    const hasEnded = card.period?.untilUs !== undefined;
    return hasSucceeded || (hasEnded && isGoodNews(card))
      ? `${id} shows a success, and nothing succeeds`
      : [];
  });
}

function overloadFlaws(session: Session, details: DetailsView): string[] {
  const isIdle = (name: string): boolean =>
    presentNodesNamed(session, name).every(({ state }) => {
      const { station } = (state ?? {}) as { station?: Station };
      return station !== undefined && waitingCount(station) === 0;
    });
  const claims = [...cardsOf(details), ...details.arrows.map(({ to, text }) => [to, text] as const)];
  const queues = cardsOf(details).flatMap(([id, { widgets }]) =>
    widgets.flatMap((one) => (one.is === 'seats' ? { id, queue: one.queue } : [])),
  );
  return [
    ...claims.flatMap(([id, said]) =>
      /\boverloaded|a flood/.test(JSON.stringify(said)) && isIdle(id)
        ? `${id} is called overloaded, and has no queue`
        : [],
    ),
    ...queues.flatMap(({ id, queue }) =>
      queueWordings(queue)[0].includes('max') && queue.length > (queue.limit ?? Infinity)
        ? `${id} queues more than its “max”`
        : [],
    ),
  ];
}

const all = (await labsWithChoices()).flatMap(({ id, lab, lesson, variants }) =>
  variants.map((variant) => ({ name: `${id}, ${variant.id}`, lab, lesson, variant })),
);

describe.each(everyNth(all, 12))('the cards of $name', ({ lab, lesson, variant }) => {
  const knobs = knobsOfVariant(lesson, variant);
  const usAt = (sec: number): number => Math.round(sec * lab.scenario.pace * 1000) * 1000;
  const timeOf = (sec: number): string => `${usAt(sec) / 1000}ms`;
  const start = sessionOf(lab, { knobs });
  const clients = describeRun(start.model, []).nodes.filter(({ isSource, present }) => isSource && present);
  const opened = diagramOf(lab, lesson, knobReaderOf(start), variant.id)?.opened ?? [];
  const lookAt = (session: Session, sec: number): Promise<DetailsView> => {
    session.advance(usAt(INPUT_SEC + sec));
    return detailsAt(session, detailsRequestOf(lab, session, opened), { isFreePlay: true });
  };

  describe.runIf(clients.length > 0 && opened.length > 0)('show the present', () => {
    it('when all clients are cut off', async () => {
      const session = sessionOf(lab, {
        knobs,
        inputs: clients.map(({ id }) => `${timeOf(INPUT_SEC)} isolate ${id}`),
      });
      const late = await lookAt(session, 6);
      const count = (end: string): number =>
        clients.reduce(
          (sum, { id }) =>
            sum + runViewOf(session).count(`${id}.requests.${end}`, usAt(INPUT_SEC + 1) / US_PER_S),
          0,
        );
      const isOutage = count('completed') === 0 && count('timedOut') > 0;
      expect(isOutage ? successes(late) : []).toEqual([]);
    });

    it('in a spike and after it', async () => {
      const inputs = [`${timeOf(INPUT_SEC)} spike ${clients[0].group} 10x ${timeOf(SPIKE_SEC)}`];
      const session = sessionOf(lab, { knobs, inputs });
      const flaws: string[] = [];
      for (const sec of [0, 0.6, 1.3])
        flaws.push(...overloadFlaws(session, await lookAt(session, SPIKE_SEC + sec)));
      expect(flaws).toEqual([]);
    }, 30_000);
  });
});
