import { expect, it } from 'vitest';
import { collectResults } from '../../run/shared/class-results';
import { seal } from '../../scenario/formats/seal';
import { exerciseTables } from './class';
import { codeResultPath } from './result';
import type { Checking } from './types';

it('names who fails with a result of release 1, whose check may have been another', async () => {
  const program = { language: 'js', source: '' } as const;
  const old = await seal(2, { x: 'echo', n: 'Ada', t: 1, o: [program.language, program.source] });
  const text = `#/code/echo/r/${old}\n#${await codeResultPath({ exercise: 'echo', program, name: 'Bo', atSec: 1 })}`;
  const [{ rows, remarks }] = await exerciseTables(await collectResults([{ name: 'Mail', text }]), () =>
    Promise.resolve({ verdict: 'failed', says: 'no response' } as Checking),
  );
  expect(rows.map(({ name, points }) => `${name} ${points}`)).toEqual(['Ada 0', 'Bo 0']);
  expect(remarks).toEqual([expect.stringMatching(/other version of Faultline .* may have given: Ada\.$/)]);
});
