import { expect, it } from 'vitest';
import { viewOfDetails } from '../../run/cards/details';
import { runViewOf } from '../../run/metrics/view';
import { ownPress } from '../../scenario/lab/lesson';
import { loadDetails } from '../../scenario/model/parts';
import { runFor } from '../testing/runs';
import { lab } from './lab';
import { lesson } from './lesson';
import type { LogList } from '../../nodes/display/details/log';
import type { Session } from '../../run/session';
import { activeActive, multiLeader, variants } from './variants';

await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

function entriesOfEast(session: Session, part: string): LogList['entries'] {
  const { cards } = viewOfDetails(session, { cards: [{ id: 'east', shows: [part] }], names: {} });
  return (cards.east?.widgets[0] as LogList).entries;
}

it('two leaders accept writes during a partition, and the earlier of two is drawn as dropped', () => {
  const knobs = { ...multiLeader.knobs, 'users.keys': 3 };
  const session = runFor(lab, 7, { knobs, inputs: ['2s..5s cut east<->west'] });
  for (const id of ['east', 'west'])
    expect(runViewOf(session).count(`${id}.writes`, 3, 5)).toBeGreaterThan(0);
  const entries = entriesOfEast(session, 'conflict');
  const [loser, winner] = entries.map(({ text = '' }) => text.split(' '));
  expect([loser[0], entries[0].end, winner[0]]).toEqual(['east', 'dropped', 'west']);
  expect(Number(loser[2])).toBeLessThan(Number(winner[2]));
});

it('draws a synchronous write that waits a round trip, is blocked, and goes on alone', () => {
  const session = runFor(lab, 1, { knobs: { 'regions.waitsFor': 'all' }, inputs: ['4s cut east<->west'] });
  const waits = [3, 6, 10].map((sec) => {
    session.advance(sec * 1e6);
    return entriesOfEast(session, 'commit')[1].end;
  });
  expect(waits).toEqual(['81 ms', expect.stringMatching(/^\d+ blocked$/), 'skipped']);
});

it('an active region says that only its writes depend on the primary', () => {
  const session = runFor(lab, 1, {
    knobs: { ...lesson.opening, ...activeActive.knobs },
    inputs: ['3s crash east'],
  });
  const roles = [3, 4, 5, 6, 7, 8, 9].map((sec) => {
    session.advance(sec * 1e6);
    return viewOfDetails(session, { cards: [{ id: 'west' }], names: {} }).cards.west?.said?.says;
  });
  expect(roles[0]).toBe('active; writes go to east');
  expect(roles).toContain('takes over the writes');
});

it.each(variants.list)(
  '$id loses unreplicated writes with a region, unless it replicates synchronously',
  (variant) => {
    const { atSec } = ownPress(lab);
    // Halfway between two shipments of the log.
    const inputs = [`${atSec + 0.5}s crash east`];
    const invariant =
      variant === multiLeader ? 'writes-outlive-their-region' : 'primary-has-acknowledged-writes';
    const isLossless = ['none', 'all'].map((waitsFor) => {
      const knobs = { ...lesson.opening, ...variant.knobs, 'regions.waitsFor': waitsFor };
      return runViewOf(runFor(lab, atSec + 8, { knobs, inputs })).held(invariant);
    });
    expect(isLossless).toEqual([false, true]);
  },
);

it('DNS keeps the users of active regions where they are while all its health checks fail', () => {
  const inputs = ['dns<->east', 'dns<->west'].map((link) => `3s cut ${link}`);
  const session = runFor(lab, 30, { knobs: { ...lesson.opening, ...activeActive.knobs }, inputs });
  const view = runViewOf(session);
  expect(view.count('west.requests.arrived', 20, 30)).toBeGreaterThan(
    0.9 * view.count('west-users.requests.arrived', 20, 30),
  );
});
