/** A stored run whose events differ today opens at its time, whatever number of events it has stored. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { lab } from '../labs/load-balancing/lab';
import { inputsOf, runFor, sessionOf } from '../labs/testing/runs';
import type { RunResult } from '../library/main';
import { createLog } from '../run/shared/log';
import { seekStored } from '../run/stored-position';
import { recordingText } from '../scenario/formats/links/write-moment';
import { ENGINE_REVISION, labRevision } from '../scenario/formats/revision';
import { smallMoment } from '../scenario/testing/moments';
import { sim } from './testing/sim';

const folder = mkdtempSync(join(tmpdir(), 'faultline-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const inputs = ['1s drop lb->s1#9', '3s crash s1', '3s crash s2', '3s crash s3'];
const US = 3_000_000;
const before = runFor(lab, 2.999_999, { inputs }).sim.world.events;
const all = runFor(lab, 3, { inputs }).sim.world.events;

// The crashes are among the events of the last microsecond.
it.each([
  [1, all],
  [Math.round(all / 2), all],
  [before, all],
  [before + 1, before + 1],
  [all, all],
  [2 * all, all],
])('a stored count of %i events lands at its time, after %i', async (events, expected) => {
  const session = sessionOf(lab, { inputs });
  seekStored(session, US, events);
  expect([session.playheadUs, session.sim.world.events]).toEqual([US, expected]);

  const file = join(folder, 'run.faultline.json');
  const run = {
    lab: 'load-balancing',
    engine: ENGINE_REVISION,
    revision: labRevision(lab),
    seed: lab.scenario.seed,
  };
  const stand = { knobs: {}, log: createLog(inputsOf(inputs)), us: US, events, hash: '0'.repeat(16) };
  writeFileSync(file, recordingText({ ...smallMoment, ...run, ...stand }));
  const { out, err } = await sim('run', file, '--json');
  expect(JSON.parse(out) as RunResult).toMatchObject({ untilUs: US, events: expected, inputs });
  expect(err).toContain('Made by another version');
  expect(err).toContain('"1s drop lb->s1#9" names a message by number');
});
