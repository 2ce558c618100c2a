/** Nothing states the cause of an outage before the question, and the answers do not betray it. */
import { describe, expect, it } from 'vitest';
import { detailsAt, detailsRequestOf } from '../../../drawing/widgets/testing/look';
import { US_PER_S } from '../../../kernel/shared/time';
import { createLog } from '../../../run/shared/log';
import { Session } from '../../../run/session';
import { stopSetup, stopUs } from '../../../scenario/formats/guides/guide';
import { builtIn, loadParts } from '../../../scenario/model/parts';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { loadGuide } from '../../../labs/guides';
import { loadLab } from '../../../labs/index';
import { GIVEAWAYS } from '../../../labs/testing/giveaways';
import { outages } from '../../../labs/outages/index';

const ON_CALL = 3;
/** Fields of widgets that hold the name of a style, and no text. */
const STYLES = ['is', 'id', 'form', 'state', 'look', 'does'];

/** What stays in the cards at the question, and tells the cause from the wrong answers. */
const EVIDENCE: Readonly<Record<string, RegExp[]>> = {
  'dynamodb-2015': [/^24 out$/, /^\d+ retries\/s/, /too late/],
  'dynamodb-2025': [/^deletes \d+$/, /^fails$/],
  'github-2018': [/^5 calls of \d{3} ms/, /^only here$/, /^\d %$/],
  'google-cloud-2025': [/^\d+ retries\/s/, /too late/, /^0 crashed$/],
  'incident-io-2022': [/^attempt 2$/, /^no ack$/],
  'slack-2021': [/^not serving$/, /^5 errors$/, /^limit reached$/, /^8 of at most 8$/],
  'slack-2022': [/^0 refills\/s$/, /^\d+ queued$/],
  'twilio-2013': [/^€0$/, /^Read-only$/],
};

function textsIn(data: unknown): string[] {
  if (typeof data === 'string') return [data];
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([name, value]) => (STYLES.includes(name) ? [] : textsIn(value)));
}

describe.each(outages)('$id', async ({ id, title, symptom, summary }) => {
  const [lab, guide] = await Promise.all([loadLab(OUTAGE_LAB + id), loadGuide(OUTAGE_LAB + id, 'tour')]);
  if (!lab || !guide) throw new Error(`The outage ${id} lacks its lab or its guide.`);
  const { question, onCall } = guide.stops[ON_CALL];
  const telling = (texts: string[]): string[] => [
    ...new Set(texts.filter((text) => GIVEAWAYS[id].test(text))),
  ];

  it('has no text before the question that states the cause, and explains it afterwards', () => {
    const slides = guide.stops
      .slice(0, ON_CALL + 1)
      .map((stop) => [
        [stop.caption, stop.text, stop.clock, stop.mark, stop.task?.says, stop.question?.asks],
        stop.onCall?.symptoms ?? stop.question?.answers.map(({ text }) => text),
      ]);
    const charts = lab.charts.map((chart) => [
      chart.title,
      chart.help,
      chart.series.map(({ label }) => label),
    ]);
    expect(telling(textsIn([title, symptom, slides, charts]))).toEqual([]);
    expect(telling(textsIn([summary, onCall?.explains]))).not.toEqual([]);
  });

  it(
    'has cards that show the evidence, and explain it only when the cause is known',
    { timeout: 60_000 },
    async () => {
      await loadParts(lab.scenario, lab.invariants);
      const { inputs, ...setup } = stopSetup(lab, guide, ON_CALL);
      const session = new Session(builtIn, { ...setup, log: createLog(inputs) }, { clockMs: () => 0 });
      const request = detailsRequestOf(lab, session, lab.opening?.opened ?? []);
      const shown = async (withholdsCause: boolean) =>
        textsIn(await detailsAt(session, { ...request, withholdsCause }));
      for (let us = 0; us <= stopUs(guide.stops[ON_CALL]); us += US_PER_S / 2) {
        session.advance(us);
        expect(telling(await shown(true)), `at ${us / US_PER_S} s`).toEqual([]);
      }
      const evidence = await shown(true);
      expect(EVIDENCE[id].filter((sign) => !evidence.some((text) => sign.test(text)))).toEqual([]);
      expect(telling(await shown(false))).not.toEqual([]);
    },
  );

  it('is offered by how it began, which does not tell whether it recovers', () => {
    expect(symptom).not.toMatch(/\b(again|still|after|every|nobody|cannot|go(es)? on)\b/i);
  });

  it('names the unit of a chart only once', () => {
    const labels = lab.charts.flatMap(({ unit, series }) => (unit ? series.map(({ label }) => label) : []));
    expect(labels.filter((label) => label.endsWith('/s'))).toEqual([]);
  });

  const answers = question?.answers ?? [];
  const right = answers.find(({ when }) => when.some((fact) => 'isRight' in fact && fact.isRight));

  it('has a wrong cause with the form and the subject of the right one', () => {
    const text = right?.text ?? '';
    const wordsOf = (one: string): string[] => one.toLowerCase().match(/[\w-]{4,}/g) ?? [];
    const alike = answers.filter(
      (one) =>
        one !== right &&
        one.text.includes(',') === text.includes(',') &&
        wordsOf(one.text).filter((word) => wordsOf(text).includes(word)).length >= 2,
    );
    expect(alike).not.toEqual([]);
  });

  it('has a right cause that is neither the longest answer nor much shorter than it', () => {
    const longestWrong = Math.max(...answers.filter((one) => one !== right).map(({ text }) => text.length));
    expect(right?.text.length).toBeLessThanOrEqual(longestWrong);
    expect(right?.text.length).toBeGreaterThan(0.8 * longestWrong);
  });
});
