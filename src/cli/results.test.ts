// @quick
import { describe, expect, it } from 'vitest';
import { lab } from '../labs/load-balancing/lab';
import { writeGuide, type OwnGuide } from '../scenario/formats/guides/guide-file';
import { markOf, resultCode } from '../scenario/formats/results/guide-result';
import { ENGINE_REVISION, labRevision } from '../scenario/formats/revision';
import { fileOf, sim } from './testing/sim';

const aims = [{ says: 'requests failed', metric: '*', stat: 'failed', atMost: 0 }] as const;
const own: OwnGuide = {
  lab: 'load-balancing',
  scenario: null,
  engine: ENGINE_REVISION,
  revision: labRevision(lab),
  title: 'Homework',
  stops: [
    {
      run: { inputs: ['3s crash s2'] },
      atSec: 9,
      caption: 'Broken.',
      goal: { says: 'None.', fromSec: 2, aims },
    },
  ],
};
const guide = fileOf('homework.guide.json', JSON.stringify(writeGuide(own)));

describe('a class on the command line', () => {
  it('gets its table, and what is cut is named', async () => {
    const tries = { 0: { 'clients.retry': true } };
    const link = `#/load-balancing/r/${await resultCode({ mark: markOf(own), name: '007', atSec: 1e9, answers: '0n', tries })}`;
    const mail = fileOf('mail.txt', `${link}\nBo: ${link.slice(0, 50)}`);
    const { code, out, err } = await sim('results', mail, guide);
    expect(out).toMatch(/^007 .* 1 of 1 +\+ met: 0 requests failed \(clients.retry = true\)$/m);
    expect([code, err]).toEqual([1, expect.stringContaining('line 2, at “Bo:”')]);
    expect((await sim('results', mail, guide, '--csv')).out).toContain(`\r\n"'007","2001-09-`);
    expect((await sim('results', fileOf('none.txt', 'Hello'))).code).toBe(2);
  });

  it('runs a guide, and judges its goal with the knobs that are set', async () => {
    expect(await sim('run', guide)).toMatchObject({
      code: 0,
      err: '',
      out: expect.stringContaining('Goal missed: ') as string,
    });
    expect((await sim('run', guide, '--set', 'clients.retry=on')).out).toContain(
      'Goal met: 0 requests failed.',
    );
  });
});
