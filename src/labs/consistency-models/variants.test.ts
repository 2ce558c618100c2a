import { describe, expect, it } from 'vitest';
import { loadDetails } from '../../nodes/details';
import { viewOfDetails, type DetailsView } from '../../run/cards/details';
import { runViewOf } from '../../run/metrics/view';
import type { Session } from '../../run/session';
import { openLab } from '../testing/open-lab';
import { runFor } from '../testing/runs';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { variants } from './variants';

const { lab } = await openLab('consistency-models');
await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

function detailsOf(session: Session): DetailsView {
  return viewOfDetails(session, { cards: ['c', 's1', 's2', 's3'].map((id) => ({ id })), names: {} });
}

describe('the consistency models', () => {
  it.each([
    ['eventual', 'token', /^reload$/],
    ['read-your-writes', 'token', /token: wrote/],
    ['read-your-writes', 'primary', /at the primary/],
    ['monotonic-reads', 'token', /token: read/],
    ['causal', 'token', /depends on/],
    ['strong', 'token', /at the primary/],
  ])('draw what a request requires: %s, set to %s', (id, means, label) => {
    const options = { knobs: { 'c.means': means }, fault: lesson.break, figure: { toSec: 0.1 } };
    const { session } = playVariant(lab, lesson, id, options);
    for (let step = 0; step < 8; step++) {
      expect(detailsOf(session).arrows.find(({ order }) => order === 2)?.text).toMatch(label);
      session.advance(session.playheadUs + 500_000);
    }
  });

  it.each(variants.list)('are drawn as unavailable without s1 only if they are: $id', ({ id }) => {
    const { session, atUs } = playVariant(lab, lesson, id, { fault: { inputs: ['0s crash s1'] } });
    const isDrawn = JSON.stringify(detailsOf(session).cards.c).includes('Unavailable');
    const hasStopped = runViewOf(session).count('c.answered', atUs / 1e6 + 1) === 0;
    expect([isDrawn, hasStopped]).toEqual([id === 'strong', id === 'strong']);
  });
});

it('sessions that do not roam fail over once, and return when their replica is back', () => {
  const knobs = lesson.opening;
  const inputs = ['5s..25s crash s2', '5s..25s crash s3'];
  const view = runViewOf(runFor(lab, 40, { knobs, inputs }));
  expect(view.count('c.requests.timedOut', 15, 40)).toBe(0);
  // s1 is 150 ms away.
  expect(view.mean('responseTimeMs', 15, 25)).toBeCloseTo(300, 0);
  expect(view.mean('responseTimeMs', 30, 40)).toBeLessThan(1.1 * view.mean('responseTimeMs', 1, 5));
});
